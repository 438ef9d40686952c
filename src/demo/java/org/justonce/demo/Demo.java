package org.justonce.demo;

import java.io.PrintStream;
import java.util.Map;

/** Plays the {@link Morning}, reads the books back, and prints both. */
public final class Demo {

  static final int AGREED = 0;
  static final int DISAGREED = 1;
  static final int NOT_PLAYED = 2;

  private Demo() {}

  /** Exits with 0 only if the books agree with what was sent. */
  public static void main(String[] arguments) {
    System.exit(run(System.getenv(), System.out));
  }

  /** Returns the exit status. */
  static int run(Map<String, String> environment, PrintStream out) {
    try {
      Addresses addresses = Addresses.of(environment);
      Api api = Api.connect(addresses.server());
      try (Broker broker = new Broker(addresses);
          CardProvider cards = CardProvider.start(addresses)) {
        Report report = new Report(out);
        Books books = new Books(api, cards);
        new Morning(api, broker, cards, books, report).play();
        return report.close(books.read()) ? AGREED : DISAGREED;
      }
    } catch (DemoException e) {
      out.println("The demo stopped. " + e.getMessage());
      return NOT_PLAYED;
    }
  }
}
