package org.justonce.speed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.fixture.UncheckedIo;
import org.justonce.it.rig.BuildOutput;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.servers.PackagedServer;

/** Measures how long the executable jar takes to start, and a new node to reach its full rate. */
@Tag("speed")
class StartSpeed {

  private static final Duration WARM_UP_STEP = Duration.ofSeconds(10);
  private static final int WARM_UP_STEPS = 24;

  private final SpeedSettings settings = SpeedSettings.given();

  @TempDir private Path folder;

  /** The other build's jar lies beside the WAR that {@code speed.before} names. */
  @Test
  void comparesRestartsWithAnotherBuild() throws IOException {
    Assumptions.assumeTrue(settings.before().isPresent(), "speed.before names no WAR");
    Path otherJar = settings.before().orElseThrow().resolveSibling("justonce-server.jar");
    try (Laboratory testbed = new Laboratory()) {
      Rounds restarts =
          Rounds.of(
              settings.rounds(),
              Map.of(
                  "now", install(BuildOutput.serverJar(), testbed.createDatabase("later")),
                  "before", install(otherJar, testbed.createDatabase("earlier"))));
      System.out.printf(
          "%n== restarts ==%n%s%s%s",
          restarts.table(),
          restarts.p99("now", "before").line(),
          restarts.busy("now", "before").line());
    }
  }

  @Test
  void printsTheRateAndMemoryOfANewNodeUnderLoad() throws IOException {
    try (Laboratory testbed = new Laboratory()) {
      Site node =
          testbed.startAsShipped(
              testbed.createDatabase("new"), TestArchive.product(), UnaryOperator.identity());
      Clients clients = new Clients(Shop.open(node), settings.clients());
      System.out.printf("%n== orders with their payments on a new node ==%n");
      for (int step = 1; step <= WARM_UP_STEPS; step++) {
        System.out.printf(
            "until %3d s: %4.0f per second, %d MiB%n",
            step * WARM_UP_STEP.toSeconds(),
            clients.send(Slice.Limit.of(WARM_UP_STEP), Kind.PAID).throughput(),
            ServerJvm.residentMiB(node.server()));
      }
    }
  }

  /** Runs the jar's first start with all that follows it, and returns a measured restart. */
  private Supplier<Slice> install(Path jar, PostgresDatabase database) throws IOException {
    Path home = Files.createDirectory(folder.resolve(database.name()));
    Map<String, String> variables = PackagedServer.environmentFor(database);
    variables.putAll(Map.of("JVM_ARGS", "", "JUSTONCE_HTTP_DRAIN", "PT0S"));
    System.out.printf("first start of %s: %s%n", jar, start(jar, home, variables).elapsed());
    return () -> UncheckedIo.get(() -> start(jar, home, variables));
  }

  private static Slice start(Path jar, Path home, Map<String, String> variables)
      throws IOException {
    long startNs = System.nanoTime();
    try (PackagedServer server = new PackagedServer(jar, home, variables)) {
      server.awaitReady();
      long elapsedNs = System.nanoTime() - startNs;
      Slice start =
          new Slice(
              Duration.ofNanos(elapsedNs), new long[] {elapsedNs}, server.cpuTime(), Duration.ZERO);
      server.awaitClassArchive();
      return start;
    }
  }
}
