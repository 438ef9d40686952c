package org.justonce.speed;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests how benchmark results from several rounds are compared. */
class RoundsTest {

  /** The machine loses a third of its speed in the middle of the third round. */
  @Test
  void aRatioComparesOnlyWhatWasMeasuredInTheSameRound() {
    Rounds results =
        Rounds.of(
            5,
            Map.of(
                "keyed", throughputs(900, 900, 900, 600, 600),
                "plain", throughputs(1500, 1500, 1000, 1000, 1000)));
    assertThat(results.throughput("keyed", "plain").atLeast(0.75))
        .contains(" 0.60 ", "rounds 0.60 to 0.90", "missed");
  }

  private static Supplier<Slice> throughputs(int... requestsPerRound) {
    PrimitiveIterator.OfInt requests = IntStream.of(requestsPerRound).iterator();
    return () -> Slice.of(Duration.ofSeconds(1), List.of(new long[requests.nextInt()]));
  }
}
