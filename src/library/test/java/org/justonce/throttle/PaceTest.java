package org.justonce.throttle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the delay of requests while the relay, which sends outbox events to the broker, lags. The
 * relay reports its lag with {@code isWorking}, and that it has caught up with {@code isLevel}.
 */
class PaceTest {

  private final AtomicLong clockNanos = new AtomicLong(-7);
  private final Pace backpressure = new Pace(clockNanos::get);

  private void advanceClock(Duration time) {
    clockNanos.addAndGet(time.toNanos());
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "500, 0", "600, 20", "1000, 100", "1500, 200", "3600000, 200"})
  void theDelayGrowsWithTheRelaysLag(long lagMillis, long delayMillis) {
    backpressure.isWorking(Duration.ofMillis(lagMillis));
    assertThat(backpressure.behind()).isEqualTo(Duration.ofMillis(lagMillis));
    assertThat(backpressure.currentDelay()).isEqualTo(Duration.ofMillis(delayMillis));
  }

  @Test
  void theLagGrowsBetweenReports() {
    backpressure.isWorking(Duration.ZERO);
    advanceClock(Duration.ofSeconds(1));
    assertThat(backpressure.behind()).isEqualTo(Duration.ofSeconds(1));
    assertThat(backpressure.currentDelay()).isEqualTo(Duration.ofMillis(100));
  }

  @Test
  void noOperationWaitsOnceTheRelayHasCaughtUp() {
    backpressure.isWorking(Duration.ofSeconds(12));
    backpressure.isLevel();
    advanceClock(Duration.ofSeconds(1));
    assertThat(backpressure.behind()).isZero();
    assertThat(backpressure.currentDelay()).isZero();
  }

  /** The relay stalls, for example, while the broker blocks its senders. */
  @Test
  void noOperationWaitsForAStalledRelay() {
    backpressure.isWorking(Duration.ZERO);
    advanceClock(Duration.ofSeconds(15));
    assertThat(backpressure.currentDelay()).isPositive();
    advanceClock(Duration.ofNanos(1));
    assertThat(backpressure.currentDelay()).isZero();
    backpressure.isWorking(Duration.ofSeconds(20));
    assertThat(backpressure.currentDelay()).as("the delay after the relay resumes").isPositive();
  }
}
