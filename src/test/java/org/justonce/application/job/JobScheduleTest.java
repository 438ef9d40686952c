package org.justonce.application.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.justonce.platform.PeriodicWork;

class JobScheduleTest {

  @Test
  void stopActionsRunInReverseOrderEvenIfOneThrows() {
    JobSchedule jobs = new JobSchedule(new PeriodicWork(), Thread::new);
    List<String> calls = new ArrayList<>();
    jobs.onStop(() -> calls.add("first"));
    jobs.onStop(
        () -> {
          calls.add("second");
          throw new IllegalStateException();
        });

    jobs.stop();

    assertThat(calls).containsExactly("second", "first");
  }
}
