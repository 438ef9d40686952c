package org.justonce.correction;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.fixture.JsonText;
import org.justonce.order.MoneyFixture;
import org.justonce.order.plan.OrderEffect;
import org.justonce.order.plan.Plan;
import org.justonce.payment.AmountRule;
import org.justonce.payment.reversal.PaymentReversalFact.Change;

/**
 * A restore loses the correction that took a refund or dispute from one order to another. The
 * operator repeats it, but the provider may report the reversal's end first.
 */
class LostCorrectionsTest extends MoneyFixture {

  private final Set<String> knownEventIds = new HashSet<>();

  /** The types of the reversal's events that each order's shop has accepted, by order id. */
  private final Map<String, List<String>> acceptedTypes = new HashMap<>();

  @BeforeEach
  void forgetEvents() {
    knownEventIds.clear();
    acceptedTypes.clear();
  }

  @ParameterizedTest
  @CsvSource({
    "DISPUTED, DISPUTE_WON, order.dispute-won, order.dispute-won",
    "DISPUTED, DISPUTE_LOST, order.dispute-won, order.dispute-lost",
    "REFUNDED, REFUND_FAILED, order.refund-failed, order.refund-failed"
  })
  void theSecondShopHearsOfTheEndOnce(Change start, Change end, String retraction, String endType) {
    for (boolean isMove : List.of(false, true)) {
      for (boolean isEndLost : List.of(false, true)) {
        reset();
        List<String> orders = isMove ? twoInvoices() : splitTransfer(200, 100, 100);
        report(start, "reversal", orders.get(0), 60);
        Correction correction =
            isMove
                ? new Correction.Move(paymentId("tx"), orders.get(1), AmountRule.PART_PAYMENT)
                : assignment(60);
        shop.backUpDatabase();
        assertThat(correct(correction)).isEqualTo("done");
        if (isEndLost) {
          report(end, "reversal", orders.get(0), 60);
        }
        consumeEvents();

        shop.restoreDatabase();
        report(end, "reversal", orders.get(0), 60);
        assertThat(correct(correction)).isEqualTo("done");
        consumeEvents();

        assertThat(acceptedTypes.get(orders.get(0))).endsWith(retraction);
        assertThat(acceptedTypes.get(orders.get(1))).hasSize(2).endsWith(endType);
      }
    }
  }

  @Test
  void assigningAWonDisputeChangesNoAmountAndDecidesWhoBearsALaterLoss() {
    List<String> orders = splitTransfer(200, 100, 100);
    report(Change.DISPUTE_WON, "reversal", orders.get(0), 60);

    assertThat(List.of(assignment(59), assignment(61)))
        .map(this::correct)
        .containsOnly("amount-mismatch");
    Plan<CorrectionResult> plan =
        shop.services.transactions.commit(
            () -> shop.services.corrections.plan(assignment(60), DECISION));
    assertThat(plan.risk().orElseThrow().effects())
        .map(OrderEffect::amountMinor)
        .containsExactly(0L, 0L);
    assertThat(correct(assignment(60))).isEqualTo("done");
    assertThat(orders).map(this::books).containsOnly("PAID paid 100");

    report(Change.DISPUTE_LOST, "reversal", orders.get(0), 60);
    assertThat(orders)
        .map(this::books)
        .containsExactly("PAID paid 100", "PAID paid 100 disputed 60 owed 60");
  }

  /** Places two invoices, of which the transfer "tx" pays the first. */
  private List<String> twoInvoices() {
    List<String> orders = List.of(invoice(100), invoice(100));
    transfer("tx", orders.get(0), 100);
    return orders;
  }

  /** Gives the reversal to the second share of the split transfer. */
  private Correction assignment(long amountMinor) {
    return new Correction.Assign(
        receipt().reversals().get(0).id(), Map.of(paymentId("tx#share-3"), amountMinor));
  }

  /** Reads the outbox like a shop that drops known event ids. */
  private void consumeEvents() {
    for (String payload :
        shop.services.queryStrings("SELECT payload FROM outbox ORDER BY stream, sequence")) {
      JsonObject event = JsonText.object(payload);
      String type = event.getString("type");
      if (type.matches("order.(refund|dispute).*") && knownEventIds.add(event.getString("id"))) {
        acceptedTypes
            .computeIfAbsent(
                event.getJsonObject("data").getString("orderId"), any -> new ArrayList<>())
            .add(type);
      }
    }
  }
}
