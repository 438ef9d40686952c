package org.justonce.speed;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.AppServer;

/**
 * Prints how soon a server serves: at its first start, on an empty database; at its later ones; and
 * at later ones in a JVM that shares the classes of one before, or does not optimize.
 */
@Tag("speed")
class StartSpeed {

  private static final String FIRST = "first";
  private static final String LATER = "later";
  private static final String DEVELOPMENT = "development";
  private static final String SHARING = "sharing";

  private final SpeedSettings settings = SpeedSettings.given();

  @Test
  void firstStartsLaterStartsAndThoseOfAJvmThatSharesItsClasses() throws Exception {
    try (Laboratory laboratory = new Laboratory()) {
      AppServer plain = laboratory.start(laboratory.createDatabase("later")).server();
      plain.stop();
      AppServer sharing = laboratory.startSharingClasses(laboratory.createDatabase("sharing"));
      sharing.stop();
      AppServer development =
          laboratory.startForDevelopment(laboratory.createDatabase(DEVELOPMENT));
      development.stop();
      AtomicInteger firsts = new AtomicInteger();
      Map<String, Supplier<Slice>> subjects = new LinkedHashMap<>();
      subjects.put(FIRST, () -> first(laboratory, "first_" + firsts.incrementAndGet()));
      subjects.put(LATER, () -> again(plain));
      subjects.put(SHARING, () -> again(sharing));
      subjects.put(DEVELOPMENT, () -> again(development));
      Rounds seen = Rounds.of(settings.rounds(), subjects);
      System.out.printf(
          "%n== Starts ==%n%s%n%s%s%s",
          seen.table(),
          seen.throughput(LATER, FIRST).line(),
          seen.throughput(SHARING, LATER).line(),
          seen.throughput(DEVELOPMENT, LATER).line());
    }
  }

  private static Slice first(Laboratory laboratory, String database) {
    var empty = laboratory.createDatabase(database);
    long begun = System.nanoTime();
    AppServer server = laboratory.start(empty).server();
    Slice start = since(begun);
    server.stop();
    return start;
  }

  static Slice again(AppServer server) {
    long begun = System.nanoTime();
    server.restart();
    Slice start = since(begun);
    server.stop();
    return start;
  }

  private static Slice since(long begun) {
    long elapsed = System.nanoTime() - begun;
    return Slice.of(Duration.ofNanos(elapsed), List.of(new long[] {elapsed}));
  }
}
