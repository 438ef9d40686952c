package org.justonce.speed;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests a benchmark's measurement window, which opens when all clients are ready. */
class MeasurementWindowTest {

  private final MeasurementWindow window = new MeasurementWindow(2, Duration.ofNanos(100));

  @Test
  void theWindowNeitherCountsResponsesNorEndsUntilAllClientsAreReady() {
    window.markClientReady(0);

    assertThat(window.recordResponse(50)).isFalse();
    assertThat(window.isOver(5_000)).isFalse();
  }

  @Test
  void theDurationStartsWhenTheLastClientIsReady() {
    window.markClientReady(0);
    window.markClientReady(1_000);

    assertThat(window.isOver(1_099)).isFalse();
    assertThat(window.isOver(1_100)).isTrue();
  }

  @Test
  void measuresFromTheOpeningToTheLastResponse() {
    window.markClientReady(0);
    window.markClientReady(1_000);

    assertThat(window.recordResponse(999)).isFalse();
    assertThat(window.recordResponse(1_130)).isTrue();
    assertThat(window.recordResponse(1_020)).isTrue();
    assertThat(window.elapsed()).isEqualTo(Duration.ofNanos(130));
  }
}
