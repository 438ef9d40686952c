package org.justonce.refund;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.order.MoneyFixture;
import org.justonce.payment.AmountRule;
import org.justonce.payment.reversal.PaymentReversalFact.Change;

/**
 * Tests the debt of an order of 100 that several payments have paid, when the transfer "tx" is lost
 * in a dispute.
 */
class OverpaidOrdersTest extends MoneyFixture {

  @ParameterizedTest
  @CsvSource({"0, 40", "10, 50", "20, 60", "35, 60"})
  void aRefundOfTheExcessCannotMakeUpForAChargeback(long refundMinor, long owedMinor) {
    String order = invoice(100, true);
    transfer("first", order, 60);
    tryApply(transfer("tx", order, 60), order, AmountRule.ACCEPT_DIFFERENCE);
    if (refundMinor > 0) {
      tryRefund(order, refundMinor);
      sendRefunds();
    }

    report(Change.DISPUTE_LOST, "dp", order, 60);

    assertThat(books(order)).endsWith("disputed 60 owed " + owedMinor);
  }

  @Test
  void aPaymentThatReplacesALostOneIsNoExcess() {
    String order = invoice(100);
    transfer("tx", order, 100);
    report(Change.DISPUTE_LOST, "dp", order, 100);
    tryApply(transfer("again", order, 100), order, AmountRule.MUST_FIT);

    tryRefund(order, 100);
    sendRefunds();

    assertThat(books(order)).isEqualTo("PAID paid 200 refunded 100 disputed 100");
  }
}
