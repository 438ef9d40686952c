package org.justonce.order.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.justonce.correction.Correction;
import org.justonce.order.query.PaymentList.Dismissal;
import org.justonce.payment.AmountRule;
import org.justonce.payment.receipt.PaymentView;

/** Tests finding out what became of a payment that does not pay its order. */
class StrayedPaymentsTest extends ReceiptFixture {

  private List<String> strayedFrom(String order) {
    return asOperator(() -> new PaymentList(database).strayedFrom(order, 9)).stream()
        .map(PaymentView::id)
        .toList();
  }

  private Dismissal dismissal() {
    String id = paymentWith("status", "DISMISSED");
    return asOperator(() -> new PaymentList(database).dismissalOf(id));
  }

  private void move(String payment, String order) {
    services.ungated.correct(
        new Correction.Move(
            payment, order, order == null ? AmountRule.MUST_FIT : AmountRule.ACCEPT_DIFFERENCE),
        DECISION);
  }

  @Test
  void anOrderFindsItsPaymentAlsoWhenOnlyItsHistoryRemembersIt() {
    deliver("settled", acmeOrder, 100);
    String payment = paymentWith("provider_ref", "tx");
    assertThat(strayedFrom(acmeOrder)).isEmpty();

    move(payment, globexOrder);
    assertThat(strayedFrom(acmeOrder)).containsExactly(payment);

    move(payment, null);
    assertThat(strayedFrom(acmeOrder)).containsExactly(payment);
  }

  @Test
  void aReportUnderAUsedReferenceDoesNotMakeTheFirstPaymentItsOrders() {
    deliver("settled", acmeOrder, 100);
    deliver("settled", globexOrder, 50);

    assertThat(strayedFrom(globexOrder)).containsExactly(paymentWith("status", "UNAPPLIED"));
  }

  @Test
  void aSplitTransferIsSplit() {
    splitTransferOf(150);

    assertThat(dismissal()).isEqualTo(Dismissal.SPLIT);
  }

  @Test
  void aReportThatAnOperatorMergedIsMerged() {
    claim("bank", "statement");
    deliver("settled", "unknown", 100);
    services.ungated.correct(
        new Correction.Merge(paymentWith("provider", "bank"), paymentWith("provider", "plain")),
        DECISION);

    assertThat(dismissal()).isEqualTo(Dismissal.MERGED);
  }

  @Test
  void aReportThatWasMergedWithAClaimOfItsReferenceIsMerged() {
    claim("plain", "tx");
    deliver("settled", globexOrder, 100);
    services.ungated.correct(
        new Correction.Merge(paymentWith("status", "UNAPPLIED"), paymentWith("status", "APPLIED")),
        DECISION);

    assertThat(dismissal()).isEqualTo(Dismissal.MERGED);
  }

  @Test
  void aDismissedReportIsDismissed() {
    deliver("settled", acmeOrder, 100);
    deliver("settled", globexOrder, 50);
    services.ungated.dismiss(paymentWith("status", "UNAPPLIED"), DECISION);

    assertThat(dismissal()).isEqualTo(Dismissal.DISMISSED);
  }
}
