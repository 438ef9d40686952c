package org.justonce.speed;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TcpProxy;
import org.justonce.it.rig.TestArchive;

/**
 * Prints this build beside that of {@code speed.before}, each with a stand-alone broker: first with
 * 1 ms to the database, then without.
 */
class BuildsSpeed {

  private final SpeedSettings settings = SpeedSettings.given();

  @Test
  void besideAnotherBuild() throws IOException {
    Assumptions.assumeTrue(settings.before().isPresent(), "speed.before names no WAR");
    try (Laboratory laboratory = new Laboratory()) {
      PostgresDatabase database = laboratory.createDatabase("later");
      System.out.printf("%n%s", Laboratory.describe(database.rows()));
      try (TcpProxy distance = TcpProxy.to(database.port())) {
        List<Integer> ports = List.of(distance.port(), database.port());
        List<Site> sites =
            List.of(
                laboratory.startWithStandAloneBroker(
                    database.through(ports), TestArchive.product()),
                laboratory.startWithStandAloneBroker(
                    laboratory.createDatabase("earlier").through(ports), settings.before().get()));
        List<Subject> builds = sites.stream().map(site -> new Subject(site, settings)).toList();
        builds.forEach(build -> build.warmUp(Kind.FIRST, Kind.REPLAY));

        distance.delay(Duration.ofMillis(1).dividedBy(2));
        compare("1 ms to the database", builds, Kind.FIRST, Kind.HOT);
        distance.cut();
        sites.forEach(this::awaitNewConnections);
        compare("database on loopback", builds, Kind.FIRST, Kind.HOT, Kind.REPLAY);
        builds.forEach(Subject::check);
      }
    }
  }

  private void awaitNewConnections(Site site) {
    Clients uncounted = new Clients(Shop.open(site), settings.clients());
    await()
        .atMost(Duration.ofMinutes(2))
        .ignoreExceptions()
        .until(
            () -> uncounted.send(Slice.Limit.of(Duration.ofSeconds(5)), Kind.FIRST).requests() > 0);
  }

  private void compare(String condition, List<Subject> builds, Kind... kinds) {
    for (Kind kind : kinds) {
      Rounds seen =
          Rounds.of(
              settings.rounds(),
              Map.of(
                  "now",
                  () -> builds.get(0).measure(kind),
                  "before",
                  () -> builds.get(1).measure(kind)));
      System.out.printf(
          "%n== %s, %s ==%n%s%s",
          kind, condition, seen.table(), seen.throughput("now", "before").line());
    }
  }
}
