package org.justonce.refund;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.justonce.correction.Correction;
import org.justonce.correction.PaymentShare;
import org.justonce.order.MoneyFixture;
import org.justonce.order.UngatedCommands;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;

/** Tests that a second provider's copy of a Stripe payment is not refunded while it pays orders. */
class PaymentCopiesTest extends MoneyFixture {

  private static final String STRIPE_ID = "pi_1";

  private String recordCopy() {
    PaymentFact copy = new PaymentFact("second", STRIPE_ID, null, 50, "EUR");
    shop.services.transactions.commit(
        () ->
            shop.services
                .recordedPayments
                .plan(copy, null, Arrival.byOperator(DECISION))
                .execute());
    return shop.services.queryStrings("SELECT id FROM payment WHERE provider = 'second'").get(0);
  }

  private String refund(String payment) {
    return outcomeOf(
        () -> shop.services.unappliedRefunds.plan(payment, DECISION, UngatedCommands.newKey()));
  }

  @Test
  void theCopyOfASplitPaymentIsNotRefunded() {
    String payment = transfer(STRIPE_ID, "INV", 50);
    String copy = recordCopy();
    List<PaymentShare> shares =
        List.of(
            new PaymentShare(invoice(20), 20, AmountRule.MUST_FIT),
            new PaymentShare(invoice(30), 30, AmountRule.MUST_FIT));
    shop.services.ungated.split(payment, shares, DECISION);

    assertThat(refund(copy)).isEqualTo("payment-state-conflict");
  }

  @Test
  void theCopyOfAMergedPaymentIsNotRefunded() {
    recordByShop("by-shop", invoice(50), 50);
    String payment = transfer(STRIPE_ID, "INV", 50);
    String copy = recordCopy();
    assertThat(correct(new Correction.Merge(payment, paymentId("by-shop")))).isEqualTo("done");

    assertThat(refund(copy)).isEqualTo("payment-state-conflict");
  }

  @Test
  void aPaymentThatWasMergedWithItsCopyIsRefunded() {
    String payment = transfer(STRIPE_ID, "INV", 50);
    assertThat(correct(new Correction.Merge(recordCopy(), payment))).isEqualTo("done");

    String kept =
        shop.services.queryStrings("SELECT id FROM payment WHERE status = 'UNAPPLIED'").get(0);
    assertThat(refund(kept)).isEqualTo("done");
  }
}
