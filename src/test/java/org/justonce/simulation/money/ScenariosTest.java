package org.justonce.simulation.money;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ScenariosTest {
  @Test
  void theDefaultRunHasEveryPossiblePairOfValuesAndNoImpossibleOne() {
    List<Scenario> scenarios = Scenarios.generate(1, Scenarios.DEFAULT_COUNT);

    assertThat(scenarios).allMatch(Scenario::isPossible);
    assertThat(Scenarios.possiblePairs())
        .isNotEmpty()
        .filteredOn(
            pair -> scenarios.stream().noneMatch(scenario -> scenario.values().containsAll(pair)))
        .as("pairs that are never generated")
        .isEmpty();
  }

  @Test
  void thePrintedNamesGiveTheSameScenarioAgain() {
    assertThat(Scenarios.generate(1, 50))
        .allSatisfy(scenario -> assertThat(Scenario.parse(scenario.names())).isEqualTo(scenario));
  }
}
