package org.justonce.speed;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.Site;

/**
 * Prints what a table of many answered keys costs: databases with a server each, of which one at a
 * time has work; then the statements of a claim at the largest size.
 */
@Tag("speed")
class ManyKeysSpeed {

  /** A server, its shop with answered keys, and the clients of the shop. */
  private record Branch(
      String name,
      PostgresDatabase database,
      Site site,
      Shop shop,
      StoredKeys stored,
      Clients clients) {

    static Branch open(Laboratory laboratory, int keys, SpeedSettings settings) {
      PostgresDatabase database = laboratory.createDatabase("keys_" + keys);
      Site site = laboratory.start(database);
      Shop shop = Shop.open(site);
      StoredKeys stored = StoredKeys.fill(shop, keys);
      return new Branch(
          "%,d".formatted(keys),
          database,
          site,
          shop,
          stored,
          new Clients(shop, settings.clients()));
    }

    void warmUp(SpeedSettings settings) {
      clients.warmUp(site.server(), settings.warmUp());
    }

    Slice placeOrders(SpeedSettings settings) {
      return clients.send(Slice.Limit.of(settings.slice()), Kind.FIRST);
    }

    /** Replays a sample, then counts; says what was seen. */
    String check(SpeedSettings settings) {
      int replayed = stored.replay(settings.sample());
      shop.require(clients.orders() + stored.orders(), clients.keys() + stored.keys());
      return "%-12s %,d keys at last, %,d of the stored ones replayed right, heap in use %.0f MiB%n"
          .formatted(name, shop.keys(), replayed, ServerJvm.usedMiB(site.server()));
    }
  }

  @Test
  void ordersWithNewKeysBesideFewAndBesideManyAnsweredKeys() throws Exception {
    SpeedSettings settings = SpeedSettings.given();
    try (Laboratory laboratory = new Laboratory()) {
      List<Branch> branches =
          settings.keys().stream().map(keys -> Branch.open(laboratory, keys, settings)).toList();
      Branch few = branches.get(0);
      Branch most = branches.get(branches.size() - 1);
      few.shop().rows().run("CHECKPOINT");
      branches.forEach(branch -> branch.warmUp(settings));

      Map<String, Supplier<Slice>> subjects = new LinkedHashMap<>();
      branches.forEach(branch -> subjects.put(branch.name(), () -> branch.placeOrders(settings)));
      Rounds seen = Rounds.of(settings.rounds(), subjects);
      System.out.printf(
          "%n== New keys beside answered keys: %d clients ==%n%s%n%s%n",
          settings.clients(), Laboratory.describe(few.database().rows()), seen.table());
      for (Branch branch : branches.subList(1, branches.size())) {
        System.out.print(seen.throughput(branch.name(), few.name()).atLeast(0.95));
      }
      branches.forEach(branch -> System.out.print(branch.check(settings)));
      System.out.printf(
          "%n== The statements of a claim at %,d keys: one connection, without commit ==%n%s%n",
          most.shop().keys(),
          new ClaimCosts(most.database().dataSource(), most.shop().tenant())
              .measure(settings.claims()));
    }
  }
}
