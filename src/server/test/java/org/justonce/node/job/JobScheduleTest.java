package org.justonce.node.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.justonce.background.PeriodicWork;

class JobScheduleTest {

  @Test
  void anIdThatFailsDelaysNoOtherButFailsTheRun() {
    List<Runnable> declared = new ArrayList<>();
    PeriodicWork scheduler =
        new PeriodicWork() {
          @Override
          public void every(Duration period, String name, Runnable work) {
            declared.add(work);
          }
        };
    List<Integer> done = new ArrayList<>();
    new JobSchedule(scheduler, Thread::new)
        .forEach(
            Duration.ofSeconds(1),
            "Parsing",
            () -> List.of("1", "broken", "3"),
            id -> done.add(Integer.valueOf(id)));

    assertThatThrownBy(declared.get(0)::run).hasMessageContaining("broken");
    assertThat(done).containsExactly(1, 3);
  }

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
