package org.justonce.messaging.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests how long the outbox relay waits for more events to join a batch. */
class BatchLingerTest {

  private Duration totalSleep = Duration.ZERO;
  private Duration oversleepPerCall = Duration.ZERO;

  @Test
  void waitsTheFullTimeWhileEventsArrive() throws InterruptedException {
    withEventsFor(Duration.ofHours(1)).await(Duration.ofMillis(95));
    assertThat(totalSleep).hasMillis(95);
  }

  @Test
  void oversleepingCountsTowardsTheWait() throws InterruptedException {
    oversleepPerCall = Duration.ofMillis(15);
    withEventsFor(Duration.ofHours(1)).await(Duration.ofMillis(100));
    assertThat(totalSleep).hasMillis(100);
  }

  @Test
  void stopsWaitingAfterTheIdleTimeout() throws InterruptedException {
    withEventsFor(Duration.ofMillis(30)).await(Duration.ofMillis(100));
    assertThat(totalSleep).isEqualTo(BatchLinger.IDLE_TIMEOUT.plusMillis(30));
  }

  @Test
  void aZeroWaitDoesNotSleep() throws InterruptedException {
    withEventsFor(Duration.ofHours(1)).await(Duration.ZERO);
    assertThat(totalSleep).isZero();
  }

  /** Simulates one event per millisecond for the given duration. */
  private BatchLinger withEventsFor(Duration duration) {
    return new BatchLinger(
        () -> Math.min(totalSleep.toMillis(), duration.toMillis()),
        () -> totalSleep.toNanos(),
        nanos -> totalSleep = totalSleep.plusNanos(nanos).plus(oversleepPerCall));
  }
}
