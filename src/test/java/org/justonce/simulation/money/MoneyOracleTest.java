package org.justonce.simulation.money;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.fixture.Migrated;
import org.justonce.fixture.OnPostgres;
import org.justonce.fixture.SeededClassLoader;
import org.justonce.fixture.SeededEnvironment;
import org.justonce.provider.reconcile.TestedShop;

/**
 * Compares the books with what customers really paid, in histories made of all {@link Dimensions}.
 *
 * <p>A history follows one payment, and these rules must hold:
 *
 * <ul>
 *   <li>When all reports are in, money counts once, and no more can be refunded than the provider
 *       has left. If nobody erred and the money fits its order, the books are right.
 *   <li>A hold is kept while it is an order's only money, and is captured once or released.
 *   <li>A reported refund or dispute lies on the right order, on unallocated money, or waits. No
 *       refund is made twice, or stays pending unnoticed.
 *   <li>{@code DualControl} accepts each correction of the simulated operator, and the books and
 *       the journal then equal the truth.
 *   <li>Whatever staff do without Justonce, the operator can make each provider's balance and each
 *       order's debt equal the truth. By value date, each month has the money that moved in it.
 *   <li>What had gone back before an operator applied its payment stays due, or is written off.
 *   <li>Whatever an operator does with a recorded transfer, the bank's report of it is in the
 *       books.
 *   <li>At the end, each debt can be booked or written off, and exactly what is left can be
 *       refunded.
 *   <li>The operator's refunds count towards the approval threshold, and belong to their tenant.
 *   <li>A shop that follows its events knows the refunded and disputed amounts.
 * </ul>
 *
 * <p>To cover a new case, add a value to a dimension, so that it meets all the others. {@code
 * ScenariosTest} fails if the default histories lack a pair of values that {@code Exclusions}
 * allows. In {@code -Dmoney.history}, a slash separates several histories. Progress and failures
 * appear as they occur, in the test's output file in {@code target/surefire-reports}.
 */
@OnPostgres
@ExtendWith(SeededClassLoader.class)
@Tag("landing")
class MoneyOracleTest {
  @Test
  void everyHistoryEndsWithBooksThatEqualTheTruth(@Migrated DataSource database) {
    List<Scenario> scenarios = HistoryRunner.selectedScenarios(Scenarios.DEFAULT_COUNT);
    try (TestedShop shop = new TestedShop(SeededEnvironment.wrap(database))) {
      HistoryRunner runner = new HistoryRunner(shop, () -> SeededEnvironment.reset(1));

      runner.playAll(scenarios);

      assumeTrue(
          scenarios.size() >= Scenarios.DEFAULT_COUNT,
          "The histories hold, but fewer than %d cannot show their coverage"
              .formatted(Scenarios.DEFAULT_COUNT));
      assertThat(runner.occurred)
          .as("the values and corrections that really took place")
          .containsAll(Dimensions.ALL.stream().flatMap(List::stream).toList())
          .containsAll(List.of(OperatorCommands.CorrectionKind.values()));
    }
  }
}
