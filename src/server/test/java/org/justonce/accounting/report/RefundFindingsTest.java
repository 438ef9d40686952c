package org.justonce.accounting.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.justonce.correction.Correction;
import org.justonce.fixture.Transactions;
import org.justonce.order.MoneyFixture;
import org.justonce.payment.AmountRule;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.refund.RefundRecord;

/** Tests the money check's findings about orders whose payments were refunded. */
class RefundFindingsTest extends MoneyFixture {

  private List<String> findings() {
    Transactions transactions = shop.services.transactions;
    return transactions
        .commit(() -> new ReconciliationReport(transactions.entityManager).findings(null))
        .stream()
        .map(finding -> finding.type() + " " + finding.amountMinor())
        .toList();
  }

  @Test
  void anOrderThatAnOlderReleasePaidWithRefundedMoneyIsFoundUntilThatMoneyLeavesIt() {
    String order = invoice(50, true);
    transfer("tx", order, 30);
    report(Change.REFUNDED, "re", null, 30);
    transfer("card", order, 20);
    assertThat(findings()).isEmpty();

    shop.clock.database.execute(
        "UPDATE customer_order SET status = 'PAID', paid_minor = NULL, lost_minor = 0, due_again_until = NULL");
    assertThat(findings()).containsExactly("ORDER_PAID_WITH_REFUNDED_MONEY 30");

    correct(new Correction.Move(paymentId("tx"), null, AmountRule.MUST_FIT));
    assertThat(findings()).containsExactly("ORDER_OWED 30");
  }

  @Test
  void aRecordBesideAProvidersRefundIsFoundUntilTheyAreMerged() {
    recordRefund(transfer("tx", invoice(100), 100), BANK, "typo", 30L, null);
    assertThat(findings()).isEmpty();

    report(Change.REFUNDED, "re", null, 35);
    assertThat(findings()).containsExactly("POSSIBLY_SAME_REFUND 30");

    recordResult(refundIds().get(0), new RefundRecord(RefundRecord.Outcome.DONE, "re"));
    assertThat(findings()).isEmpty();
  }

  @Test
  void aSecondPaymentIsFoundOnceTheOrdersOwnIsRefunded() {
    String order = invoice(50);
    transfer("tx", order, 50);
    transfer("again", order, 50);
    assertThat(findings()).isEmpty();

    report(Change.REFUNDED, "re", null, 50);

    assertThat(findings()).containsExactly("OTHER_PAYMENT_REFUNDED 50");
  }
}
