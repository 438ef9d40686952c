package org.justonce.order;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.business.TenantScope;
import org.justonce.correction.Correction;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.RefundResult;
import org.justonce.refund.booking.RefundOutcomeService;
import org.justonce.sql.Identifiers;

/** Tests money that both a shop and its provider report. */
class UnconfirmedPaymentsTest extends MoneyFixture {

  @ParameterizedTest
  @CsvSource({"41, PAID paid 41 owed 369, 0", "500, PAID paid 410, 90"})
  void theProvidersAmountCounts(long reported, String books, long unallocated) {
    String order = invoice(410);
    recordByShop("tx", order, 410);
    transfer("tx", order, reported);
    transfer("tx", order, reported);

    assertThat(books(order)).isEqualTo(books);
    assertThat(receipt().amountMinor()).isEqualTo(reported);
    assertThat(receipt().unallocatedMinor()).isEqualTo(unallocated);
    assertThat(tryRefund(order, reported - unallocated + 1)).isFalse();
    assertThat(tryRefund(order, reported - unallocated)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "REFUNDED,     15, PAID paid 40",
    "REFUNDED,     20, PAID paid 40 refunded 5",
    "DISPUTE_LOST, 55, PAID paid 55 disputed 55 owed 40"
  })
  void aReversalThatOvertakesTheProvidersLargerAmountLeavesNoExcessWaiting(
      Change change, long reversedMinor, String books) {
    String order = invoice(40);
    recordByShop("tx", order, 40);
    report(change, "back", order, reversedMinor);
    transfer("tx", order, 55);

    assertThat(books(order)).isEqualTo(books);
    assertThat(waitingAmounts()).isEmpty();
  }

  @Test
  void aRefundThatWasRequestedOfAClaimLeavesTheExcessWaiting() {
    String order = invoice(40);
    recordByShop("tx", order, 40);
    tryRefund(order, 15);
    String refund = shop.services.queryStrings("SELECT id FROM refund").get(0);
    RefundOutcomeService outcomes = shop.services.refundOutcomes;
    outcomes.recordResponse(
        outcomes.findPending(refund).orElseThrow(), "re", RefundStatus.DONE, null);
    transfer("tx", order, 55);

    assertThat(books(order)).isEqualTo("PAID paid 40 refunded 15");
    assertThat(waitingAmounts()).containsExactly("15");
  }

  @Test
  void aFurtherReportOfAConfirmedClaimWaitsForAnOperator() {
    String order = invoice(100);
    recordByShop("tx", order, 100);
    transfer("tx", order, 100);
    transfer("tx", order, 30);
    assertThat(books(order)).isEqualTo("PAID paid 100");
    assertThat(waitingAmounts()).containsExactly("30");
  }

  @ParameterizedTest
  @CsvSource({"API, true", "API, false", "QUEUE, true", "QUEUE, false"})
  void aWebhookThatNamesALostOrderIsThePaymentOfTheNewOne(Door channel, boolean isWebhookFirst) {
    String order = invoice(100);
    String lostOrder = Identifiers.next();
    if (isWebhookFirst) {
      transfer("tx", lostOrder, 100);
    }
    shop.services.orders.markPaid(
        TenantScope.ALL,
        new PaymentFact(BANK, "tx", order, 100, "EUR"),
        new Arrival(channel, null, null));
    transfer("tx", lostOrder, 100);

    assertThat(books(order)).isEqualTo("PAID paid 100");
    assertThat(waitingAmounts()).isEmpty();
  }

  @Test
  void aClaimForAnotherOrderAddsNothingToWhatCanBeRefunded() {
    String claimed = invoice(100);
    recordByShop("tx", claimed, 100);
    transfer("tx", invoice(100), 100);
    assertThat(tryRefund(claimed, 100)).isTrue();
    assertThat(shop.services.ungated.refundUnapplied(paymentId("tx#share-2"), DECISION))
        .isInstanceOf(RefundResult.Refused.class);
  }

  @Test
  void twoClaimsMergeWithOneTransferAndAreRefundedUnderItsReference() {
    List<String> orders = List.of(invoice(100), invoice(50));
    recordByShop("line-1", orders.get(0), 100);
    recordByShop("line-2", orders.get(1), 50);
    Correction first = new Correction.Merge(transfer("tx", "INV", 150), paymentId("line-1"));
    assertThat(List.of(correct(first), correct(first))).containsExactly("done", "repeated");
    assertThat(waitingAmounts()).containsExactly("50");
    correct(new Correction.Merge(paymentId("line-2"), paymentId("tx#share-2")));

    tryRefund(orders.get(1), 30);
    sendRefunds();
    shop.deliverWebhooks();

    assertThat(receipt().amountMinor()).isEqualTo(150);
    assertThat(bank.refunds.values())
        .extracting(GenericAccount.Refund::paymentRef)
        .containsExactly("tx");
    assertThat(orders)
        .map(this::books)
        .containsExactly("PAID paid 100", "PAID paid 50 refunded 30");
  }

  @Test
  void ofTwoClaimsTheAppliedOneKeepsItsReference() {
    String order = invoice(150, true);
    recordByShop("statement", order, 50);
    recordByShop("tx", order, 50);
    correct(new Correction.Move(paymentId("statement"), null, AmountRule.MUST_FIT));

    correct(new Correction.Merge(paymentId("tx"), paymentId("statement")));

    assertThat(receipt().providerRef()).isEqualTo("tx");
    assertThat(books(order)).isEqualTo("OPEN paid 50 due 100");
    assertThat(waitingAmounts()).isEmpty();
  }

  @Test
  void theRefundOfAClaimFailsAlthoughTheProviderNamesAnUnknownPayment() {
    String order = invoice(100);
    recordByShop("statement", order, 100);
    tryRefund(order, 20);
    RefundOutcomeService outcomes = shop.services.refundOutcomes;
    String refund = shop.services.queryStrings("SELECT id FROM refund").get(0);
    outcomes.recordResponse(
        outcomes.findPending(refund).orElseThrow(), "re", RefundStatus.DONE, null);

    report(Change.REFUND_FAILED, "re", null, 20);

    assertThat(books(order)).isEqualTo("PAID paid 100");
  }

  @Test
  void aRefundThatLiesOnAClaimAlsoLimitsThePaymentThatTheProviderNames() {
    String order = invoice(100);
    recordByShop("statement", order, 100);
    String payment = transfer("tx", "INV", 100);
    PaymentReversalFact refund =
        new PaymentReversalFact(
            Change.REFUNDED, new PaymentFact(BANK, "statement", order, 20, "EUR"), "re", null);
    shop.services.transactions.commit(
        () -> shop.services.reversals.record(refund, Arrival.byNobody()));

    report(Change.REFUNDED, "re", null, 20);

    assertThat(receipt().refundableMinor(receipt().parts().get(0))).isEqualTo(80);
    assertThat(correct(new Correction.Merge(payment, paymentId("statement")))).isEqualTo("done");
    assertThat(receipt().refundableMinor(receipt().parts().get(0))).isEqualTo(80);
  }

  @Test
  void aPendingRefundOfAClaimIsSentUnderTheProvidersReferenceAfterAMerge() {
    String order = invoice(100);
    recordByShop("statement", order, 100);
    tryRefund(order, 20);

    assertThat(correct(new Correction.Merge(transfer("tx", "INV", 100), paymentId("statement"))))
        .isEqualTo("done");
    sendRefunds();

    assertThat(bank.refunds.values())
        .extracting(GenericAccount.Refund::paymentRef)
        .containsExactly("tx");
    assertThat(books(order)).isEqualTo("PAID paid 100 refunded 20");
  }

  @ParameterizedTest
  @CsvSource({"false, PAID paid 100", "true, PAID paid 200"})
  void theRefundOfAClaimFailsAlthoughTheProviderNamesItsOwnPayment(
      boolean paysSameOrder, String books) {
    String order = invoice(paysSameOrder ? 200 : 100, true);
    recordByShop("statement", order, 100);
    transfer("tx", paysSameOrder ? order : "INV", 100);
    shop.services.refunds.request(
        TenantScope.ALL,
        order,
        new RefundOrder(20, null, "R-1", List.of(), paymentId("statement"), null),
        Arrival.byApi());
    RefundOutcomeService outcomes = shop.services.refundOutcomes;
    String refund = shop.services.queryStrings("SELECT id FROM refund").get(0);
    outcomes.recordResponse(
        outcomes.findPending(refund).orElseThrow(), "re", RefundStatus.DONE, null);

    report(Change.REFUND_FAILED, "re", null, 20);

    assertThat(books(order)).isEqualTo(books);
  }

  @Test
  void moneyThatArrivesUnderADismissedClaimIsNotLost() {
    String order = invoice(100);
    recordByShop("tx", order, 100);
    correct(new Correction.Move(paymentId("tx"), null, AmountRule.MUST_FIT));
    shop.services.ungated.dismiss(paymentId("tx"), DECISION);
    assertThat(waitingAmounts()).isEmpty();

    transfer("tx", order, 100);
    assertThat(books(order)).isEqualTo("PAID owed 100");
    assertThat(waitingAmounts()).containsExactly("100");
  }
}
