package org.justonce.speed;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.PostgresDatabase;

/**
 * Benchmarks Justonce against a plain baseline application that writes the same orders to the same
 * database, and sends no events.
 *
 * <p>A second baseline, printed as "floor", adds an idempotency key and an event at the least
 * possible cost. Measurements that include events end when the last event is sent. {@link
 * Kind#FIRST} is an order with a new key, and {@link Rounds#busy} compares CPU time.
 */
@Tag("speed")
class BaselineSpeed {

  private static final String PLAIN_ORDER = "plain order";
  private static final String KEYED_BASELINE = "floor";
  private static final String PLAIN_READ = "plain read";
  private static final String ORDER = "order";
  private static final String KEYED_ORDER = "order with a key";
  private static final String REPLAY = "replay";
  private static final String READ = "read";

  private static final String PAYMENT = "payment result";
  private static final String EARLIER_BUILD = ", before";

  private final SpeedSettings settings = SpeedSettings.given();

  @Test
  void comparesWithTheBaselineApplication() throws Exception {
    try (Laboratory testbed = new Laboratory()) {
      PostgresDatabase database = testbed.createDatabase("yardstick");
      BenchmarkTarget justonce = new BenchmarkTarget(testbed.start(database), settings);
      BenchmarkTarget baseline = new BenchmarkTarget(testbed.startPlain(database), settings);
      System.out.printf("%n%s", Laboratory.describe(database.rows()));
      baseline.warmUp(Kind.UNKEYED, Kind.FIRST, Kind.READ);
      justonce.warmUp(Kind.FIRST, Kind.UNKEYED, Kind.REPLAY, Kind.READ);
      Map<String, Supplier<Slice>> scenarios = new LinkedHashMap<>();
      // measure compared scenarios back to back, because a machine's speed changes within seconds
      scenarios.put(KEYED_BASELINE, () -> baseline.measure(Kind.FIRST));
      scenarios.put(PLAIN_ORDER, () -> baseline.measure(Kind.UNKEYED));
      scenarios.put(KEYED_ORDER, () -> justonce.measure(Kind.FIRST));
      scenarios.put(ORDER, () -> justonce.measure(Kind.UNKEYED));
      scenarios.put(READ, () -> justonce.measure(Kind.READ));
      scenarios.put(PLAIN_READ, () -> baseline.measure(Kind.READ));
      scenarios.put(REPLAY, () -> justonce.measure(Kind.REPLAY));
      Optional<BenchmarkTarget> earlierBuild =
          settings
              .before()
              .map(
                  war ->
                      new BenchmarkTarget(
                          testbed.startEarlier(testbed.createDatabase("earlier"), war), settings));
      earlierBuild.ifPresent(earlier -> addEarlierBuild(scenarios, earlier, justonce));
      Rounds results = Rounds.of(settings.rounds(), scenarios);
      baseline.verifyStoredOrders();
      justonce.verifyStoredOrders();
      System.out.printf(
          "%n== Beside a plain application: %d clients ==%n%s%n%s",
          settings.clients(), results.table(), ratios(results));
      if (earlierBuild.isPresent()) {
        earlierBuild.get().verifyStoredOrders();
        List.of(KEYED_ORDER, READ, REPLAY)
            .forEach(
                name -> System.out.print(results.throughput(name, name + EARLIER_BUILD).line()));
        System.out.print(results.throughput(PAYMENT, PAYMENT + EARLIER_BUILD).atLeast(1.30));
      }
    }
  }

  /**
   * Adds the earlier build. Payment results are compared only with that build, because the baseline
   * application does not process them.
   */
  private static void addEarlierBuild(
      Map<String, Supplier<Slice>> scenarios, BenchmarkTarget earlier, BenchmarkTarget justonce) {
    earlier.warmUp(Kind.FIRST, Kind.REPLAY, Kind.READ);
    earlier.warmUpPayments();
    justonce.warmUpPayments();
    // warm up again, because payments make the JIT recompile code that orders also use
    earlier.warmUp(Kind.FIRST, Kind.REPLAY, Kind.READ);
    justonce.warmUp(Kind.FIRST, Kind.UNKEYED, Kind.REPLAY, Kind.READ);
    scenarios.put(REPLAY + EARLIER_BUILD, () -> earlier.measure(Kind.REPLAY));
    scenarios.put(READ + EARLIER_BUILD, () -> earlier.measure(Kind.READ));
    scenarios.put(KEYED_ORDER + EARLIER_BUILD, () -> earlier.measure(Kind.FIRST));
    scenarios.put(PAYMENT + EARLIER_BUILD, earlier::measurePayments);
    scenarios.put(PAYMENT, justonce::measurePayments);
  }

  private static String ratios(Rounds results) {
    return results.throughput(ORDER, PLAIN_ORDER).line()
        + results.throughput(KEYED_ORDER, PLAIN_ORDER).atLeast(0.75)
        + results.throughput(READ, PLAIN_READ).atLeast(0.80)
        + results.throughput(REPLAY, PLAIN_READ).atLeast(0.80)
        + results.p99(KEYED_ORDER, PLAIN_ORDER).atMost(1.50)
        + results.busy(KEYED_ORDER, PLAIN_ORDER).atMost(1.70)
        + results.databaseBusy(KEYED_ORDER, PLAIN_ORDER).line()
        + results.throughput(KEYED_BASELINE, PLAIN_ORDER).line()
        + results.p99(KEYED_BASELINE, PLAIN_ORDER).line()
        + results.busy(KEYED_BASELINE, PLAIN_ORDER).line()
        + results.throughput(KEYED_ORDER, KEYED_BASELINE).line();
  }
}
