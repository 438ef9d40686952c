package org.justonce.simulation.money;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.platform.OnPostgres;
import org.justonce.platform.SeededClassLoader;
import org.justonce.platform.SeededEnvironment;
import org.justonce.provider.reconcile.TestedShop;

/**
 * Compares the books with what customers really paid, in histories made of all {@link Dimensions}.
 */
@OnPostgres
@ExtendWith(SeededClassLoader.class)
class MoneyOracleTest {
  @Test
  void everyHistoryEndsWithBooksThatEqualTheTruth(DataSource emptyDatabase) {
    List<Scenario> scenarios = HistoryRunner.selectedScenarios(Scenarios.DEFAULT_COUNT);
    try (TestedShop shop = new TestedShop(SeededEnvironment.wrap(emptyDatabase))) {
      HistoryRunner runner = new HistoryRunner(shop, () -> SeededEnvironment.reset(1));

      runner.playAll(scenarios);

      if (scenarios.size() >= Scenarios.DEFAULT_COUNT) {
        assertThat(runner.occurred)
            .as("the values and corrections that really took place")
            .containsAll(Dimensions.ALL.stream().flatMap(List::stream).toList())
            .containsAll(List.of(OperatorCommands.CorrectionKind.values()));
      }
    }
  }
}
