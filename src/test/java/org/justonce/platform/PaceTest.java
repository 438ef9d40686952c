package org.justonce.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PaceTest {

  private final AtomicLong clock = new AtomicLong(-7);
  private final Pace pace = new Pace(clock::get);

  private void advanceClock(Duration time) {
    clock.addAndGet(time.toNanos());
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "500, 0", "600, 20", "1000, 100", "1500, 200", "3600000, 200"})
  void thePauseGrowsWithTheRelaysLag(long lagMillis, long pauseMillis) {
    pace.isWorking(Duration.ofMillis(lagMillis));
    assertThat(pace.behind()).isEqualTo(Duration.ofMillis(lagMillis));
    assertThat(pace.pause()).isEqualTo(Duration.ofMillis(pauseMillis));
  }

  @Test
  void theLagGrowsBetweenReports() {
    pace.isWorking(Duration.ZERO);
    advanceClock(Duration.ofSeconds(1));
    assertThat(pace.behind()).isEqualTo(Duration.ofSeconds(1));
    assertThat(pace.pause()).isEqualTo(Duration.ofMillis(100));
  }

  @Test
  void noOperationWaitsOnceTheRelayHasCaughtUp() {
    pace.isWorking(Duration.ofSeconds(12));
    pace.isLevel();
    advanceClock(Duration.ofSeconds(1));
    assertThat(pace.behind()).isZero();
    assertThat(pace.pause()).isZero();
  }

  /** The relay stalls, for example, while the broker blocks its senders. */
  @Test
  void noOperationWaitsForAStalledRelay() {
    pace.isWorking(Duration.ZERO);
    advanceClock(Duration.ofSeconds(15));
    assertThat(pace.pause()).isPositive();
    advanceClock(Duration.ofNanos(1));
    assertThat(pace.pause()).isZero();
    pace.isWorking(Duration.ofSeconds(20));
    assertThat(pace.pause()).as("it goes on, and has much to do").isPositive();
  }
}
