package org.justonce.speed;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * Things that are measured in turn, round after round, each round beginning with another: what else
 * the machine does meanwhile meets all of them.
 */
final class Rounds {

  private static final String ROW = "%-7s %-28s %12s %10s %10s %10s %12s%n";

  private final Map<String, List<Slice>> slices = new LinkedHashMap<>();

  private Rounds() {}

  static Rounds of(int count, Map<String, Supplier<Slice>> subjects) {
    Rounds rounds = new Rounds();
    subjects.keySet().forEach(name -> rounds.slices.put(name, new ArrayList<>()));
    List<String> order = new ArrayList<>(subjects.keySet());
    for (int round = 0; round < count; round++) {
      order.forEach(name -> rounds.slices.get(name).add(subjects.get(name).get()));
      Collections.rotate(order, -1);
    }
    return rounds;
  }

  /** All that was seen, and the medians. */
  String table() {
    StringBuilder table = new StringBuilder();
    table.append(row("round", "", "per second", "p50 ms", "p99 ms", "server ms", "database ms"));
    int count = slices.values().iterator().next().size();
    for (int round = 0; round < count; round++) {
      for (Map.Entry<String, List<Slice>> subject : slices.entrySet()) {
        Slice slice = subject.getValue().get(round);
        table.append(row(round + 1, subject.getKey(), List.of(slice)));
      }
    }
    slices.forEach((name, seen) -> table.append(row("median", name, seen)));
    return table.toString();
  }

  private static String row(Object round, String name, List<Slice> seen) {
    return row(
        round,
        name,
        number(median(seen, Slice::throughput)),
        number(median(seen, slice -> slice.percentileMs(0.50))),
        number(median(seen, slice -> slice.percentileMs(0.99))),
        number(median(seen, Slice::busyMs)),
        number(median(seen, Slice::databaseBusyMs)));
  }

  private static String row(Object round, String name, String... columns) {
    return String.format(
        Locale.ROOT, ROW, round, name, columns[0], columns[1], columns[2], columns[3], columns[4]);
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, value < 100 ? "%.2f" : "%.0f", value);
  }

  /** How long things were measured, all their slices together. */
  double seconds(List<String> names) {
    return names.stream()
        .flatMap(name -> slices.get(name).stream())
        .mapToDouble(slice -> slice.elapsed().toNanos() / 1e9)
        .sum();
  }

  /** The throughput of one by that of another. */
  Ratio throughput(String name, String by) {
    return ratio("throughput", name, by, Slice::throughput);
  }

  /** The p99 of one by that of another. */
  Ratio p99(String name, String by) {
    return ratio("p99", name, by, slice -> slice.percentileMs(0.99));
  }

  /** The server's processor time for a request of one by that of another. */
  Ratio busy(String name, String by) {
    return ratio("server's work", name, by, Slice::busyMs);
  }

  /** The database's processor time for a request of one by that of another. */
  Ratio databaseBusy(String name, String by) {
    return ratio("database's work", name, by, Slice::databaseBusyMs);
  }

  /**
   * The median of the rounds' ratios. A machine changes its speed between rounds, so the median of
   * one thing may be of a fast round and that of the other of a slow one.
   */
  private Ratio ratio(String what, String name, String by, ToDoubleFunction<Slice> figure) {
    List<Slice> above = slices.get(name);
    List<Slice> below = slices.get(by);
    List<Double> ofRounds = new ArrayList<>();
    for (int round = 0; round < above.size(); round++) {
      ofRounds.add(figure.applyAsDouble(above.get(round)) / figure.applyAsDouble(below.get(round)));
    }
    return new Ratio("%s, %s / %s".formatted(what, name, by), ofRounds);
  }

  private static double median(List<Slice> seen, ToDoubleFunction<Slice> figure) {
    double[] sorted = seen.stream().mapToDouble(figure).sorted().toArray();
    int middle = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  }
}
