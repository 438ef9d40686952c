package org.justonce.speed;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.justonce.it.rig.Rows;

/** The processor time that each process of a PostgreSQL on this machine had used at one moment. */
record DatabaseWork(Map<Long, Duration> byProcess) {

  static DatabaseWork of(Rows rows) {
    Map<Long, Duration> used = new HashMap<>();
    for (String id : rows.run("SELECT pid FROM pg_stat_activity")) {
      long pid = Long.parseLong(id);
      ProcessHandle.of(pid)
          .flatMap(process -> process.info().totalCpuDuration())
          .ifPresent(time -> used.put(pid, time));
    }
    return new DatabaseWork(used);
  }

  /** Without the processes that have ended in between, as those of a vacuum. */
  Duration since(DatabaseWork before) {
    return byProcess.entrySet().stream()
        .map(
            one -> one.getValue().minus(before.byProcess.getOrDefault(one.getKey(), Duration.ZERO)))
        .reduce(Duration.ZERO, Duration::plus);
  }
}
