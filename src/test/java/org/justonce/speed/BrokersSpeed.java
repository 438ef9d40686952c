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
 * Benchmarks orders with new idempotency keys on a stand-alone broker, against the embedded broker
 * and the baseline application. The stand-alone broker shares the machine, but its CPU time is not
 * counted as the server's.
 */
@Tag("speed")
class BrokersSpeed {
  private static final String EMBEDDED = "embedded broker";
  private static final String PLAIN = "plain order";
  private static final String STAND_ALONE = "stand-alone broker";

  private final SpeedSettings settings = SpeedSettings.given();

  @Test
  void comparesEmbeddedAndStandAloneBroker() throws Exception {
    try (Laboratory laboratory = new Laboratory()) {
      // each server needs its own database, or the relays would send each other's events
      PostgresDatabase database = laboratory.createDatabase("embedded");
      Subject embedded = new Subject(laboratory.start(database), settings);
      embedded.warmUp(Kind.FIRST);
      Subject plain = new Subject(laboratory.startPlain(database), settings);
      plain.warmUp(Kind.UNKEYED);
      Subject standAlone =
          new Subject(
              laboratory.startWithStandAloneBroker(
                  laboratory.createDatabase("remote"), TestArchive.product()),
              settings);
      standAlone.warmUp(Kind.FIRST);

      Map<String, Supplier<Slice>> subjects = new LinkedHashMap<>();
      subjects.put(EMBEDDED, () -> embedded.measure(Kind.FIRST));
      subjects.put(PLAIN, () -> plain.measure(Kind.UNKEYED));
      subjects.put(STAND_ALONE, () -> standAlone.measure(Kind.FIRST));
      Rounds results = Rounds.of(settings.rounds(), subjects);
      List.of(embedded, plain, standAlone).forEach(Subject::verifyStoredOrders);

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

  private static String ratiosToBaseline(Rounds results, String subject) {
    return results.throughput(subject, PLAIN).line()
        + results.p99(subject, PLAIN).line()
        + results.busy(subject, PLAIN).line();
  }
}
