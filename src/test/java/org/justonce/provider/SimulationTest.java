package org.justonce.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.justonce.platform.OnPostgres;

/** The books agree with Stripe's ledger, whatever is lost. */
@OnPostgres
class SimulationTest {

  private static final int HISTORIES = Integer.getInteger("simulation.histories", 200);
  private static final long FIRST_SEED = Long.getLong("simulation.seed", 1);

  @Test
  void everyHistoryAgreesToTheCent(DataSource empty) {
    Map<String, Integer> seen = new TreeMap<>();
    try (StripeShop shop = new StripeShop(empty)) {
      for (int run = 0; run * Simulation.HISTORIES < HISTORIES; run++) {
        simulate(shop, FIRST_SEED + run);
        Stream.of("payment_intent", "refund", "dispute")
            .forEach(kind -> seen.merge(kind, shop.stripe.all(kind).size(), Integer::sum));
      }
    }
    System.out.println(HISTORIES + " histories: " + seen);
    assertThat(seen.get("refund"))
        .as("refunds that the histories have reached")
        .isGreaterThan(HISTORIES / 10);
  }

  private static void simulate(StripeShop shop, long seed) {
    try {
      new Simulation(shop, seed).run();
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError("Repeat it with -Dsimulation.seed=" + seed, e);
    }
  }
}
