package org.justonce.order.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.accounting.report.MoneyFinding;
import org.justonce.business.BusinessTime;
import org.justonce.correction.Correction;
import org.justonce.correction.PaymentShare;
import org.justonce.payment.AmountRule;

/**
 * Tests the findings of the money check. SQL writes the states that only release 1.1.0 produces.
 */
class MoneyFindingsTest extends ReceiptFixture {

  private List<String> findings() {
    List<MoneyFinding> found = asOperator(() -> report.findings(null));
    assertThat(asOperator(() -> report.findings(BusinessTime.today()))).isEqualTo(found);
    assertThat(asOperator(() -> report.findings(BusinessTime.today().minusDays(1)))).isEmpty();
    return found.stream().map(finding -> finding.type() + " " + finding.amountMinor()).toList();
  }

  private void execute(String sql, Object... values) {
    asOperator(() -> database.execute(sql, values));
  }

  @Test
  void unclearRefundsAreFoundAndSoIsTheirExcessOverTheReceipt() {
    splitTransferOf(150);
    deliver("refunded", "unknown", 90);
    assertThat(findings()).containsExactly("UNASSIGNED_REVERSAL 90");
    assertSumsAgree();

    deliver("refunded", acmeOrder, 70);
    assertThat(findings()).contains("RECEIPT_OVER_REVERSED 10");
  }

  @Test
  void aChargebackAfterARefundExceedsOnePartAndLeavesBothOrdersOwed() {
    splitTransferOf(150);
    deliver("refunded", acmeOrder, 30);
    assertThat(findings()).isEmpty();

    deliver("dispute-lost", "unknown", 150);
    assertThat(findings())
        .containsExactlyInAnyOrder("PAYMENT_OVER_REVERSED 30", "ORDER_OWED 100", "ORDER_OWED 50");
  }

  @Test
  void aMissingShareIsFound() {
    splitTransferOf(170);
    execute("DELETE FROM payment WHERE status = 'UNAPPLIED'");

    assertThat(findings()).containsExactly("SHARES_DO_NOT_ADD_UP 20");
  }

  @Test
  void aRemainderThatIsSplitAgainIsNoFinding() {
    deliver("settled", "unknown", 170);
    Map.of(acmeOrder, 100L, globexOrder, 50L)
        .forEach(
            (order, minor) ->
                services.ungated.split(
                    paymentWith("status", "UNAPPLIED"),
                    List.of(new PaymentShare(order, minor, AmountRule.MUST_FIT)),
                    DECISION));

    assertThat(services.queryStrings("SELECT id FROM payment WHERE split_id = id")).hasSize(2);
    assertThat(findings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"tx,CLAIM_CONTRADICTED 100", "statement,POSSIBLY_SAME_MONEY 100"})
  void aReportBesideAClaimIsFoundUntilTheyAreMerged(String claimedRef, String finding) {
    claim("plain", claimedRef);
    deliver("settled", claimedRef.equals("tx") ? globexOrder : acmeOrder, 100);
    String reported = paymentWith("status", "UNAPPLIED");
    execute("UPDATE payment SET claim = NULL");

    assertThat(findings()).containsExactly(finding);
    assertThat(asOperator(() -> report.findings(null)))
        .allMatch(found -> reported.equals(found.paymentId()) && acmeOrder.equals(found.orderId()));

    services.ungated.correct(
        new Correction.Merge(reported, paymentWith("order_id", acmeOrder)), DECISION);
    assertThat(findings()).isEmpty();
  }

  @Test
  void aRecordUnderAMistypedProviderIsFoundUntilItIsMerged() {
    claim("plian", "tx");
    deliver("settled", "unknown", 100);
    assertThat(findings()).containsExactly("POSSIBLY_SAME_MONEY 100");

    services.ungated.correct(
        new Correction.Merge(paymentWith("provider", "plain"), paymentWith("provider", "plian")),
        DECISION);
    assertThat(findings()).isEmpty();
  }

  @Test
  void aConfirmedRecordWhoseShareWasDismissedIsFound() {
    splitTransferOf(170);
    execute("UPDATE payment SET claim = 'CONFIRMED'");
    assertThat(findings()).isEmpty();

    services.ungated.markRefunded(paymentWith("status", "UNAPPLIED"), DECISION);
    execute("UPDATE payment SET status = 'DISMISSED' WHERE status = 'REFUNDED'");
    assertThat(findings()).containsExactly("SHARES_DO_NOT_ADD_UP 20");
  }

  @Test
  void aPaymentWhoseHoldWasReleasedIsFound() {
    claim("plain", "tx");
    execute(
        """
        INSERT INTO payment_authorization (id, order_id, provider, provider_ref, payment_ref, status, amount_minor, currency,
          failed_captures, key_number, announced, recorded_at, ended_at)
        SELECT id, order_id, provider, 'tx', 'tx', 'RELEASED', 100, 'EUR', 0, 0, 0, recorded_at, recorded_at FROM payment""");

    assertThat(findings()).containsExactly("PAYMENT_NOT_CAPTURED 100");
  }

  @Test
  void anOrderThatTwoPaymentsOverpayIsFound() {
    claim("plain", "statement");
    deliver("settled", acmeOrder, 98);
    execute("UPDATE payment SET status = 'APPLIED', reason = NULL, order_id = ?", acmeOrder);
    execute("UPDATE customer_order SET paid_minor = 198 WHERE id = ?", acmeOrder);

    assertThat(findings()).containsExactly("ORDER_OVERPAID 98");
  }

  @Test
  void aRefundThatAnOlderReleaseBookedOnAnOrderIsFoundWhileTheRemainderWaits() {
    splitTransferOf(170);
    deliver("refunded", acmeOrder, 15);
    assertThat(findings()).isEmpty();

    execute(
        "UPDATE money_back SET order_id = ?, payment_id = ?, named_order_id = NULL",
        acmeOrder,
        paymentWith("order_id", acmeOrder));

    assertThat(findings()).containsExactly("REMAINDER_POSSIBLY_REFUNDED 15");
  }

  @Test
  void aRefundThatWasTakenForTheReleaseOfAHoldIsFoundUntilItIsBooked() {
    deliver("settled", acmeOrder, 100);
    execute(
        """
        INSERT INTO payment_authorization (id, order_id, provider, provider_ref, payment_ref, status, amount_minor, currency,
          failed_captures, key_number, announced, recorded_at, ended_at, capture_minor, release_ref)
        SELECT id, order_id, provider, 'tx', 'tx', 'CAPTURED', 130, 'EUR', 0, 0, 0, recorded_at, recorded_at, 100, 're' FROM payment""");
    assertThat(findings()).containsExactly("REFUND_TAKEN_AS_RELEASE 30");
    execute("UPDATE payment_authorization SET release_confirmed_at = ended_at");
    assertThat(findings()).isEmpty();
    execute("UPDATE payment_authorization SET release_confirmed_at = NULL");

    deliver("refunded", acmeOrder, 30);
    execute("UPDATE payment_authorization SET release_ref = (SELECT back_ref FROM money_back)");

    assertThat(findings()).isEmpty();
  }
}
