package org.justonce.speed;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.TestArchive;

/**
 * Benchmarks orders with new idempotency keys ({@link Kind#FIRST}) on a stand-alone broker, against
 * the embedded broker and the baseline application. The stand-alone broker shares the machine, but
 * its CPU time is not counted as the server's ({@link Rounds#busy}).
 */
@Tag("speed")
class BrokerComparisonSpeed {
  private static final String EMBEDDED = "embedded broker";
  private static final String BASELINE = "plain order";
  private static final String STAND_ALONE = "stand-alone broker";

  private final SpeedSettings settings = SpeedSettings.given();

  @Test
  void comparesEmbeddedAndStandAloneBroker() throws Exception {
    try (Laboratory testbed = new Laboratory()) {
      // each server needs its own database, or the servers would send each other's events
      PostgresDatabase database = testbed.createDatabase("embedded");
      BenchmarkTarget embedded = new BenchmarkTarget(testbed.start(database), settings);
      embedded.warmUp(Kind.FIRST);
      BenchmarkTarget baseline = new BenchmarkTarget(testbed.startPlain(database), settings);
      baseline.warmUp(Kind.UNKEYED);
      BenchmarkTarget standAlone =
          new BenchmarkTarget(
              testbed.startWithStandAloneBroker(
                  testbed.createDatabase("remote"), TestArchive.product()),
              settings);
      standAlone.warmUp(Kind.FIRST);

      Map<String, Supplier<Slice>> scenarios = new LinkedHashMap<>();
      scenarios.put(EMBEDDED, () -> embedded.measure(Kind.FIRST));
      scenarios.put(BASELINE, () -> baseline.measure(Kind.UNKEYED));
      scenarios.put(STAND_ALONE, () -> standAlone.measure(Kind.FIRST));
      Rounds results = Rounds.of(settings.rounds(), scenarios);
      List.of(embedded, baseline, standAlone).forEach(BenchmarkTarget::verifyStoredOrders);

      System.out.printf(
          "%n%s%n== With either broker: %d clients ==%n%s%n%s",
          Laboratory.describe(database.rows()),
          settings.clients(),
          results.table(),
          ratiosToBaseline(results, EMBEDDED)
              + ratiosToBaseline(results, STAND_ALONE)
              + results.throughput(STAND_ALONE, EMBEDDED).line());
    }
  }

  private static String ratiosToBaseline(Rounds results, String scenario) {
    return results.throughput(scenario, BASELINE).line()
        + results.p99(scenario, BASELINE).line()
        + results.busy(scenario, BASELINE).line();
  }
}
