package org.justonce.accounting.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.payment.reversal.PaymentReversalFact.Change.DISPUTED;
import static org.justonce.payment.reversal.PaymentReversalFact.Change.DISPUTE_LOST;
import static org.justonce.payment.reversal.PaymentReversalFact.Change.DISPUTE_WON;
import static org.justonce.payment.reversal.PaymentReversalFact.Change.REFUNDED;
import static org.justonce.payment.reversal.PaymentReversalFact.Change.REFUND_FAILED;

import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.accounting.report.DailyTotals;
import org.justonce.accounting.report.ReconciliationReport;
import org.justonce.accounting.report.ReportColumn;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.business.TenantScope;
import org.justonce.correction.Correction;
import org.justonce.correction.PaymentShare;
import org.justonce.order.TestedOrders;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.ResolutionAction;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.refund.booking.PaymentReversalResult;
import org.justonce.sql.StoredInstant;

/** Which entries each change of money writes, and that it leaves earlier days alone. */
class JournalEntriesTest extends JournalFixture {

  @Test
  void aPlainPaymentIsOneEntryThatNamesItsOrder() {
    String order = invoiceOf(TestedOrders.TENANT, "INV-1", 100);
    String payment = transfer("tx", order, 100);
    transfer("tx", order, 100);

    assertThat(entries(0))
        .singleElement()
        .satisfies(
            entry -> {
              assertThat(entry.position())
                  .extracting(
                      Position::provider,
                      Position::providerRef,
                      Position::paymentId,
                      Position::tenant,
                      Position::orderId,
                      Position::orderReference)
                  .containsExactly(BANK, "tx", payment, "acme", order, "INV-1");
              assertThat(entry.amountMinor()).isEqualTo(100);
              assertThat(entry.channel()).isEqualTo("CALLBACK");
            });
  }

  @Test
  void aWonDisputeAndAFailedRefundAreReversedOnTheirOwnDay() {
    transfer("tx", invoice(100), 100);
    report(REFUNDED, "re-1", null, 20);
    report(DISPUTED, "dp-1", null, 80);
    List<JournalEntry> exported = entries(0);
    nextDay();
    report(DISPUTE_WON, "dp-1", null, 80);
    report(REFUND_FAILED, "re-1", null, 20);

    assertThat(entries(0)).hasSize(3).isEqualTo(exported);
    assertThat(journal(1))
        .containsExactly("REVERSAL 80 tx dp-1 order", "REVERSAL 20 tx re-1 order");
  }

  @Test
  void aFailedRefundThatIsReportedAsMadeLaterIsLeftToAnOperator() {
    transfer("tx", invoice(100), 100);
    Instant failedAt = StoredInstant.now();
    reportRefund(REFUND_FAILED, failedAt);

    assertThat(reportRefund(REFUNDED, failedAt.minusSeconds(1)))
        .isEqualTo(PaymentReversalResult.RECORDED);
    assertThat(reportRefund(REFUNDED, failedAt.plusSeconds(1)))
        .isEqualTo(PaymentReversalResult.UNMATCHED);
    assertThat(journal(0)).containsExactly("PAYMENT 100 tx order");
  }

  private PaymentReversalResult reportRefund(PaymentReversalFact.Change change, Instant at) {
    PaymentReversalFact fact =
        new PaymentReversalFact(
            change,
            new PaymentFact(BANK, "tx", null, 40, "EUR"),
            "re-1",
            null,
            new PaymentReversalFact.Details(at, null, null));
    return shop.services.transactions.commit(
        () -> shop.services.reversals.record(fact, Arrival.byNobody()));
  }

  @Test
  void aLostDisputeTakesItsMoneyOnce() {
    transfer("tx", invoice(100), 100);
    report(DISPUTED, "dp-1", null, 100);
    report(DISPUTE_LOST, "dp-1", null, 100);

    assertThat(journal(0)).containsExactly("PAYMENT 100 tx order", "DISPUTE -100 tx dp-1 order");
  }

  @Test
  void aDismissedDuplicateIsReversedByItsOperator() {
    transfer("tx", invoice(100), 100);
    transfer("tx", invoice(70), 50);
    nextDay();
    close("tx#share-2", ResolutionAction.DISMISS);

    assertThat(journal(0)).containsExactly("PAYMENT 100 tx order", "PAYMENT 50 tx");
    assertThat(journal(1)).containsExactly("REVERSAL -50 tx");
    assertThat(entries(1).get(0).decidedBy()).isEqualTo("ann");
  }

  @Test
  void aSplitAllocatesTheTransferAndWritesOffTheAcceptedDifference() {
    String transfer = transfer("tx", "INV", 800);
    nextDay();
    shop.services.ungated.split(
        transfer,
        List.of(
            new PaymentShare(invoice(700), 700, AmountRule.MUST_FIT),
            new PaymentShare(invoice(900), 100, AmountRule.ACCEPT_DIFFERENCE)),
        DECISION);

    assertThat(journal(0)).containsExactly("PAYMENT 800 tx");
    assertThat(journal(1))
        .containsExactly(
            "ALLOCATION -800 tx",
            "ALLOCATION 700 tx order",
            "ALLOCATION 100 tx order",
            "WRITE_OFF 800 order");
    assertThat(entries(1).stream().mapToLong(JournalEntry::amountMinor).sum()).isZero();
  }

  @Test
  void aRefundThatWasMarkedByHandAndThenReportedIsRefundedOnce() {
    transfer("tx", "INV", 100);
    close("tx", ResolutionAction.REFUND);
    nextDay();
    report(REFUNDED, "re-1", null, 100);

    assertThat(journal(0)).containsExactly("PAYMENT 100 tx", "REFUND -100 tx");
    assertThat(journal(1)).containsExactly("ALLOCATION 100 tx", "ALLOCATION -100 tx re-1");
  }

  @Test
  void aRefundThatWasMarkedByHandAndThenFailsIsReversed() {
    transfer("tx", "INV", 100);
    close("tx", ResolutionAction.REFUND);
    nextDay();
    report(REFUNDED, "re-1", null, 100);
    nextDay();
    report(REFUND_FAILED, "re-1", null, 100);

    assertThat(journal(2)).containsExactly("REVERSAL 100 tx re-1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theDailyTotalsCountTheSameMarkedRefundAsTheJournal(boolean isJournaled) {
    transfer("tx", "INV", 100);
    report(DISPUTE_LOST, "dp-1", null, 30);
    close("tx", ResolutionAction.REFUND);
    assertThat(journal(0)).endsWith("REFUND -70 tx");
    if (!isJournaled) {
      shop.upgradeFromReleaseWithoutJournal();
    }

    ReconciliationReport report =
        new ReconciliationReport(shop.services.transactions.entityManager);
    DailyTotals totals =
        shop.services.transactions.commit(() -> report.sums(TenantScope.ALL, firstDay)).get(0);

    assertThat(totals.sum(ReportColumn.REFUNDS)).isEqualTo(70);
    assertThat(totals.net()).isZero();
  }

  @Test
  void aDisputeThatIsWonAfterTheRestWasMarkedAsRefundedAddsNoRefund() {
    transfer("tx", "INV", 100);
    report(DISPUTED, "dp-1", null, 30);
    nextDay();
    close("tx", ResolutionAction.REFUND);
    nextDay();
    report(DISPUTE_WON, "dp-1", null, 30);

    assertThat(journal(1)).containsExactly("REFUND -70 tx");
    assertThat(journal(2)).containsExactly("REVERSAL 30 tx dp-1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMarkedRefundCountsOnceWhetherItIsReportedBeforeOrAfterADisputeIsWon(boolean isWonFirst) {
    transfer("tx", "INV", 100);
    report(DISPUTED, "dp-1", null, 30);
    nextDay();
    close("tx", ResolutionAction.REFUND);
    nextDay();
    if (isWonFirst) {
      report(DISPUTE_WON, "dp-1", null, 30);
    }
    report(REFUNDED, "re-1", null, 40);
    report(REFUNDED, "re-2", null, 30);
    report(DISPUTE_WON, "dp-1", null, 30);

    String refunded = "SELECT SUM(amount_minor) FROM journal_entry WHERE subject = 'REFUND'";
    assertThat(shop.services.queryStrings(refunded)).containsExactly("-70");
  }

  @Test
  void aProvidersExcessOverAClaimIsReceivedByItsChannel() {
    String order = invoice(700);
    recordByShop("tx", order, 700);
    transfer("tx", order, 800);

    assertThat(entries(0))
        .map(entry -> describe(entry) + " " + entry.channel())
        .containsExactly("PAYMENT 700 tx order API", "PAYMENT 100 tx CALLBACK");
  }

  @Test
  void aReopenedPaymentReversesTheNoteOfItsRefund() {
    String payment = transfer("tx", "INV", 100);
    close("tx", ResolutionAction.REFUND);
    nextDay();
    correct(new Correction.Move(payment, null, AmountRule.MUST_FIT));

    assertThat(journal(1)).containsExactly("REVERSAL 100 tx");
  }

  @Test
  void aRefundThatOvertakesItsPaymentIsRefundedOnce() {
    String order = invoice(100);
    report(REFUNDED, "re-1", null, 20);
    nextDay();
    transfer("tx", order, 100);

    assertThat(journal(0)).containsExactly("REFUND -20 tx re-1");
    assertThat(journal(1))
        .containsExactlyInAnyOrder(
            "PAYMENT 100 tx order", "ALLOCATION 20 tx re-1", "ALLOCATION -20 tx re-1 order");
  }

  @Test
  void laterMoneyTakesBackAWriteOff() {
    String order = invoice(100, true);
    transfer("first", order, 60);
    correct(new Correction.WriteOff(order, false));
    nextDay();
    tryApply(transfer("rest", order, 40), order, AmountRule.MUST_FIT);

    assertThat(journal(0)).containsExactly("PAYMENT 60 first order", "WRITE_OFF 40 order");
    assertThat(journal(1)).contains("WRITE_OFF -40 order");
  }

  @Test
  void aPaymentThatIsEnteredByHandKeepsItsValueDate() {
    PaymentFact payment = new PaymentFact(BANK, "tx", invoice(300), 30, "EUR");
    MarkOrderPaid command =
        new MarkOrderPaid(payment, AmountRule.ACCEPT_DIFFERENCE, DECISION, firstDay.minusDays(9));
    shop.services.transactions.commit(
        () ->
            shop.services.orders.planPayment(payment, command.rule(), command.arrival()).execute());

    assertThat(journal(0)).containsExactly("PAYMENT 30 tx order", "WRITE_OFF 270 order");
    assertThat(entries(0))
        .allMatch(entry -> entry.valueDate().equals(firstDay.minusDays(9)))
        .allMatch(entry -> entry.decidedBy().equals("ann"));
  }

  @Test
  void aTenantSeesOnlyItsShareOfATransfer() {
    String own = invoiceOf("acme", "A-1", 100);
    shop.services.ungated.split(
        transfer("tx", "INV", 150),
        List.of(
            new PaymentShare(own, 100, AmountRule.MUST_FIT),
            new PaymentShare(invoiceOf("globex", "G-1", 50), 50, AmountRule.MUST_FIT)),
        DECISION);
    report(DISPUTED, "dp-1", null, 150);
    shop.services.journalJobs.post();

    JournalSelection ofAcme = JournalSelection.of(days(0, 0, TenantScope.of("acme")));
    assertThat(shop.services.journal.page(shop.services.journal.range(ofAcme), 100))
        .allMatch(entry -> own.equals(entry.position().orderId()))
        .map(JournalFixture::describe)
        .containsExactly("ALLOCATION 100 tx order", "DISPUTE -100 tx dp-1 order");
    Statement statement = statement(0, TenantScope.of("acme"));
    assertThat(statement.figures()).contains(StatementFigure.REALLOCATED);
    assertThat(statement.total(StatementFigure.REALLOCATED)).isEqualTo(100);
  }

  @Test
  void aStatementCarriesUnallocatedMoneyFromItsStartToItsEnd() {
    String early = transfer("early", "INV", 500);
    transfer("other", "INV", 7);
    nextDay();
    tryApply(early, invoice(530), AmountRule.ACCEPT_DIFFERENCE);
    transfer("tx", invoice(100), 100);
    transfer("late", "INV", 40);
    report(REFUNDED, "re-1", null, 20);
    report(DISPUTED, "dp-1", null, 60);
    report(DISPUTE_WON, "dp-1", null, 60);
    shop.services.journalJobs.post();

    Statement statement = statement(1, TenantScope.ALL);
    assertThat(statement.providers()).containsExactly(BANK);
    assertThat(statement.figures())
        .map(figure -> figure.title() + " " + statement.total(figure))
        .containsExactly(
            "Received 140",
            "Refunded -20",
            "Disputed -60",
            "Reversed 60",
            "Net change 120",
            "Unapplied at the start 507",
            "Net applied to orders 580",
            "Unapplied at the end 47",
            "Written off 30");
    assertThat(statement.sum(StatementFigure.NET, BANK)).isEqualTo(BigInteger.valueOf(120));
  }

  private Statement statement(int day, TenantScope tenant) {
    return shop.services.journal.statements(days(day, day, tenant)).get(0);
  }

  private String invoiceOf(String tenant, String reference, long total) {
    return shop.services.placeOrder(
        tenant,
        "{'currency':'EUR','reference':'%s','lines':[{'name':'Advice','quantity':1,'unitPriceMinor':%d}]}"
            .formatted(reference, total));
  }

  private void close(String reference, ResolutionAction action) {
    String payment = paymentId(reference);
    shop.services.transactions.commit(
        () -> shop.services.resolutions.planClosing(payment, action, DECISION).execute());
  }
}
