package org.justonce.simulation.money;

import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Migrated;
import org.justonce.fixture.OnDerby;
import org.justonce.provider.reconcile.TestedShop;

/** Plays the first histories of {@link MoneyOracleTest} on Derby, with real time and random ids. */
@OnDerby
class MoneyOracleDerbyTest {
  @Test
  void everyHistoryEndsWithBooksThatEqualTheTruth(@Migrated DataSource database) {
    try (TestedShop shop = new TestedShop(database)) {
      new HistoryRunner(shop, () -> {}).playAll(HistoryRunner.selectedScenarios(24));
    }
  }
}
