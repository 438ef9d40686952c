package org.justonce.refund;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.correction.Correction;
import org.justonce.correction.PaymentShare;
import org.justonce.fixture.Rivals;
import org.justonce.order.MoneyFixture;
import org.justonce.payment.AmountRule;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.refund.booking.PaymentReversalResult;
import org.justonce.refund.booking.RefundOutcomeService;

/** Tests whose money a refund or dispute takes, and what an order is due afterwards. */
class ReceiptReversalsTest extends MoneyFixture {

  @Test
  void aLostInstalmentIsDueAgainUntilTheDisputeIsWon() {
    String order = invoice(100, true);
    transfer("tx", order, 60);
    report(Change.DISPUTE_LOST, "dp", null, 60);
    transfer("rest", order, 40);
    assertThat(books(order)).isEqualTo("OPEN paid 100 due 60 disputed 60");

    report(Change.DISPUTE_WON, "dp", null, 60);
    assertThat(books(order)).isEqualTo("PAID paid 100");
    assertThat(shop.services.eventTypes(order)).containsOnlyOnce("order.paid");
  }

  @Test
  void aRefundTakesTheRemainderFirstEvenIfItNamesTheOrder() {
    String order = splitTransfer(120, 100).get(0);
    report(Change.REFUNDED, "re", order, 20);
    assertThat(waitingAmounts()).isEmpty();
    assertThat(books(order)).isEqualTo("PAID paid 100");

    report(Change.REFUND_FAILED, "re", order, 20);
    assertThat(waitingAmounts()).containsExactly("20");
  }

  @ParameterizedTest
  @CsvSource({"re, 20", "other, 0"})
  void aReportWithoutIdsWaitsForTheResponseToOurRefund(String responseRef, long unallocated) {
    String order = splitTransfer(170, 100, 50).get(1);
    String id = ((RefundResult.Accepted) shop.refund(order, 20, null, null)).parts().get(0).id();
    shop.services.refundOutcomes.tryBeginAttempt(id);
    report(Change.REFUNDED, "re", null, 20);
    assertThat(waitingAmounts()).containsExactly("20");

    shop.services.refundOutcomes.recordResponse(
        shop.services.refundOutcomes.findPending(id).orElseThrow(),
        responseRef,
        RefundStatus.DONE,
        null);

    assertThat(shop.services.refundOutcomes.findPending(id)).isEmpty();
    assertThat(books(order)).isEqualTo("PAID paid 50 refunded 20");
    assertThat(receipt().unallocatedMinor()).isEqualTo(unallocated);
    assertThat(shop.services.eventTypes(order)).containsOnlyOnce("order.refunded");
  }

  @Test
  void aChargebackOfASplitTransferReachesEachOrderOnce() {
    List<String> orders = splitTransfer(170, 100, 50);
    report(Change.DISPUTED, "dp", orders.get(0), 170);
    try (Rivals threads = new Rivals()) {
      threads.race(4, () -> report(Change.DISPUTE_LOST, "dp", null, 170));
    }

    assertThat(orders)
        .map(this::books)
        .containsExactly("PAID paid 100 disputed 100 owed 100", "PAID paid 50 disputed 50 owed 50");
    assertThat(orders)
        .map(shop.services::eventTypes)
        .containsOnly(
            List.of("order.placed", "order.paid", "order.disputed", "order.dispute-lost"));
    assertThat(waitingAmounts()).isEmpty();
  }

  @Test
  void aRefundThatMayReplaceAFailedOneKeepsTheRemainderFromGoingOutAgain() {
    splitTransfer(120, 100);
    report(Change.REFUNDED, "first", null, 20);
    report(Change.REFUNDED, "second", null, 20);
    report(Change.REFUND_FAILED, "first", null, 20);

    assertThat(receipt().unassignedMinor()).isEqualTo(20);
    assertThat(shop.services.ungated.refundUnapplied(paymentId("tx#share-3"), DECISION))
        .isInstanceOf(RefundResult.Refused.class);
  }

  @ParameterizedTest
  @CsvSource({
    "REFUNDED, REFUNDED,     REFUND_FAILED, 50",
    "REFUNDED, REFUNDED,     REFUND_FAILED, 40",
    "REFUNDED, DISPUTE_LOST, REFUND_FAILED, 50",
    "DISPUTED, REFUNDED,     DISPUTE_WON,   50"
  })
  void aReversalThatTookWhatSeemedLeftIsUnassignedWhenTheEarlierOneIsUndone(
      Change first, Change second, Change undoing, long otherMinor) {
    List<String> orders = splitTransfer(otherMinor + 50, otherMinor, 50);
    report(first, "first", orders.get(1), 50);
    report(second, "second", orders.get(1), otherMinor);
    report(undoing, "first", orders.get(1), 50);

    assertThat(receipt().unassignedMinor()).isEqualTo(otherMinor);
    assertThat(books(orders.get(0))).isEqualTo("PAID paid " + otherMinor);
  }

  @Test
  void aRefundThatMayReplaceOurPendingOneIsUnassignedWhenThatFails() {
    List<String> orders = splitTransfer(100, 50, 50);
    String id =
        ((RefundResult.Accepted) shop.refund(orders.get(1), 50, null, null)).parts().get(0).id();
    RefundOutcomeService outcomes = shop.services.refundOutcomes;
    outcomes.recordResponse(
        outcomes.findPending(id).orElseThrow(), "first", RefundStatus.PENDING, null);
    report(Change.REFUNDED, "second", orders.get(1), 50);
    report(Change.REFUND_FAILED, "first", orders.get(1), 50);

    assertThat(receipt().unassignedMinor()).isEqualTo(50);
    assertThat(orders).map(this::books).containsOnly("PAID paid 50");
  }

  @Test
  void anAssignedRefundStaysWhenALaterRequestFails() {
    List<String> orders = splitTransfer(100, 50, 50);
    report(Change.REFUNDED, "earlier", null, 50);
    correct(
        new Correction.Assign(
            receipt().reversals().get(0).id(), Map.of(receipt().parts().get(0).id(), 50L)));
    String id =
        ((RefundResult.Accepted) shop.refund(orders.get(1), 50, null, null)).parts().get(0).id();
    RefundOutcomeService outcomes = shop.services.refundOutcomes;
    outcomes.recordResponse(
        outcomes.findPending(id).orElseThrow(), "later", RefundStatus.FAILED, null);

    assertThat(orders).map(this::books).containsExactly("PAID paid 50 refunded 50", "PAID paid 50");
  }

  @Test
  void aRefundStaysWithTheOrderThatItNamesWhenAnotherOrdersRefundFails() {
    List<String> orders = splitTransfer(100, 50, 50);
    report(Change.REFUNDED, "first", orders.get(1), 50);
    report(Change.REFUNDED, "second", orders.get(0), 50);
    report(Change.REFUND_FAILED, "first", orders.get(1), 50);

    assertThat(orders).map(this::books).containsExactly("PAID paid 50 refunded 50", "PAID paid 50");
  }

  @Test
  void aRefundedOverpaymentDoesNotMakeUpForALostDispute() {
    String order = invoice(100);
    tryApply(transfer("tx", order, 140), order, AmountRule.ACCEPT_DIFFERENCE);
    report(Change.REFUNDED, "re", null, 40);
    report(Change.DISPUTE_LOST, "dp", null, 100);
    assertThat(books(order)).isEqualTo("PAID paid 140 refunded 40 disputed 100 owed 100");
  }

  @Test
  void anOpenDisputeOfOneShareHoldsTheWholeReceipt() {
    List<String> orders = splitTransfer(150, 100, 50);
    report(Change.DISPUTED, "dp", orders.get(1), 50);
    assertThat(tryRefund(orders.get(0), 1)).isFalse();
    report(Change.DISPUTE_LOST, "dp", null, 50);
    assertThat(tryRefund(orders.get(0), 100)).isTrue();
  }

  @Test
  void anUnclearRefundLimitsConcurrentRefundsOfTheWholeReceipt() {
    Queue<String> orders = new ConcurrentLinkedQueue<>(splitTransfer(500, 100, 100, 100, 100, 100));
    assertThat(report(Change.REFUNDED, "re", null, 100)).isEqualTo(PaymentReversalResult.UNMATCHED);
    assertThat(orders).map(this::books).containsOnly("PAID paid 100");

    try (Rivals threads = new Rivals()) {
      assertThat(threads.race(5, () -> tryRefund(orders.remove(), 100))).containsOnlyOnce(false);
    }
  }

  @Test
  void aRefundThatPrecedesItsPaymentLeavesTheOrderThatItNamedWrongly() {
    String named = invoice(100);
    String paid = invoice(100);
    report(Change.REFUNDED, "re", named, 30);
    transfer("tx", paid, 100);
    assertThat(List.of(named, paid))
        .map(this::books)
        .containsExactly("OPEN due 100", "PAID paid 100 refunded 30");
  }

  @Test
  void aShareIsNotRefundedAgainUnderAnotherKeyAfterARestore() {
    String order = splitTransfer(170, 100, 50).get(0);
    shop.backUpDatabase();
    shop.refund(order, 20, null, "first-key");
    sendRefunds();
    shop.restoreDatabase();
    String id =
        ((RefundResult.Accepted) shop.refund(order, 20, null, "second-key")).parts().get(0).id();
    sendRefunds();
    assertThat(bank.refunds).hasSize(1);

    shop.services.ungated.resolveRefund(id, true, null, DECISION);
    assertThat(books(order)).isEqualTo("PAID paid 100 refunded 20");
    assertThat(receipt().unallocatedMinor()).isEqualTo(20);
  }

  @Test
  void aBalanceTakesAsManyQueriesForAHundredSharesAsForTwo() {
    assertThat(queriesOfBalance(100)).isPositive().isEqualTo(queriesOfBalance(2));
  }

  private int queriesOfBalance(int shares) {
    reset();
    String order =
        splitTransfer(1000, LongStream.generate(() -> 10).limit(shares).toArray()).get(0);
    statements.clear();
    assertThat(tryRefund(order, 11)).isFalse();
    return statements.size();
  }

  @Test
  void aShopHearsThatAnEarlyRefundWasOfADuplicatePayment() {
    String order = invoice(100);
    transfer("first", order, 100);
    report(Change.REFUNDED, "re", order, 100);

    transfer("tx", order, 100);

    assertThat(books(order)).isEqualTo("PAID paid 100");
    assertThat(shop.services.eventTypes(order)).endsWith("order.refunded", "order.refund-failed");
  }

  @Test
  void anEarlyRefundIsPublishedAgainIfItsOrderWasPaidWithoutIt() {
    String order = invoice(100);
    report(Change.REFUNDED, "re", order, 20);
    String payment = transfer("tx", "INV", 100);
    recordByShop("imagined", order, 100);
    correct(new Correction.Move(paymentId("imagined"), null, AmountRule.MUST_FIT));

    tryApply(payment, order, AmountRule.PART_PAYMENT);

    assertThat(books(order)).isEqualTo("PAID paid 100 refunded 20 owed 20");
    assertThat(shop.services.eventTypes(order))
        .endsWith("order.refunded", "order.paid", "order.refund-failed", "order.refunded");
  }

  @Test
  void aRefundThatIsRepeatedBeforeItsFailureIsReportedTakesNothingFromAnotherOrder() {
    List<String> orders = splitTransfer(150, 100, 50);
    report(Change.REFUNDED, "first", orders.get(0), 100);

    report(Change.REFUNDED, "second", orders.get(0), 100);

    assertThat(books(orders.get(1))).isEqualTo("PAID paid 50");
    assertThat(receipt().unassignedMinor()).isEqualTo(100);
  }

  @Test
  void aShopHearsThatADisputeHasLeftItsOrderAndHasComeBack() {
    List<String> orders = List.of(invoice(100), invoice(100));
    String payment = transfer("tx", orders.get(0), 100);
    report(Change.DISPUTED, "dp", null, 100);

    correct(new Correction.Move(payment, orders.get(1), AmountRule.PART_PAYMENT));
    correct(new Correction.Move(payment, orders.get(0), AmountRule.PART_PAYMENT));

    assertThat(shop.services.eventTypes(orders.get(0)))
        .endsWith("order.disputed", "order.dispute-won", "order.disputed");
    assertThat(shop.services.eventTypes(orders.get(1)))
        .endsWith("order.disputed", "order.dispute-won");
  }

  @Test
  void aRefundThatIsPendingAtTheProviderHoldsTheShareOfTheOrderThatItNames() {
    List<String> orders = splitTransfer(150, 100, 50);

    report(Change.REFUND_PENDING, "re", orders.get(1), 50);
    report(Change.REFUND_PENDING, "re", null, 50);

    assertThat(tryRefund(orders.get(1), 1)).isFalse();
    assertThat(tryRefund(orders.get(0), 100)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRefundThatAnOperatorConfirmsIsNotAnotherOrdersOfTheSameAmount(boolean isReportFirst) {
    List<String> orders = splitTransfer(150, 100, 50);
    String id =
        ((RefundResult.Accepted) shop.refund(orders.get(0), 20, null, null)).parts().get(0).id();
    shop.services.refundOutcomes.leaveToOperator(id);
    if (isReportFirst) {
      report(Change.REFUNDED, "re", orders.get(1), 20);
    }

    shop.services.ungated.resolveRefund(id, true, null, DECISION);
    report(Change.REFUNDED, "re", orders.get(1), 20);

    assertThat(orders)
        .map(this::books)
        .containsExactly("PAID paid 100 refunded 20", "PAID paid 50 refunded 20");
  }

  @Test
  void aSplitLeavesARefundWithTheMoneyThatBoreIt() {
    String cancelled = invoice(200, true);
    shop.services.ungated.split(
        transfer("tx", "INV", 150),
        List.of(new PaymentShare(cancelled, 100, AmountRule.MUST_FIT)),
        DECISION);
    shop.cancel(cancelled);
    report(Change.REFUNDED, "re", cancelled, 40);
    String order = invoice(100);

    shop.services.ungated.split(
        paymentId("tx#share-2"),
        List.of(new PaymentShare(order, 100, AmountRule.PART_PAYMENT)),
        DECISION);

    assertThat(books(order)).isEqualTo("OPEN paid 100 due 40 refunded 40");
    assertThat(receipt().unallocatedMinor()).isEqualTo(50);
  }

  @Test
  void refundsWhoseSumOverflowsMakeNothingRefundable() {
    String order = invoice(100);
    transfer("tx", order, 100);
    report(Change.REFUNDED, "first", null, Long.MAX_VALUE);

    assertThatThrownBy(() -> report(Change.REFUNDED, "second", null, Long.MAX_VALUE))
        .isInstanceOf(ArithmeticException.class);
    assertThat(tryRefund(order, 1)).isFalse();
  }
}
