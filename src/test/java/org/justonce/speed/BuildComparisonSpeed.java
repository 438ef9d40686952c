package org.justonce.speed;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.Rows;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TcpProxy;
import org.justonce.it.rig.TestArchive;

/**
 * Benchmarks this build against the WAR that {@code speed.before} names, each with a stand-alone
 * broker, with and without 1 ms of database latency. It also measures this build under overload and
 * with many unpaid orders, and compares startup times. {@link Kind#FIRST} orders have a new
 * idempotency key, and {@link Kind#HOT} orders also share one product. {@code BASKET} orders have
 * three lines, and {@code PAID} orders are then paid. A {@link Slice} is one measurement.
 */
@Tag("speed")
class BuildComparisonSpeed {

  private final SpeedSettings settings = SpeedSettings.given();

  @Test
  void comparesWithAnotherBuild() throws IOException {
    Assumptions.assumeTrue(settings.before().isPresent(), "speed.before names no WAR");
    try (Laboratory testbed = new Laboratory()) {
      PostgresDatabase database = testbed.createDatabase("later");
      System.out.printf("%n%s", Laboratory.describe(database.rows()));
      try (TcpProxy latencyProxy = TcpProxy.to(database.port())) {
        List<Integer> ports = List.of(latencyProxy.port(), database.port());
        List<Site> systems =
            List.of(
                testbed.startAsShipped(database.viaPort(ports), TestArchive.product()),
                testbed.startAsShipped(
                    testbed.createDatabase("earlier").viaPort(ports),
                    settings.before().orElseThrow()));
        List<BenchmarkTarget> builds =
            systems.stream().map(system -> new BenchmarkTarget(system, settings)).toList();
        builds.forEach(build -> build.warmUp(Kind.FIRST, Kind.REPLAY, Kind.READ, Kind.PAID));

        latencyProxy.delay(Duration.ofMillis(1).dividedBy(2));
        compare("1 ms to the database", builds, Kind.FIRST, Kind.HOT);
        latencyProxy.cut();
        systems.forEach(this::awaitNewConnections);
        compare(
            "database on loopback",
            builds,
            Kind.FIRST,
            Kind.HOT,
            Kind.REPLAY,
            Kind.READ,
            Kind.PAID);
        builds.forEach(BenchmarkTarget::verifyStoredOrders);
        builds.forEach(build -> build.measure(Kind.BASKET));
        compare("database on loopback", builds, Kind.BASKET);
        builds.forEach(BenchmarkTarget::warmUpPayments);
        measureAndPrint(
            "payment results by JMS",
            settings.rounds(),
            "now",
            builds.get(0)::measurePayments,
            "before",
            builds.get(1)::measurePayments);
        for (Site system : systems) {
          System.out.println(
              Files.readAllLines(Path.of("/proc/" + system.server().pid() + "/status")).stream()
                      .filter(line -> line.startsWith("VmRSS"))
                      .toList()
                  + " "
                  + system.server().setup().name());
        }
        System.out.printf(
            "bytes per order: %s%n",
            database
                .rows()
                .run(
                    "SELECT relname || ' ' || pg_total_relation_size(relid) / (SELECT COUNT(*) FROM customer_order) FROM pg_stat_user_tables ORDER BY pg_total_relation_size(relid) DESC LIMIT 5"));
        systems.get(1).server().stop();
        System.out.printf(
            "%n== floods ==%n%s",
            new NoisyNeighbourBenchmark(systems.get(0)).runAndReport(settings));
        measureProductReads(builds.get(0), database.rows());
        systems.get(0).server().stop();
        measureAndPrint(
            "starts",
            3,
            "now",
            () -> StartSpeed.again(systems.get(0).server()),
            "before",
            () -> StartSpeed.again(systems.get(1).server()));
      }
    }
  }

  private void awaitNewConnections(Site system) {
    Clients warmUpClients = new Clients(Shop.open(system), settings.clients());
    await()
        .atMost(Duration.ofMinutes(2))
        .ignoreExceptions()
        .until(
            () ->
                warmUpClients.send(Slice.Limit.of(Duration.ofSeconds(5)), Kind.FIRST).requests()
                    > 0);
  }

  private void compare(String condition, List<BenchmarkTarget> builds, Kind... kinds) {
    for (Kind kind : kinds) {
      measureAndPrint(
          kind + ", " + condition,
          settings.rounds(),
          "now",
          () -> builds.get(0).measure(kind),
          "before",
          () -> builds.get(1).measure(kind));
    }
  }

  private void measureProductReads(BenchmarkTarget build, Rows tables) {
    measureAndPrint(
        "reading a product beside unpaid orders",
        settings.rounds(),
        "2,000",
        () -> readProductWithUnpaidOrders(2_000, build, tables),
        "20,000",
        () -> readProductWithUnpaidOrders(20_000, build, tables));
  }

  private static Slice readProductWithUnpaidOrders(int count, BenchmarkTarget build, Rows tables) {
    String boundaryId = "(SELECT id FROM customer_order ORDER BY id OFFSET " + count + " LIMIT 1)";
    tables.run(
        "UPDATE customer_order SET status = 'EXPIRED' WHERE status <> 'EXPIRED' AND id >= "
            + boundaryId);
    tables.run(
        "UPDATE customer_order SET status = 'INVENTORY_RESERVED' WHERE status = 'EXPIRED' AND id < "
            + boundaryId);
    tables.run("VACUUM ANALYZE customer_order, order_line");
    return build.measure(Kind.PRODUCT);
  }

  private static void measureAndPrint(
      String title,
      int rounds,
      String name,
      Supplier<Slice> candidate,
      String baselineName,
      Supplier<Slice> baseline) {
    Rounds results = Rounds.of(rounds, Map.of(name, candidate, baselineName, baseline));
    System.out.printf(
        "%n== %s ==%n%s%s", title, results.table(), results.throughput(name, baselineName).line());
  }
}
