package org.justonce.it.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.TestBed;

/**
 * Checks that after a random {@link MoneyScenario} every cent received is applied to an order,
 * waits for an operator, or was refunded.
 */
@Tag("proof")
class MoneyLedgerIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final TestBed bed;
  private final Rows rows;

  MoneyLedgerIT(TestBed bed) {
    this.bed = bed;
    this.rows = bed.onPostgres().rows();
    bed.provider();
  }

  static LongStream seeds() {
    return RandomScenario.seeds(1);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void allReceivedMoneyIsAppliedUnappliedOrRefunded(long seed) throws Exception {
    MoneyScenario scenario = new MoneyScenario(List.of(bed.onPostgres(), bed.secondNode()));
    scenario.run(seed);
    await("all refunds have ended")
        .atMost(TIMEOUT)
        .until(
            () ->
                refundCount(scenario, "SELECT COUNT(*) FROM refund r WHERE status = 'PENDING'")
                    == 0);
    assertNothingIsLost(scenario);
    scenario.orders().forEach(this::assertOrderSumsMatchRows);
  }

  private long refundCount(MoneyScenario scenario, String sql) {
    return rows.count(
        sql + " AND r.order_id IN ('" + String.join("', '", scenario.orders()) + "')");
  }

  /** A payment that was rebooked under another reference counts only in its new row. */
  private void assertNothingIsLost(MoneyScenario scenario) {
    String sql =
        """
        SELECT COALESCE(SUM(amount_minor), 0) FROM payment
        WHERE (provider_ref LIKE ? OR provider_ref LIKE 'test-pay:%s') AND settled_as IS NULL"""
            .formatted(scenario.referencePattern());
    assertThat(rows.count(sql, scenario.referencePattern()))
        .isEqualTo(scenario.acknowledgedMinor());
  }

  private void assertOrderSumsMatchRows(String order) {
    JsonObject orderJson =
        bed.secondNode().as(Api.OPERATOR).get(Api.ADMIN_ORDERS + "/" + order).send().json();
    assertThat(orderJson.getInt("paidMinor"))
        .as("paid amount of order " + order)
        .isEqualTo((int) sum("payment WHERE status = 'APPLIED' AND order_id = ?", order));
    int refunded = orderJson.getInt("refundedMinor");
    assertThat(refunded)
        .as("refunded amount of order " + order)
        .isEqualTo(
            (int)
                sum("money_back WHERE kind = 'REFUND' AND state = 'DONE' AND order_id = ?", order));
    assertThat(orderJson.getInt("disputedMinor"))
        .as("disputed amount of order " + order)
        .isEqualTo(
            (int)
                sum(
                    "money_back WHERE kind = 'DISPUTE' AND state <> 'WON' AND order_id = ?",
                    order));
    long requestedMinor = sum("refund WHERE status = 'DONE' AND order_id = ?", order);
    assertThat(bed.provider().refundedMinor(order))
        .as("amount that the provider refunded for order " + order)
        .isEqualTo(requestedMinor);
    assertThat(requestedMinor)
        .as("amount refunded through the API for order " + order)
        .isLessThanOrEqualTo(Math.min(refunded, orderJson.getInt("paidMinor")));
  }

  private long sum(String tableAndFilter, String order) {
    return rows.count("SELECT COALESCE(SUM(amount_minor), 0) FROM " + tableAndFilter, order);
  }
}
