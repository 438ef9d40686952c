package org.justonce.demo;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the demo's steps and final totals, and marks any that differ from the expectation. */
final class Report {

  private static final String STEP_FORMAT = "%-10s %-44s %4s %7s  %s%n";
  private static final String TOTAL_FORMAT = "%-36s %9s %9s%s%n";

  private final PrintStream out;
  private final List<Disposition> allDispositions = new ArrayList<>();
  private boolean allCorrect = true;

  Report(PrintStream out) {
    this.out = out;
  }

  void printHeader() {
    out.printf(STEP_FORMAT, "order", "what was sent", "sent", "effects", "duplicates stopped by");
  }

  /**
   * Prints how many copies of a request took effect, and which deduplication layers (API, domain or
   * message) stopped the others.
   *
   * @param expected the outcome of each copy, in any order, since copies may be sent concurrently
   */
  void printStep(
      String reference, String description, List<Disposition> actual, Disposition... expected) {
    List<Disposition> dispositions = actual.stream().sorted().toList();
    List<Disposition> sortedExpected = Stream.of(expected).sorted().toList();
    String layers =
        labels(dispositions.stream().filter(disposition -> disposition != Disposition.EFFECT));
    if (!dispositions.equals(sortedExpected)) {
      allCorrect = false;
      layers += "  WRONG, expected: " + labels(sortedExpected.stream());
    }
    allDispositions.addAll(dispositions);
    out.printf(
        STEP_FORMAT,
        reference,
        description,
        dispositions.size(),
        Collections.frequency(dispositions, Disposition.EFFECT),
        layers);
  }

  private static String labels(Stream<Disposition> dispositions) {
    String labels =
        dispositions.map(disposition -> disposition.label).collect(Collectors.joining(", "));
    return labels.isEmpty() ? "-" : labels;
  }

  /** Prints the totals and the result. Returns whether all steps and totals are correct. */
  boolean printSummary(List<ExpectedTotals.Total> totals) {
    out.println();
    out.printf(TOTAL_FORMAT, "the books, read back", "expected", "found", "");
    for (ExpectedTotals.Total total : totals) {
      allCorrect &= total.matches();
      out.printf(
          TOTAL_FORMAT,
          total.name(),
          total.expected(),
          total.actual(),
          total.matches() ? "" : "  WRONG");
    }
    out.println();
    out.printf(
        "%s sent, %s took effect. Stopped by the API layer: %s, domain layer: %s, message layer: %s. %s%n",
        allDispositions.size(),
        count(Disposition.EFFECT),
        count(Disposition.API),
        count(Disposition.DOMAIN),
        count(Disposition.MESSAGE),
        allCorrect ? "The books agree." : "THE BOOKS DISAGREE.");
    return allCorrect;
  }

  private int count(Disposition disposition) {
    return Collections.frequency(allDispositions, disposition);
  }
}
