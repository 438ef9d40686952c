package org.justonce.accounting.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.business.BusinessTime;
import org.justonce.business.TenantScope;
import org.justonce.correction.Correction;
import org.justonce.correction.PaymentShare;
import org.justonce.order.TestedOrders;
import org.justonce.payment.AmountRule;
import org.justonce.payment.receipt.Reversal;
import org.justonce.refund.RefundRecord;

/** Tests the value dates of entries, and the figures that a statement shows apart. */
class ValueDatesTest extends JournalFixture {

  private Instant noonOf(int day) {
    return firstDay.plusDays(day).atTime(LocalTime.NOON).atZone(BusinessTime.zone()).toInstant();
  }

  private void reportPayment(String reference, String order, long amount, int day) {
    webhook(
        BANK,
        "settled",
        noonOf(day),
        "'providerRef':'%s','orderId':'%s','amountMinor':%d".formatted(reference, order, amount));
  }

  private void reportRefund(String type, String paymentRef, long amount, int day) {
    webhook(
        BANK,
        type,
        noonOf(day),
        "'providerRef':'%s','refundRef':'re','amountMinor':%d".formatted(paymentRef, amount));
  }

  private Statement statement(int day) {
    shop.services.journalJobs.post();
    return shop.services.journal.statements(days(day, day, TenantScope.ALL)).get(0);
  }

  /** The net change by value date of each day up to this one, which the trend must show too. */
  private List<Integer> byValueDate(int lastDay) {
    shop.services.journalJobs.post();
    List<Statement> trend = shop.services.journal.byValueDate(days(0, 29, TenantScope.ALL));
    List<Integer> sums = new ArrayList<>();
    for (int day = 0; day <= lastDay; day++) {
      LocalDate date = firstDay.plusDays(day);
      sums.add(
          shop.services.journal.statements(days(day, day, TenantScope.ALL)).stream()
              .mapToInt(each -> each.total(StatementFigure.NET_BY_VALUE_DATE).intValue())
              .sum());
      assertThat(
              trend.stream()
                  .mapToInt(each -> each.sumOfDay(StatementFigure.NET, date).intValue())
                  .sum())
          .as("the trend on day %d", day)
          .isEqualTo(sums.get(day));
    }
    return sums;
  }

  @Test
  void aBankThatReportsTheNextMorningGetsItsDaysRightAndNoClosedDayChanges() {
    reportPayment("before", invoice(7), 7, -1);
    List<JournalEntry> closed = entries(0);
    nextDay();
    reportPayment("tx", invoice(100), 100, 0);
    reportRefund("refunded", "tx", 30, 0);
    nextDay();
    reportRefund("refund-failed", "tx", 30, 1);

    assertThat(byValueDate(2)).containsExactly(70, 30, 0);
    assertThat(entries(0)).isEqualTo(closed);
    Statement first = statement(0);
    assertThat(first.figures())
        .map(figure -> figure.title() + " " + first.total(figure))
        .containsSequence(
            "Net change 7",
            "Plus booked later for these days 70",
            "Less booked for earlier days 7",
            "Net change by value date 70");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aTimestampOfTodayOrLaterGivesNoValueDate(int day) {
    reportPayment("tx", invoice(100), 100, day);

    assertThat(entries(0)).singleElement().extracting(JournalEntry::valueDate).isNull();
  }

  /** On day 1, records a transfer of 300, and splits it into 200 and 100. */
  private void recordAndSplitOnTheNextDay() {
    nextDay();
    recordPayment("tx", 300, null, null);
    shop.services.ungated.split(
        paymentId("tx"),
        List.of(
            new PaymentShare(invoice(200), 200, AmountRule.MUST_FIT),
            new PaymentShare(invoice(100), 100, AmountRule.MUST_FIT)),
        DECISION);
  }

  private void dismissShare(String reference) {
    correct(new Correction.Move(paymentId(reference), null, AmountRule.MUST_FIT));
    shop.services.ungated.dismiss(paymentId(reference), DECISION);
  }

  @Test
  void aShareThatIsMergedWithItsReportGetsTheDayOfTheReport() {
    recordAndSplitOnTheNextDay();
    webhook(BANK, "settled", noonOf(0), "'providerRef':'tx','amountMinor':250");
    String report =
        shop.services.queryStrings("SELECT id FROM payment WHERE status = 'UNAPPLIED'").getFirst();

    correct(new Correction.Merge(paymentId("tx#share-2"), report));
    dismissShare("tx#share-3");

    assertThat(byValueDate(1)).containsExactly(250, 0);
  }

  @Test
  void aTransferThatIsRecordedAgainAfterItsSplitMovesToItsDayOnce() {
    recordAndSplitOnTheNextDay();
    dismissShare("tx#share-2");
    dismissShare("tx#share-3");
    recordPayment("tx", 300, null, null);

    webhook(BANK, "settled", noonOf(0), "'providerRef':'tx','amountMinor':300");

    assertThat(byValueDate(1)).containsExactly(300, 0);
  }

  @Test
  void stripesEventsHaveTheirOwnTime() {
    String body =
        "{'id':'evt_1','type':'payment_intent.succeeded','created':%d,'data':{'object':{'id':'pi_1','amount_received':100,'currency':'eur','metadata':{'orderId':'%s'}}}}";
    shop.reset(List.of("stripe"));
    beginAtNoon();
    shop.deliver(
        "stripe", TestedOrders.json(body.formatted(noonOf(-2).getEpochSecond(), invoice(100))));

    assertThat(entries(0)).map(JournalEntry::valueDate).containsExactly(firstDay.minusDays(2));
  }

  @Test
  void aMergeAndATakenBackRecordCancelOutOnTheDayOfTheWrongRecord() {
    String order = invoice(100);
    recordByShop("typo", order, 100);
    recordRefund(paymentId("typo"), "house", "never", 30L, null);
    nextDay();
    reportPayment("tx", order, 100, 0);
    nextDay();

    correct(new Correction.Merge(paymentId("tx"), paymentId("typo")));
    takeBack(refundIds().get(0));

    assertThat(byValueDate(2)).containsExactly(100, 0, 0);
    assertThat(entries(2))
        .as("the order keeps the money on that day too")
        .map(JournalEntry::valueDate)
        .filteredOn(Objects::nonNull)
        .hasSize(4)
        .containsOnly(firstDay);
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 98})
  void theDayOfTheProvidersConfirmationCounts(int reportedMinor) {
    nextDay();
    String order = invoice(100);
    recordByShop("tx", order, 100);
    recordRefund(paymentId("tx"), BANK, "re", 30L, null);
    nextDay();

    for (int delivery = 0; delivery < 2; delivery++) {
      reportPayment("tx", order, reportedMinor, 0);
      reportRefund("refunded", "tx", 30, 2);
    }

    assertThat(byValueDate(2)).containsExactly(reportedMinor, 0, -30);
  }

  @Test
  void aCorrectedRecordKeepsItsDayUnlessItGetsAnother() {
    transfer("tx", invoice(100), 100);
    nextDay();
    nextDay();
    recordRefund(paymentId("tx"), "house", "typo", 30L, firstDay);
    String refund = refundIds().get(0);

    recordResult(
        refund, new RefundRecord(RefundRecord.Outcome.DONE, "house", "T-1", null, null, false));
    assertThat(byValueDate(2)).containsExactly(70, 0, 0);

    RefundRecord nextDay =
        new RefundRecord(
            RefundRecord.Outcome.DONE, "house", null, null, firstDay.plusDays(1), false);
    assertThat(List.of(recordResult(refund, nextDay), recordResult(refund, nextDay)))
        .containsExactly("done", "repeated");
    assertThat(byValueDate(2)).containsExactly(100, -30, 0);
    assertThat(receipt().reversals())
        .filteredOn(Reversal::takesMoney)
        .map(Reversal::reference)
        .containsExactly("T-1");
  }

  @Test
  void aReportThatReplacesAMarkHasItsOwnDay() {
    shop.services.ungated.markRefunded(transfer("tx", "INV", 100), DECISION);
    nextDay();
    nextDay();

    reportRefund("refunded", "tx", 100, 1);

    assertThat(byValueDate(2)).containsExactly(100, -100, 0);
  }

  @Test
  void aRefundOfAnUnknownPaymentHidesNoUnallocatedMoney() {
    transfer("tx", "INV", 40);
    reportRefund("refunded", "from-before", 40, 0);
    nextDay();

    assertThat(
            Stream.of(
                StatementFigure.NET,
                StatementFigure.UNKNOWN_PAYMENTS,
                StatementFigure.UNALLOCATED_AT_END))
        .map(figure -> statement(0).total(figure).intValue())
        .containsExactly(0, -40, 40);
    assertThat(statement(1).total(StatementFigure.UNALLOCATED_AT_START)).isEqualTo(40);
    assertThat(entries(0))
        .map(JournalEntry::category)
        .containsExactly(EntryCategory.ORDINARY, EntryCategory.UNKNOWN_PAYMENT);
  }

  @Test
  void theUncapturedRestOfAHoldIsNoBadDebt() {
    String order = shop.placeManualCaptureOrder();
    String reference = bank.pay(shop.openPaymentPage(order, BANK).orElseThrow());
    shop.deliverWebhooks();
    shop.capture(order, 1000L);
    sendRefunds();
    webhook(
        BANK,
        "dispute-lost",
        null,
        "'providerRef':'%s','disputeRef':'dp','amountMinor':70".formatted(reference));
    correct(new Correction.WriteOff(order, false));

    assertThat(statement(0).total(StatementFigure.NOT_CAPTURED)).isEqualTo(300);
    assertThat(statement(0).total(StatementFigure.WRITTEN_OFF)).isEqualTo(70);
  }
}
