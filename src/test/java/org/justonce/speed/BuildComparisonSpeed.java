package org.justonce.speed;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TcpProxy;
import org.justonce.it.rig.TestArchive;

/**
 * Benchmarks this build against the WAR that {@code speed.before} names, each with a stand-alone
 * broker, with and without 1 ms of database latency. It also measures this build under overload and
 * with many unpaid orders. {@link Kind#FIRST} orders have a new idempotency key, and {@link
 * Kind#HOT} orders also share one product. {@code BASKET} orders have three lines, and {@code PAID}
 * orders are then paid. A {@link Slice} is one measurement.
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
        List<Site> systems = startBoth(testbed, database, ports, UnaryOperator.identity());
        List<BenchmarkTarget> builds =
            systems.stream().map(system -> new BenchmarkTarget(system, settings)).toList();
        builds.forEach(BenchmarkTarget::warmUpPayments);
        builds.forEach(build -> build.warmUp(Kind.FIRST, Kind.REPLAY, Kind.READ, Kind.PAID));

        latencyProxy.delay(Duration.ofMillis(1).dividedBy(2));
        compare("1 ms to the database", builds, Kind.FIRST, Kind.HOT);
        comparePayments("1 ms to the database", builds);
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
        comparePayments("database on loopback", builds);
        for (Site system : systems) {
          System.out.printf(
              "%s: %d MiB resident%n",
              system.server().setup().name(), ServerJvm.residentMiB(system.server()));
        }
        System.out.printf(
            "bytes per order: %s%n",
            database
                .rows()
                .run(
                    "SELECT relname || ' ' || pg_total_relation_size(relid) / (SELECT COUNT(*) FROM customer_order) FROM pg_stat_user_tables ORDER BY pg_total_relation_size(relid) DESC LIMIT 5"));
        compareProductLists(systems);
        systems.get(1).server().stop();
        System.out.printf(
            "%n== floods ==%n%s",
            new NoisyNeighbourBenchmark(systems.get(0)).runAndReport(settings));
      }
    }
  }

  /** This build gets 16 JMS sessions and the pool for them, and the other keeps its defaults. */
  @Test
  void comparesMoreSessionsWithAnotherBuild() throws IOException {
    Assumptions.assumeTrue(settings.before().isPresent(), "speed.before names no WAR");
    try (Laboratory testbed = new Laboratory()) {
      PostgresDatabase database = testbed.createDatabase("later");
      try (TcpProxy latencyProxy = TcpProxy.to(database.port())) {
        List<Site> systems =
            startBoth(
                testbed,
                database,
                List.of(latencyProxy.port(), database.port()),
                setup ->
                    setup
                        .with("justonce.messages.sessions", "16")
                        .with("justonce.db.pool.size", "60"));
        List<BenchmarkTarget> builds =
            systems.stream().map(system -> new BenchmarkTarget(system, settings)).toList();
        builds.forEach(BenchmarkTarget::warmUpPayments);
        latencyProxy.delay(Duration.ofMillis(1).dividedBy(2));
        comparePayments("16 sessions, 1 ms to the database", builds);
        latencyProxy.cut();
        systems.forEach(this::awaitNewConnections);
        builds.forEach(BenchmarkTarget::warmUpPayments);
        comparePayments("16 sessions, database on loopback", builds);
      }
    }
  }

  /** Starts this build with the tuning, and then the other build without it. */
  private List<Site> startBoth(
      Laboratory testbed,
      PostgresDatabase database,
      List<Integer> ports,
      UnaryOperator<ServerSetup> tuning) {
    return List.of(
        testbed.startAsShipped(database.viaPort(ports), TestArchive.product(), tuning),
        testbed.startAsShipped(
            testbed.createDatabase("earlier").viaPort(ports),
            settings.before().orElseThrow(),
            UnaryOperator.identity()));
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

  private void comparePayments(String condition, List<BenchmarkTarget> builds) {
    measureAndPrint(
        "payment results by JMS, " + condition,
        settings.rounds(),
        "now",
        builds.get(0)::measurePayments,
        "before",
        builds.get(1)::measurePayments);
  }

  private void compareProductLists(List<Site> systems) {
    List<BenchmarkTarget> busyShops =
        systems.stream()
            .map(system -> new BenchmarkTarget(system, settings).withUnpaidOrders(150_000))
            .toList();
    BenchmarkTarget quietShop =
        new BenchmarkTarget(systems.get(0), settings).withUnpaidOrders(2_000);
    busyShops.forEach(shop -> shop.warmUp(Kind.PRODUCTS));
    compare("150,000 unpaid orders", busyShops, Kind.PRODUCTS);
    measureAndPrint(
        "PRODUCTS of this build, by their unpaid orders",
        settings.rounds(),
        "150,000",
        () -> busyShops.get(0).measure(Kind.PRODUCTS),
        "2,000",
        () -> quietShop.measure(Kind.PRODUCTS));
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
        "%n== %s ==%n%s%s%s%s",
        title,
        results.table(),
        results.throughput(name, baselineName).line(),
        results.p99(name, baselineName).line(),
        results.busy(name, baselineName).line());
  }
}
