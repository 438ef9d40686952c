package org.justonce.speed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the median and confidence interval of a benchmark ratio that is measured in rounds. */
class RatioTest {

  /** The expected bounds are the ranks of a two-sided sign test at the 5 % level. */
  @ParameterizedTest
  @CsvSource({"6, 3.50, 1, 6", "9, 5.00, 2, 8", "15, 8.00, 4, 12", "100, 50.50, 40, 61"})
  void theConfidenceIntervalOfTheMedianFollowsTheSignTest(
      int rounds, String median, int from, int to) {
    assertThat(ratioWithValuesUpTo(rounds).line())
        .contains(" " + median + " ", "interval %d.00 to %d.00".formatted(from, to));
  }

  @Test
  void fiveRoundsGiveNoInterval() {
    assertThat(ratioWithValuesUpTo(5).atLeast(0.5).strip())
        .contains("(rounds 1.00 to 5.00)")
        .endsWith("met, perhaps by chance");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
           3 | met                       | missed
           4 | met                       | missed, perhaps by chance
           8 | met, perhaps by chance    | met, perhaps by chance
          12 | missed, perhaps by chance | met
          13 | missed                    | met
          """)
  void theMedianDecidesATargetAndTheIntervalFlagsUncertainty(
      int target, String atLeast, String atMost) {
    assertThat(ratioWithValuesUpTo(15).atLeast(target).strip()).endsWith(atLeast);
    assertThat(ratioWithValuesUpTo(15).atMost(target).strip()).endsWith(atMost);
  }

  /** The values are in descending order, to exercise the sorting. */
  private static Ratio ratioWithValuesUpTo(int rounds) {
    return new Ratio(
        "a / b", IntStream.range(0, rounds).mapToObj(i -> (double) rounds - i).toList());
  }
}
