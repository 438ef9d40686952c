package org.justonce.speed;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.justonce.fixture.Rows;

/** A snapshot of the CPU time that each process of a local PostgreSQL has used. */
record DatabaseCpuTime(Map<Long, Duration> byProcess) {

  static DatabaseCpuTime of(Rows database) {
    Map<Long, Duration> cpuTimes = new HashMap<>();
    for (String id : database.run("SELECT pid FROM pg_stat_activity")) {
      long pid = Long.parseLong(id);
      ProcessHandle.of(pid)
          .flatMap(process -> process.info().totalCpuDuration())
          .ifPresent(time -> cpuTimes.put(pid, time));
    }
    return new DatabaseCpuTime(cpuTimes);
  }

  /** Returns the CPU time used since the earlier snapshot by the processes that still run. */
  Duration since(DatabaseCpuTime before) {
    return byProcess.keySet().stream()
        .map(pid -> byProcess.get(pid).minus(before.byProcess.getOrDefault(pid, Duration.ZERO)))
        .reduce(Duration.ZERO, Duration::plus);
  }
}
