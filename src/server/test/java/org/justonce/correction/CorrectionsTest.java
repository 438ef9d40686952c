package org.justonce.correction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.accounting.ownership.TenantTable;
import org.justonce.business.TenantScope;
import org.justonce.fixture.Rivals;
import org.justonce.inquiry.Ownership;
import org.justonce.order.MoneyFixture;
import org.justonce.order.TestedOrders;
import org.justonce.payment.AmountRule;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.refund.booking.PaymentReversalResult;

/** Tests operators' corrections of the books. */
class CorrectionsTest extends MoneyFixture {

  @Test
  void aPaidOrderWhoseMoneyCameBackTakesANewPaymentOnce() {
    String order = invoice(100);
    transfer("tx", order, 100);
    report(Change.DISPUTE_LOST, "dp", null, 100);

    assertThat(tryApply(transfer("second", order, 100), order, AmountRule.MUST_FIT)).isTrue();
    assertThat(tryApply(transfer("third", order, 100), order, AmountRule.ACCEPT_DIFFERENCE))
        .isFalse();
    assertThat(books(order)).isEqualTo("PAID paid 200 disputed 100");
    assertThat(shop.services.eventTypes(order)).containsOnlyOnce("order.paid");
  }

  @ParameterizedTest
  @CsvSource({
    "PART_PAYMENT, OPEN paid 265 due 15",
    "ACCEPT_DIFFERENCE, PAID paid 265 writtenOff 15"
  })
  void aShortPaymentAndItsRestAreBothApplied(AmountRule rule, String booksInBetween) {
    String order = invoice(280);
    String most = transfer("tx", order, 265);
    String rest = transfer("rest", order, 15);
    assertThat(tryApply(most, order, AmountRule.MUST_FIT)).isFalse();

    tryApply(most, order, rule);
    assertThat(books(order)).isEqualTo(booksInBetween);
    tryApply(rest, order, AmountRule.MUST_FIT);
    assertThat(books(order)).isEqualTo("PAID paid 280");
  }

  @Test
  void aWriteOffSettlesAPartlyPaidOrderOnly() {
    String order = invoice(100, true);
    Correction writeOff = new Correction.WriteOff(order, false);
    assertThat(correct(writeOff)).isEqualTo("order-state-conflict");
    transfer("tx", order, 70);

    assertThat(List.of(correct(writeOff), correct(writeOff))).containsExactly("done", "repeated");
    assertThat(books(order)).isEqualTo("PAID paid 70 writtenOff 30");
    assertThat(shop.services.eventTypes(order)).containsExactly("order.placed", "order.paid");
  }

  @Test
  void aMovedPaymentTakesItsRefundAlongAndEndsTheWriteOff() {
    String wrong = invoice(300);
    String right = invoice(100);
    String payment = transfer("tx", "INV", 100);
    tryApply(payment, wrong, AmountRule.ACCEPT_DIFFERENCE);
    report(Change.REFUNDED, "re", null, 20);
    assertThat(correct(new Correction.Move(payment, right, AmountRule.MUST_FIT)))
        .isEqualTo("payment-state-conflict");

    try (Rivals threads = new Rivals()) {
      assertThat(
              threads.race(
                  3, () -> correct(new Correction.Move(payment, right, AmountRule.PART_PAYMENT))))
          .containsExactlyInAnyOrder("done", "repeated", "repeated");
    }
    assertThat(List.of(wrong, right))
        .map(this::books)
        .containsExactly("PAID owed 300", "OPEN paid 100 due 20 refunded 20");
  }

  @Test
  void anOperatorHearsThatANotedRefundHasFailedAndTakesTheNoteBack() {
    String payment = transfer("tx", "INV", 20);
    Correction reopening = new Correction.Move(payment, null, AmountRule.MUST_FIT);
    shop.services.ungated.markRefunded(payment, DECISION);
    report(Change.REFUNDED, "re", null, 20);
    assertThat(correct(reopening)).isEqualTo("payment-state-conflict");

    assertThat(report(Change.REFUND_FAILED, "re", null, 20))
        .isEqualTo(PaymentReversalResult.UNMATCHED);
    assertThat(List.of(correct(reopening), correct(reopening))).containsExactly("done", "repeated");
    assertThat(waitingAmounts()).containsExactly("20");
  }

  @Test
  void aPaymentKeepsTheOrderAndTenantThatItHasLeft() {
    String order = invoice(100);
    String payment = transfer("tx", "INV", 40);
    tryApply(payment, order, AmountRule.PART_PAYMENT);
    shop.cancel(order);
    transfer("tx", "INV", 40);

    assertThat(waitingAmounts()).containsExactly("40");
    assertThat(shop.services.paymentQueries.find(payment).orElseThrow())
        .extracting(PaymentView::claimedOrderId, PaymentView::formerOrderId)
        .containsExactly("INV", order);
    Ownership ownership = new Ownership(shop.services.transactions.database);
    assertThat(
            shop.services.transactions.commit(
                () ->
                    ownership.owns(
                        TenantScope.of(TestedOrders.TENANT), TenantTable.PAYMENT, payment)))
        .isTrue();
  }

  @Test
  void anUnclearRefundIsAssignedWholeAndCanBeReassigned() {
    List<String> orders = splitTransfer(150, 100, 50);
    report(Change.REFUNDED, "re", null, 60);
    String refund = receipt().reversals().get(0).id();
    String large = paymentId("tx#share-2");
    String small = paymentId("tx#share-3");
    assertThat(List.of(Map.of(large, 59L), Map.of(small, 60L), Map.of(paymentId("tx"), 60L)))
        .map(shares -> correct(new Correction.Assign(refund, shares)))
        .containsOnly("amount-mismatch");

    correct(new Correction.Assign(refund, Map.of(large, 40L, small, 20L)));
    assertThat(orders)
        .map(this::books)
        .containsExactly("PAID paid 100 refunded 40", "PAID paid 50 refunded 20");
    correct(new Correction.Assign(refund, Map.of(large, 60L)));
    assertThat(orders)
        .map(this::books)
        .containsExactly("PAID paid 100 refunded 60", "PAID paid 50");
    correct(new Correction.Assign(refund, Map.of(large, 40L, small, 20L)));
    assertThat(shop.services.eventTypes(orders.get(1)))
        .endsWith("order.paid", "order.refunded", "order.refund-failed", "order.refunded");
  }

  @Test
  void aMoveAsFullPaymentIsNoRepeatOfAMoveAsPartPayment() {
    String payment = transfer("tx", invoice(100), 100);
    String order = invoice(200);

    assertThat(
            List.of(AmountRule.PART_PAYMENT, AmountRule.ACCEPT_DIFFERENCE, AmountRule.PART_PAYMENT))
        .map(rule -> correct(new Correction.Move(payment, order, rule)))
        .containsExactly("done", "payment-state-conflict", "repeated");
  }
}
