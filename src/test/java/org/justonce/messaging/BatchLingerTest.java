package org.justonce.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BatchLingerTest {

  private Duration slept = Duration.ZERO;
  private Duration overslept = Duration.ZERO;

  @Test
  void lastsAsLongAsItMayWhileEventsCome() throws InterruptedException {
    withEventsFor(Duration.ofHours(1)).await(Duration.ofMillis(95));
    assertThat(slept).hasMillis(95);
  }

  @Test
  void countsWhatABusyMachineOversleeps() throws InterruptedException {
    overslept = Duration.ofMillis(15);
    withEventsFor(Duration.ofHours(1)).await(Duration.ofMillis(100));
    assertThat(slept).hasMillis(100);
  }

  @Test
  void endsAfterALullWithoutEvents() throws InterruptedException {
    withEventsFor(Duration.ofMillis(30)).await(Duration.ofMillis(100));
    assertThat(slept).isEqualTo(BatchLinger.LULL.plusMillis(30));
  }

  @Test
  void ofNoLengthDoesNotSleep() throws InterruptedException {
    withEventsFor(Duration.ofHours(1)).await(Duration.ZERO);
    assertThat(slept).isZero();
  }

  /** One in each millisecond. */
  private BatchLinger withEventsFor(Duration rush) {
    return new BatchLinger(
        () -> Math.min(slept.toMillis(), rush.toMillis()),
        () -> slept.toNanos(),
        nanos -> slept = slept.plusNanos(nanos).plus(overslept));
  }
}
