package org.justonce.demo;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints each step as it happens, then the books, and judges both. */
final class Report {

  private static final String STEP = "%-10s %-44s %4s %7s  %s%n";
  private static final String FIGURE = "%-36s %9s %9s%s%n";

  private final PrintStream out;
  private final List<Fate> all = new ArrayList<>();
  private boolean agrees = true;

  Report(PrintStream out) {
    this.out = out;
  }

  void open() {
    out.printf(STEP, "order", "what was sent", "sent", "effects", "duplicates stopped by");
  }

  /**
   * Prints what became of the copies of one request or message.
   *
   * @param expected in any order, since concurrent copies have none
   */
  void step(String reference, String what, List<Fate> found, Fate... expected) {
    List<Fate> fates = found.stream().sorted().toList();
    List<Fate> wanted = Stream.of(expected).sorted().toList();
    String layers = labels(fates.stream().filter(fate -> fate != Fate.EFFECT));
    if (!fates.equals(wanted)) {
      agrees = false;
      layers += "  WRONG, expected: " + labels(wanted.stream());
    }
    all.addAll(fates);
    out.printf(
        STEP, reference, what, fates.size(), Collections.frequency(fates, Fate.EFFECT), layers);
  }

  private static String labels(Stream<Fate> fates) {
    String labels = fates.map(fate -> fate.label).collect(Collectors.joining(", "));
    return labels.isEmpty() ? "-" : labels;
  }

  /** Prints the books and the verdict. Returns whether every step and every figure is right. */
  boolean close(List<Books.Figure> figures) {
    out.println();
    out.printf(FIGURE, "the books, read back", "expected", "found", "");
    for (Books.Figure figure : figures) {
      agrees &= figure.agrees();
      out.printf(
          FIGURE,
          figure.name(),
          figure.expected(),
          figure.found(),
          figure.agrees() ? "" : "  WRONG");
    }
    out.println();
    out.printf(
        "%s sent, %s took effect. Stopped by the API layer: %s, domain layer: %s, message layer: %s. %s%n",
        all.size(),
        count(Fate.EFFECT),
        count(Fate.API),
        count(Fate.DOMAIN),
        count(Fate.MESSAGE),
        agrees ? "The books agree." : "THE BOOKS DISAGREE.");
    return agrees;
  }

  private int count(Fate fate) {
    return Collections.frequency(all, fate);
  }
}
