package org.justonce.correction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.business.TenantScope;
import org.justonce.order.MoneyFixture;
import org.justonce.payment.Arrival;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.refund.booking.PaymentReversalResult;

/**
 * Tests a payment of 100 that the bank reports first, and that a second provider's feed repeats.
 */
class TwoProvidersTest extends MoneyFixture {

  private static final String FEED = "feed";

  private String order;

  @BeforeEach
  void reportTwice() {
    order = invoice(100);
    transfer("tx", order, 100);
    reportPaymentByFeed();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theProviderOfTheAppliedPaymentMakesTheRefunds(boolean startsAtDuplicate) {
    correct(
        new Correction.Merge(
            paymentId(startsAtDuplicate ? "line" : "tx"),
            paymentId(startsAtDuplicate ? "tx" : "line")));
    reportPaymentByFeed();

    tryRefund(order, 30);
    sendRefunds();

    assertThat(bank.refunds.values())
        .extracting(GenericAccount.Refund::paymentRef)
        .containsExactly("tx");
    assertThat(books(order)).isEqualTo("PAID paid 100 refunded 30");
    assertThat(waitingAmounts()).isEmpty();
    assertThat(merge()).isEqualTo("repeated");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "merge bank feed", "merge feed bank", "bank merge feed",
        "feed merge bank", "bank feed merge feed", "feed bank merge feed"
      })
  void aReversalThatBothReportCountsOnce(String steps) {
    for (String step : steps.split(" ", -1)) {
      switch (step) {
        case BANK -> {
          report(Change.REFUNDED, "re", order, 30);
          report(Change.DISPUTE_LOST, "dp", order, 40);
        }
        case FEED -> {
          reportByFeed(Change.REFUNDED, "re", 30);
          reportByFeed(Change.DISPUTE_LOST, "dp", 40);
        }
        default -> assertThat(merge()).isEqualTo("done");
      }
    }

    assertThat(books(order)).isEqualTo("PAID paid 100 refunded 30 disputed 40 owed 40");
    assertThat(shop.services.eventTypes(order))
        .containsExactly("order.placed", "order.paid", "order.refunded", "order.dispute-lost");
  }

  @Test
  void eitherProviderCanReportThatOurRefundHasFailed() {
    merge();
    tryRefund(order, 30);
    sendRefunds();

    reportByFeed(Change.REFUND_FAILED, List.copyOf(bank.refunds.keySet()).get(0), 30);

    assertThat(books(order)).isEqualTo("PAID paid 100");
    assertThat(shop.services.queryStrings("SELECT status FROM refund")).containsExactly("FAILED");
  }

  @ParameterizedTest
  @CsvSource({"30, UNMATCHED, 30", "20, RECORDED, 50"})
  void anEqualRefundUnderAnotherIdIsLeftToAnOperator(
      long amountMinor, PaymentReversalResult result, long refundedMinor) {
    merge();
    report(Change.REFUNDED, "re", order, 30);

    assertThat(reportByFeed(Change.REFUNDED, "other", amountMinor)).isEqualTo(result);
    assertThat(books(order)).isEqualTo("PAID paid 100 refunded " + refundedMinor);
  }

  @Test
  void aReportThatOvertakesTheOtherProvidersResponseIsNotBookedBesideIt() {
    merge();
    tryRefund(order, 30);
    reportByFeed(Change.REFUNDED, "other", 30);
    sendRefunds();

    assertThat(books(order)).isEqualTo("PAID paid 100 refunded 30");
    assertThat(bank.refunds).hasSize(1);
    assertThat(shop.services.queryStrings("SELECT status FROM refund")).containsExactly("DONE");
  }

  @Test
  void equalRefundsUnderTwoIdsPreventAMergeUntilOneIsTakenBack() {
    report(Change.REFUNDED, "re", order, 30);
    reportByFeed(Change.REFUNDED, "other", 30);
    assertThat(merge()).isEqualTo("payment-state-conflict");

    reportByFeed(Change.REFUND_FAILED, "other", 30);

    assertThat(merge()).isEqualTo("done");
    assertThat(books(order)).isEqualTo("PAID paid 100 refunded 30");

    report(Change.REFUNDED, "next", order, 30);
    assertThat(books(order)).isEqualTo("PAID paid 100 refunded 60");
  }

  @ParameterizedTest
  @CsvSource({"re, true", "other, true", "re, false", "other, false"})
  void aRefundThatWasPendingCountsOnceIfTheFeedReportsItsResultFirst(
      String feedRef, boolean isPendingFirst) {
    merge();
    if (isPendingFirst) {
      report(Change.REFUND_PENDING, "re", order, 30);
    }
    reportByFeed(Change.REFUNDED, feedRef, 30);
    report(Change.REFUND_PENDING, "re", order, 30);
    report(Change.REFUNDED, "re", order, 30);

    assertThat(books(order)).isEqualTo("PAID paid 100 refunded 30");
    assertThat(tryRefund(order, 70)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRefundThatIsPendingAtTheSecondProviderLimitsRefundsUntilEitherEndsIt(boolean hasPaymentId) {
    merge();
    reportByFeed(Change.REFUND_PENDING, "re", 30);
    if (!hasPaymentId) {
      // Release 1.2.0 stores only the reference.
      shop.clock.database.execute("UPDATE pending_refund SET payment_id = NULL");
    }
    assertThat(tryRefund(order, 71)).isFalse();

    report(Change.REFUNDED, "re", order, 30);
    assertThat(books(order)).isEqualTo("PAID paid 100 refunded 30");
    assertThat(tryRefund(order, 70)).isTrue();
  }

  @Test
  void aCopyThatWasOncePendingDoesNotLimitAClaimAfterAMerge() {
    String claimed = invoice(100);
    PaymentFact claim = new PaymentFact(FEED, "claim", claimed, 100, "EUR");
    shop.services.orders.markPaid(TenantScope.ALL, claim, Arrival.byApi());
    record(Change.REFUNDED, new PaymentFact(FEED, "claim", claimed, 30, "EUR"), "re");
    String payment = transfer("card", "INV", 100);
    PaymentFact refund = new PaymentFact(BANK, "card", null, 30, "EUR");
    record(Change.REFUND_PENDING, refund, "re");
    record(Change.REFUNDED, refund, "re");

    assertThat(correct(new Correction.Merge(payment, paymentId("claim")))).isEqualTo("done");
    assertThat(tryRefund(claimed, 70)).isTrue();
  }

  @Test
  void aCopyWithAnotherAmountPreventsAMergeUntilItIsTakenBack() {
    report(Change.REFUNDED, "re", order, 30);
    reportByFeed(Change.REFUNDED, "re", 29);
    assertThat(merge()).isEqualTo("payment-state-conflict");

    reportByFeed(Change.REFUND_FAILED, "re", 29);

    assertThat(merge()).isEqualTo("done");
    assertThat(books(order)).isEqualTo("PAID paid 100 refunded 30");
  }

  private String merge() {
    return correct(new Correction.Merge(paymentId("line"), paymentId("tx")));
  }

  private void reportPaymentByFeed() {
    shop.services.orders.markPaid(
        TenantScope.ALL,
        new PaymentFact(FEED, "line", order, 100, "EUR"),
        new Arrival(Door.QUEUE, null, null));
  }

  private PaymentReversalResult reportByFeed(Change change, String reference, long amountMinor) {
    return record(change, new PaymentFact(FEED, "line", order, amountMinor, "EUR"), reference);
  }

  private PaymentReversalResult record(Change change, PaymentFact money, String reference) {
    PaymentReversalFact fact = new PaymentReversalFact(change, money, reference, null);
    return shop.services.transactions.commit(
        () -> shop.services.reversals.record(fact, Arrival.byNobody()));
  }
}
