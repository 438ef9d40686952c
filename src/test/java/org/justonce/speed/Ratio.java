package org.justonce.speed;

import java.util.Locale;

/**
 * Two figures side by side.
 *
 * @param name what by what
 * @param median of the ratios within a round
 * @param lowest of the ratios within a round
 * @param highest of the ratios within a round
 */
record Ratio(String name, double median, double lowest, double highest) {

  /** Without a target. */
  String line() {
    return String.format(
        Locale.ROOT, "%-46s %6.2f   (rounds %.2f to %.2f)%n", name, median, lowest, highest);
  }

  String atLeast(double target) {
    return line(">=", target, median >= target);
  }

  String atMost(double target) {
    return line("<=", target, median <= target);
  }

  private String line(String sign, double target, boolean met) {
    return String.format(
        Locale.ROOT,
        "%-46s %6.2f   (rounds %.2f to %.2f)   target %s %.2f   %s%n",
        name,
        median,
        lowest,
        highest,
        sign,
        target,
        met ? "met" : "missed");
  }
}
