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
 * possible cost. Measurements that include events end when the last event is sent.
 */
@Tag("speed")
class YardstickSpeed {

  private static final String PLAIN_ORDER = "plain order";
  private static final String KEYED_BASELINE = "floor";
  private static final String PLAIN_READ = "plain read";
  private static final String ORDER = "order";
  private static final String KEYED_ORDER = "order with a key";
  private static final String REPLAY = "replay";
  private static final String READ = "read";

  private static final String PAYMENT = "payment result";
  private static final String BEFORE = ", before";

  private final SpeedSettings settings = SpeedSettings.given();

  @Test
  void comparesWithTheBaselineApplication() throws Exception {
    try (Laboratory laboratory = new Laboratory()) {
      PostgresDatabase database = laboratory.createDatabase("yardstick");
      Subject product = new Subject(laboratory.start(database), settings);
      Subject plain = new Subject(laboratory.startPlain(database), settings);
      System.out.printf("%n%s", Laboratory.describe(database.rows()));
      plain.warmUp(Kind.UNKEYED, Kind.FIRST, Kind.READ);
      product.warmUp(Kind.FIRST, Kind.UNKEYED, Kind.REPLAY, Kind.READ);
      Map<String, Supplier<Slice>> subjects = new LinkedHashMap<>();
      // measure compared subjects back to back, because a machine's speed changes within seconds
      subjects.put(KEYED_BASELINE, () -> plain.measure(Kind.FIRST));
      subjects.put(PLAIN_ORDER, () -> plain.measure(Kind.UNKEYED));
      subjects.put(KEYED_ORDER, () -> product.measure(Kind.FIRST));
      subjects.put(ORDER, () -> product.measure(Kind.UNKEYED));
      subjects.put(READ, () -> product.measure(Kind.READ));
      subjects.put(PLAIN_READ, () -> plain.measure(Kind.READ));
      subjects.put(REPLAY, () -> product.measure(Kind.REPLAY));
      Optional<Subject> before =
          settings
              .before()
              .map(
                  war ->
                      new Subject(
                          laboratory.startEarlier(laboratory.createDatabase("earlier"), war),
                          settings));
      before.ifPresent(earlier -> addEarlier(subjects, earlier, product));
      Rounds results = Rounds.of(settings.rounds(), subjects);
      plain.verifyStoredOrders();
      product.verifyStoredOrders();
      System.out.printf(
          "%n== Beside a plain application: %d clients ==%n%s%n%s",
          settings.clients(), results.table(), ratios(results));
      if (before.isPresent()) {
        before.get().verifyStoredOrders();
        List.of(KEYED_ORDER, READ, REPLAY)
            .forEach(name -> System.out.print(results.throughput(name, name + BEFORE).line()));
        System.out.print(results.throughput(PAYMENT, PAYMENT + BEFORE).atLeast(1.30));
      }
    }
  }

  /**
   * Adds the earlier build. Payment results are compared only with that build, because the baseline
   * application does not process them.
   */
  private static void addEarlier(
      Map<String, Supplier<Slice>> subjects, Subject earlier, Subject product) {
    earlier.warmUp(Kind.FIRST, Kind.REPLAY, Kind.READ);
    earlier.warmUpPayments();
    product.warmUpPayments();
    // warm up again, because payments make the JIT recompile code that orders also use
    earlier.warmUp(Kind.FIRST, Kind.REPLAY, Kind.READ);
    product.warmUp(Kind.FIRST, Kind.UNKEYED, Kind.REPLAY, Kind.READ);
    subjects.put(REPLAY + BEFORE, () -> earlier.measure(Kind.REPLAY));
    subjects.put(READ + BEFORE, () -> earlier.measure(Kind.READ));
    subjects.put(KEYED_ORDER + BEFORE, () -> earlier.measure(Kind.FIRST));
    subjects.put(PAYMENT + BEFORE, earlier::measurePayments);
    subjects.put(PAYMENT, product::measurePayments);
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
