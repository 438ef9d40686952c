package org.justonce.speed;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.Site;

/** Prints what the API layer costs beside the same orders without it. */
@Tag("speed")
class ApiLayerSpeed {

  private static final String DIRECT = "direct";
  private static final String LEASED = "leased";

  private final SpeedSettings settings = SpeedSettings.given();

  /**
   * Beside the database alone, if pgbench is installed; and with {@code speed.clients} beside the
   * same on Derby.
   */
  @Test
  void ordersWithoutKeysWithNewKeysAndOnceMore() throws Exception {
    try (Laboratory laboratory = new Laboratory()) {
      PostgresDatabase database = laboratory.createDatabase("layer");
      Site site = warm(laboratory.start(database));
      System.out.printf("%n%s", Laboratory.describe(site.rows()));
      for (int crowd : settings.crowds()) {
        ApiLayer layer = ApiLayer.of("", site, crowd);
        List<PgBench> alone = alone(site, database, crowd);
        if (crowd == settings.clients()) {
          Site onDerby = laboratory.startOnDerbyWithOpenInbox();
          ApiLayer layerOnDerby = ApiLayer.of("derby ", onDerby, crowd);
          Rounds seen = measure(crowd, alone, List.of(layer, layerOnDerby));
          System.out.println(layerOnDerby.ratiosBy(layer, seen));
          onDerby.server().stop();
        } else {
          measure(crowd, alone, List.of(layer));
        }
        System.out.printf(
            "connections to the database: %d%n%n",
            site.rows()
                .count(
                    "SELECT COUNT(*) FROM pg_stat_activity WHERE usename = ?",
                    PostgresDatabase.USER));
      }
    }
  }

  private static List<PgBench> alone(Site site, PostgresDatabase database, int crowd) {
    return PgBench.isThere()
        ? Stream.of(Kind.UNKEYED, Kind.FIRST)
            .map(kind -> new PgBench(Shop.open(site), database, kind, crowd))
            .toList()
        : List.of();
  }

  private Rounds measure(int crowd, List<PgBench> alone, List<ApiLayer> layers) {
    layers.forEach(layer -> layer.warmUp(settings.warmUp()));
    Map<String, Supplier<Slice>> subjects = new LinkedHashMap<>();
    alone.forEach(bench -> subjects.put(bench.name(), () -> bench.run(settings.slice())));
    layers.forEach(layer -> subjects.putAll(layer.subjects(Slice.Limit.of(settings.slice()))));
    Rounds seen = Rounds.of(settings.rounds(), subjects);
    alone.forEach(PgBench::check);
    layers.forEach(ApiLayer::check);
    System.out.printf("%n== The API layer: %d clients ==%n%s%n", crowd, seen.table());
    System.out.print(
        alone.isEmpty() ? "pgbench is not installed\n" : PgBench.ratios(layers.get(0), seen));
    layers.forEach(layer -> System.out.println(layer.ratios(seen) + layer.jvm(seen)));
    return seen;
  }

  @Test
  void salesInTheTransactionOfTheirRecordAndUnderALease() throws Exception {
    try (Laboratory laboratory = new Laboratory()) {
      Site site = warm(laboratory.startWithOpenInbox(laboratory.createDatabase("leased")));
      Shop shop = Shop.open(site);
      Clients clients = new Clients(shop, settings.clients());
      Slice.Limit slice = Slice.Limit.of(settings.slice());
      clients.send(Slice.Limit.of(settings.warmUp()), Kind.SALE, Kind.LEASED_SALE);
      Map<String, Supplier<Slice>> subjects = new LinkedHashMap<>();
      subjects.put(DIRECT, () -> clients.send(slice, Kind.SALE));
      subjects.put(LEASED, () -> clients.send(slice, Kind.LEASED_SALE));
      Rounds seen = Rounds.of(settings.rounds(), subjects);
      shop.require(clients.orders(), clients.keys());
      System.out.printf(
          "%n== Sales with their record, and under a lease: %d clients ==%n%s%n%s%n",
          settings.clients(), seen.table(), seen.throughput(LEASED, DIRECT).line());
    }
  }

  /** By as many clients as compile it soon. */
  private Site warm(Site site) {
    new Clients(Shop.open(site), settings.clients()).warmUp(site.server(), settings.warmUp());
    return site;
  }
}
