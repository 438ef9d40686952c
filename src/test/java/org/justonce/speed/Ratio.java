package org.justonce.speed;

import java.util.List;
import java.util.Locale;
import java.util.function.DoublePredicate;

/**
 * Two figures side by side, and how well the rounds tell their median.
 *
 * <p>Source of the interval: the sign test. It takes rounds as independent, and says nothing about
 * the same machine at another hour.
 *
 * @param name what by what
 * @param rounds the ratio within each round; 1 to 1,000 of them
 */
record Ratio(String name, List<Double> rounds) {

  /** The chance, at most, that the true median lies beyond one end of the interval. */
  private static final double DOUBT = 0.025;

  Ratio {
    rounds = rounds.stream().sorted().toList();
  }

  /** Without a target. */
  String line() {
    return "%s%n".formatted(figures());
  }

  String atLeast(double target) {
    return line(">=", target, ratio -> ratio >= target);
  }

  String atMost(double target) {
    return line("<=", target, ratio -> ratio <= target);
  }

  private String line(String sign, double target, DoublePredicate meets) {
    int rank = rankOfInterval();
    boolean isClear = rank > 0 && meets.test(lowest(rank)) == meets.test(highest(rank));
    return String.format(
        Locale.ROOT,
        "%s   target %s %.2f   %s%s%n",
        figures(),
        sign,
        target,
        meets.test(median()) ? "met" : "missed",
        isClear ? "" : ", perhaps by chance");
  }

  private String figures() {
    int rank = rankOfInterval();
    String interval = rank == 0 ? "" : "; 95 % interval " + range(rank);
    return String.format(
        Locale.ROOT, "%-46s %6.2f   (rounds %s%s)", name, median(), range(1), interval);
  }

  private String range(int rank) {
    return String.format(Locale.ROOT, "%.2f to %.2f", lowest(rank), highest(rank));
  }

  private double median() {
    int middle = (rounds.size() + 1) / 2;
    return (lowest(middle) + highest(middle)) / 2;
  }

  /**
   * Which round, counted from either end, bounds the interval; 0 with fewer than six, which give
   * none. Each round falls below the true median as a coin falls on its head.
   */
  private int rankOfInterval() {
    int below = 0;
    double exactly = Math.pow(0.5, rounds.size());
    for (double atMost = exactly; atMost <= DOUBT; atMost += exactly) {
      exactly *= (rounds.size() - below) / (below + 1.0);
      below++;
    }
    return below;
  }

  private double lowest(int rank) {
    return rounds.get(rank - 1);
  }

  private double highest(int rank) {
    return rounds.get(rounds.size() - rank);
  }
}
