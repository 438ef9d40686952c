package org.justonce.speed;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests a benchmark's measurement window, which opens when all clients are ready. */
class WindowTest {

  private final Window window = new Window(2, Duration.ofNanos(100));

  @Test
  void neitherCountsNorEndsWhileAClientIsMissing() {
    window.arrive(0);

    assertThat(window.count(50)).isFalse();
    assertThat(window.isOver(5_000)).isFalse();
  }

  @Test
  void lastsItsLengthFromTheLastArrival() {
    window.arrive(0);
    window.arrive(1_000);

    assertThat(window.isOver(1_099)).isFalse();
    assertThat(window.isOver(1_100)).isTrue();
  }

  @Test
  void measuresFromTheOpeningToTheLastResponse() {
    window.arrive(0);
    window.arrive(1_000);

    assertThat(window.count(999)).isFalse();
    assertThat(window.count(1_130)).isTrue();
    assertThat(window.count(1_020)).isTrue();
    assertThat(window.elapsed()).isEqualTo(Duration.ofNanos(130));
  }
}
