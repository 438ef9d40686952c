package org.justonce.speed;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Site;
import org.justonce.speed.archive.InboxForSome;

/** Prints what the message layer costs and how soon events arrive. */
@Tag("speed")
class MessageSpeed {

  private static final String WITH = "inbox";
  private static final String WITHOUT = "none";

  private final SpeedSettings settings = SpeedSettings.given();

  /** The same listener, effect and broker; half of the messages pass by the inbox. */
  @Test
  void paymentResultsWithAndWithoutTheInbox() throws Exception {
    try (Laboratory laboratory = new Laboratory()) {
      Site onPostgres = laboratory.startWithOpenInbox(laboratory.createDatabase("messages"));
      print("PostgreSQL", Laboratory.describe(onPostgres.rows()), measure(onPostgres));
    }
    try (Laboratory laboratory = new Laboratory()) {
      Site onDerby = laboratory.startOnDerbyWithOpenInbox();
      print("Derby", "", measure(onDerby));
    }
  }

  private Rounds measure(Site site) {
    PaymentResults results = new PaymentResults(site);
    results.consume("warm-up-", settings.messages());
    results.consume(InboxForSome.WITHOUT + "warm-up-", settings.messages());
    Map<String, Supplier<Slice>> subjects = new LinkedHashMap<>();
    subjects.put(WITHOUT, () -> results.consume(InboxForSome.WITHOUT, settings.messages()));
    subjects.put(WITH, () -> results.consume("with-", settings.messages()));
    return Rounds.of(settings.rounds(), subjects);
  }

  private void print(String database, String description, Rounds seen) {
    System.out.printf(
        "%n== Payment results with and without the inbox, on %s: %d persistent messages a slice ==%n%s%n%s%n%s%n",
        database,
        settings.messages(),
        description,
        seen.table(),
        seen.throughput(WITH, WITHOUT).atLeast(0.90));
  }

  @Test
  void eventsFromTheirOrderToTheSubscriber() throws Exception {
    try (Laboratory laboratory = new Laboratory()) {
      Site site = laboratory.start(laboratory.createDatabase("events"));
      Shop shop = Shop.open(site);
      new Clients(shop, settings.clients()).warmUp(site.server(), settings.warmUp());
      try (EventArrivals arrivals = EventArrivals.subscribe(site)) {
        System.out.printf(
            "%n== From the answer to an order to its event at a subscriber ==%n%s%n%sidle: %.1f transactions a second in the database%n%n",
            Laboratory.describe(site.rows()),
            arrivals.measure(shop, settings.events()),
            arrivals.idle(site.rows()));
      }
    }
  }
}
