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
 * Prints how near the product comes to a plain application that writes the same orders, on the same
 * database. That sends no events; the product's work ends when the last of its events is sent. So
 * does that of the floor, a key and an event at the least cost.
 */
@Tag("speed")
class YardstickSpeed {

  private static final String PLAIN_ORDER = "plain order";
  private static final String FLOOR = "floor";
  private static final String PLAIN_READ = "plain read";
  private static final String ORDER = "order";
  private static final String KEYED_ORDER = "order with a key";
  private static final String REPLAY = "replay";
  private static final String READ = "read";

  private static final String PAYMENT = "payment result";
  private static final String BEFORE = ", before";

  private final SpeedSettings settings = SpeedSettings.given();

  @Test
  void besideAPlainApplication() throws Exception {
    try (Laboratory laboratory = new Laboratory()) {
      PostgresDatabase database = laboratory.createDatabase("yardstick");
      Subject product = new Subject(laboratory.start(database), settings);
      Subject plain = new Subject(laboratory.startPlain(database), settings);
      System.out.printf("%n%s", Laboratory.describe(database.rows()));
      plain.warmUp(Kind.UNKEYED, Kind.FIRST, Kind.READ);
      product.warmUp(Kind.FIRST, Kind.UNKEYED, Kind.REPLAY, Kind.READ);
      Map<String, Supplier<Slice>> subjects = new LinkedHashMap<>();
      // the two sides of a target are neighbours: a machine changes its speed within seconds
      subjects.put(FLOOR, () -> plain.measure(Kind.FIRST));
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
      Rounds seen = Rounds.of(settings.rounds(), subjects);
      plain.check();
      product.check();
      System.out.printf(
          "%n== Beside a plain application: %d clients ==%n%s%n%s",
          settings.clients(), seen.table(), ratios(seen));
      if (before.isPresent()) {
        before.get().check();
        List.of(KEYED_ORDER, READ, REPLAY)
            .forEach(name -> System.out.print(seen.throughput(name, name + BEFORE).line()));
        System.out.print(seen.throughput(PAYMENT, PAYMENT + BEFORE).atLeast(1.30));
      }
    }
  }

  /**
   * The plain application takes no payment results, so they are measured beside an earlier build
   * only.
   */
  private static void addEarlier(
      Map<String, Supplier<Slice>> subjects, Subject earlier, Subject product) {
    earlier.warmUp(Kind.FIRST, Kind.REPLAY, Kind.READ);
    earlier.warmUpPayments();
    product.warmUpPayments();
    // what orders share with payments is compiled anew now
    earlier.warmUp(Kind.FIRST, Kind.REPLAY, Kind.READ);
    product.warmUp(Kind.FIRST, Kind.UNKEYED, Kind.REPLAY, Kind.READ);
    subjects.put(REPLAY + BEFORE, () -> earlier.measure(Kind.REPLAY));
    subjects.put(READ + BEFORE, () -> earlier.measure(Kind.READ));
    subjects.put(KEYED_ORDER + BEFORE, () -> earlier.measure(Kind.FIRST));
    subjects.put(PAYMENT + BEFORE, earlier::takePayments);
    subjects.put(PAYMENT, product::takePayments);
  }

  private static String ratios(Rounds seen) {
    return seen.throughput(ORDER, PLAIN_ORDER).line()
        + seen.throughput(KEYED_ORDER, PLAIN_ORDER).atLeast(0.75)
        + seen.throughput(READ, PLAIN_READ).atLeast(0.80)
        + seen.throughput(REPLAY, PLAIN_READ).atLeast(0.80)
        + seen.p99(KEYED_ORDER, PLAIN_ORDER).atMost(1.50)
        + seen.busy(KEYED_ORDER, PLAIN_ORDER).atMost(1.70)
        + seen.databaseBusy(KEYED_ORDER, PLAIN_ORDER).line()
        + seen.throughput(FLOOR, PLAIN_ORDER).line()
        + seen.p99(FLOOR, PLAIN_ORDER).line()
        + seen.busy(FLOOR, PLAIN_ORDER).line()
        + seen.throughput(KEYED_ORDER, FLOOR).line();
  }
}
