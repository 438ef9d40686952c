package org.justonce.correction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.order.MoneyFixture;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;

/** Tests that a provider's report is in the books, whatever was done with its record before. */
class ReportsOfRecordsTest extends MoneyFixture {

  /** Records "tx" with 300, and splits it into "tx#share-2" of 200 and "tx#share-3" of 100. */
  private void recordAndSplit() {
    recordPayment("tx", 300, null, null);
    shop.services.ungated.split(
        paymentId("tx"),
        List.of(
            new PaymentShare(invoice(200), 200, AmountRule.MUST_FIT),
            new PaymentShare(invoice(100), 100, AmountRule.MUST_FIT)),
        DECISION);
  }

  private boolean tryDismiss(String reference) {
    correct(new Correction.Move(paymentId(reference), null, AmountRule.MUST_FIT));
    return shop.services.ungated.dismiss(paymentId(reference), DECISION)
        instanceof ResolutionResult.Resolved;
  }

  private void reportTwice(String reference, long amount) {
    String fields = "'providerRef':'%s','amountMinor':%d".formatted(reference, amount);
    webhook(BANK, "settled", null, fields);
    webhook(BANK, "settled", null, fields);
  }

  private long sumOf(String sql) {
    return shop.services.queryStrings(sql).stream().mapToLong(Long::parseLong).sum();
  }

  private void assertBooked(long amount) {
    assertThat(sumOf("SELECT amount_minor FROM payment WHERE status <> 'DISMISSED'"))
        .isEqualTo(amount);
    assertThat(sumOf("SELECT amount_minor FROM journal_entry WHERE kind <> 'WRITE_OFF'"))
        .isEqualTo(amount);
  }

  @ParameterizedTest
  @CsvSource({"2, 300, 300", "1, 300, 200", "1, 250, 150", "0, 350, 50", "1, 100, 0"})
  void whatTheSharesLackOfTheReportIsUnapplied(int dismissedCount, long reported, long waiting) {
    recordAndSplit();
    List.of("tx#share-2", "tx#share-3").subList(0, dismissedCount).forEach(this::tryDismiss);

    reportTwice("tx", reported);

    assertBooked(reported);
    assertThat(receipt().unallocatedMinor()).isEqualTo(waiting);
    assertThat(receipt().parts()).noneMatch(part -> tryDismiss(part.bookedRef()));
  }

  @Test
  void aDiscardedMessageKeepsTheMoneyOfDismissedShares() {
    recordAndSplit();
    List.of("tx#share-2", "tx#share-3").forEach(this::tryDismiss);
    PaymentFact fact = new PaymentFact(BANK, "tx", null, 300, "EUR");

    shop.services.transactions.commit(
        () -> {
          shop.services.unappliedPayments.recordDiscarded(
              fact, new Arrival(Door.QUEUE, null, null));
          return null;
        });

    assertBooked(300);
  }

  @Test
  void aReportOfLessThanTheSharesWaitsAndOutlastsThem() {
    recordAndSplit();
    reportTwice("tx", 250);

    assertThat(List.of("tx#share-4", "tx#share-2", "tx#share-3"))
        .map(this::tryDismiss)
        .containsExactly(false, true, true);
    assertBooked(250);
  }

  @Test
  void aRecordAndItsReportCannotBothBeDismissed() {
    recordByShop("tx", invoice(100), 100);
    transfer("tx", invoice(100), 100);

    assertThat(List.of("tx#share-2", "tx")).map(this::tryDismiss).containsExactly(true, false);
    assertBooked(100);
  }

  @Test
  void aRecordWhoseRenamedCopyWasDismissedIsBookedByItsReport() {
    String order = invoice(200, true);
    webhook(
        "card",
        "settled",
        null,
        "'providerRef':'tx','amountMinor':100,'orderId':'%s'".formatted(order));
    recordPayment("tx", 100, null, null);
    tryApply(new PaymentFact(BANK, "tx", null, 100, "EUR").derivedId(), order, AmountRule.MUST_FIT);
    tryDismiss("bank:tx");

    reportTwice("tx", 100);

    assertBooked(200);
  }

  @Test
  void twoRecordsThatWereMergedByMistakeAreBookedByTheirTwoReports() {
    recordByShop("tx", invoice(100), 100);
    recordPayment("other", 100, null, null);
    correct(new Correction.Merge(paymentId("tx"), paymentId("other")));

    reportTwice("tx", 100);
    reportTwice("other", 100);

    assertBooked(200);
  }

  @Test
  void aTransferWhoseSharesWereDismissedCanBeRecordedAgain() {
    recordAndSplit();
    List.of("tx#share-2", "tx#share-3").forEach(this::tryDismiss);

    recordPayment("tx", 300, null, null);
    assertBooked(300);
    reportTwice("tx", 300);

    assertBooked(300);
    assertThat(waitingAmounts()).containsExactly("300");
  }
}
