package org.justonce.demo;

import java.io.PrintStream;
import java.time.Duration;
import java.util.Map;

/** The demo's main class. Runs the {@link Scenario}, checks the totals, and prints a report. */
public final class Demo {

  static final int EXIT_OK = 0;
  static final int EXIT_MISMATCH = 1;
  static final int EXIT_ABORTED = 2;

  private Demo() {}

  /** Exits with 0 only if all steps and totals are as expected. */
  public static void main(String[] arguments) {
    System.exit(run(System.getenv(), System.out));
  }

  /** Returns the exit status. */
  static int run(Map<String, String> environment, PrintStream out) {
    try {
      Addresses addresses = Addresses.of(environment);
      Api api = Api.connect(addresses.server(), Duration.ZERO, out);
      try (Broker broker = new Broker(addresses);
          CardProvider cardProvider = new CardProvider(addresses)) {
        Report report = new Report(out);
        ExpectedTotals expectedTotals = new ExpectedTotals(api, cardProvider);
        new Scenario(api, broker, cardProvider, expectedTotals, report).run();
        return report.printSummary(expectedTotals.compareWithActual()) ? EXIT_OK : EXIT_MISMATCH;
      }
    } catch (DemoException e) {
      out.println("The demo stopped. " + e.getMessage());
      return EXIT_ABORTED;
    }
  }
}
