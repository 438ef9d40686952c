package org.justonce.simulation.money;

import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.justonce.platform.OnDerby;
import org.justonce.provider.reconcile.TestedShop;

/** Plays the first histories of {@link MoneyOracleTest} on Derby, with real time and random ids. */
@OnDerby
class MoneyOracleDerbyTest {
  @Test
  void everyHistoryEndsWithBooksThatEqualTheTruth(DataSource emptyDatabase) {
    try (TestedShop shop = new TestedShop(emptyDatabase)) {
      new HistoryRunner(shop, () -> {}).playAll(HistoryRunner.selectedScenarios(24));
    }
  }
}
