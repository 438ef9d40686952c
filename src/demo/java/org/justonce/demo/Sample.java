package org.justonce.demo;

import jakarta.json.JsonObject;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Map;
import org.justonce.demo.web.Jsons;

/** What {@code ./mvnw -q -Psample} runs. It fills a development server with a small business. */
public final class Sample {

  private Sample() {}

  public static void main(String[] arguments) {
    System.exit(run(System.getenv(), System.out));
  }

  /** Sends what the server lacks of the sample, and returns the exit status: 0 if it has all. */
  public static int run(Map<String, String> environment, PrintStream out) {
    try {
      Addresses addresses = Addresses.of(environment);
      Api api = Api.connect(addresses.server(), Duration.ZERO, out);
      try (Broker broker = new Broker(addresses);
          CardProvider cardProvider = new CardProvider(addresses)) {
        JsonObject business = Jsons.read(Sample.class.getResourceAsStream("sample.json"));
        int placed = new SampleBusiness(business, api, broker, cardProvider).sendMissing();
        out.printf(
            """
            The server has a coffee roaster's %d products and %d orders and invoices (%d are new),
            with payments, refunds, a dispute, and two bank transfers for you to apply.
            Log in at %s/admin/ with %s.
            To refund a card payment there, first run ./mvnw -q -Pshop.
            """,
            business.getJsonArray("products").size(),
            business.getJsonArray("orders").size(),
            placed,
            addresses.server(),
            Api.OPERATOR_API_KEY);
        return Demo.EXIT_OK;
      }
    } catch (DemoException e) {
      out.println("The sample stopped. " + e.getMessage());
      return Demo.EXIT_ABORTED;
    }
  }
}
