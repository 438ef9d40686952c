package org.justonce.correction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.justonce.order.MoneyFixture;
import org.justonce.payment.AmountRule;
import org.justonce.payment.PaymentConfirmation;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.provider.generic.GenericAccount;

/** Tests payments without an order, and the merge and dismissal of payments that were used. */
class RecordedPaymentsTest extends MoneyFixture {

  private String record(String reference, long amount, String tenant) {
    ResolutionResult result = recordPayment(reference, amount, tenant, null);
    return result instanceof ResolutionResult.Resolved resolved
        ? resolved.alreadyResolved() ? "repeated" : "done"
        : ((ResolutionResult.Refused) result).refusal().problem().code();
  }

  private List<String> split(String reference, long... totals) {
    List<PaymentShare> shares =
        LongStream.of(totals)
            .mapToObj(total -> new PaymentShare(invoice(total), total, AmountRule.MUST_FIT))
            .toList();
    shop.services.ungated.split(paymentId(reference), shares, DECISION);
    return shares.stream().map(PaymentShare::orderId).toList();
  }

  private List<String> balances() {
    return shop.services.queryStrings(
        "SELECT provider FROM journal_entry GROUP BY provider HAVING SUM(amount_minor) <> 0 ORDER BY provider");
  }

  @Test
  void aTransferIsRecordedOnceSplitAndConfirmed() {
    assertThat(
            List.of(
                record("tx", 150, "acme"),
                record("tx", 150, "acme"),
                record("tx", 151, "acme"),
                record("tx", 150, "globex")))
        .containsExactly("done", "repeated", "payment-reference-used", "payment-reference-used");
    List<String> orders = split("tx", 100, 50);

    transfer("tx", null, 150);

    assertThat(orders).map(this::books).containsExactly("PAID paid 100", "PAID paid 50");
    assertThat(waitingAmounts()).isEmpty();
    assertThat(receipt().parts())
        .map(ReceiptPart::confirmation)
        .containsOnly(PaymentConfirmation.CONFIRMED);
  }

  @Test
  void aDismissedRecordIsMadeAgainWithTheRightAmount() {
    record("tx", 1500, null);
    shop.services.ungated.dismiss(paymentId("tx"), DECISION);

    assertThat(record("tx", 150, null)).isEqualTo("done");
    assertThat(waitingAmounts()).containsExactly("150");
  }

  @Test
  void aSplitUnderAWrongReferenceIsMergedAndRefundedUnderTheRightOne() {
    record("typo", 150, null);
    List<String> orders = split("typo", 100, 50);
    Correction merge = new Correction.Merge(transfer("tx", null, 150), paymentId("typo"));

    assertThat(List.of(correct(merge), correct(merge))).containsExactly("done", "repeated");

    assertThat(waitingAmounts()).isEmpty();
    tryRefund(orders.get(1), 50);
    sendRefunds();
    assertThat(bank.refunds.values()).map(GenericAccount.Refund::paymentRef).containsExactly("tx");
    assertThat(orders)
        .map(this::books)
        .containsExactly("PAID paid 100", "PAID paid 50 refunded 50");
  }

  @Test
  void aSecondProvidersReportOfASplitTransferIsMergedIfItHasTheWholeAmount() {
    List<String> orders = splitTransfer(150, 100, 50);
    webhook("feed", "settled", null, "'providerRef':'line','amountMinor':150");
    webhook("other", "settled", null, "'providerRef':'less','amountMinor':140");

    assertThat(Stream.of("less", "tx#share-2", "line"))
        .map(reference -> correct(new Correction.Merge(paymentId("tx"), paymentId(reference))))
        .containsExactly("payment-state-conflict", "payment-state-conflict", "done");
    assertThat(waitingAmounts()).containsExactly("140");
    assertThat(balances()).containsExactly(BANK, "other");
    assertThat(orders).map(this::books).containsExactly("PAID paid 100", "PAID paid 50");
  }

  @Test
  void anUnconfirmedPaymentWithARefundIsNotDismissedButCorrected() {
    recordByShop("tx", invoice(100), 100);
    report(Change.REFUNDED, "re", null, 30);
    correct(new Correction.Move(paymentId("tx"), null, AmountRule.MUST_FIT));

    assertThat(shop.services.ungated.dismiss(paymentId("tx"), DECISION))
        .isInstanceOf(ResolutionResult.Refused.class);
    assertThat(record("tx", 90, "acme")).isEqualTo("done");
    assertThat(receipt().unallocatedMinor()).isEqualTo(60);
  }
}
