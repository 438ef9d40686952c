package org.justonce.accounting.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.justonce.payment.reversal.PaymentReversalFact.Change.DISPUTED;
import static org.justonce.payment.reversal.PaymentReversalFact.Change.DISPUTE_WON;
import static org.justonce.payment.reversal.PaymentReversalFact.Change.REFUNDED;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.justonce.accounting.report.ReportPeriod;
import org.justonce.business.BusinessTime;
import org.justonce.correction.Correction;
import org.justonce.payment.AmountRule;
import org.justonce.platform.ProblemException;

/** When entries appear, and on which day: after late commits, upgrades and restores. */
class JournalPostingTest extends JournalFixture {

  @Test
  void aDayIsFinalOnceItHasEndedAlsoWithoutEntries() {
    transfer("tx", invoice(100), 100);
    assertThat(range(0).isFinal()).isFalse();
    nextDay();
    nextDay();

    assertThat(range(1).isFinal()).isTrue();
    assertThat(range(2).isFinal()).isFalse();
    assertThat(range(2).finalThrough()).isEqualTo(firstDay.plusDays(1));
    assertThat(journal(0)).hasSize(1);
  }

  @Test
  void anEntryThatCommitsLateFollowsTheCursorAndLeavesItsFinalDayAlone() {
    transfer("slow", invoice(100), 100);
    hideEntriesAsUncommitted();
    transfer("quick", invoice(50), 50);
    nextDay();
    List<JournalEntry> exported = entries(0);
    assertThat(range(0).isFinal()).isTrue();
    commitHiddenEntries();

    assertThat(entries(0))
        .isEqualTo(exported)
        .map(JournalFixture::describe)
        .containsExactly("PAYMENT 50 quick order");
    assertThat(entriesAfter(exported.get(0).cursor()))
        .singleElement()
        .satisfies(
            late -> {
              assertThat(describe(late)).isEqualTo("PAYMENT 100 slow order");
              assertThat(late.day()).isEqualTo(firstDay.plusDays(1));
              assertThat(late.bookedAt()).isEqualTo(BusinessTime.startOfDay(late.day()));
              assertThat(late.valueDate()).isEqualTo(firstDay);
            });
  }

  @Test
  void aFollowerGetsEachEntryOnceBesideConcurrentPaymentsAndPostings() {
    List<String> orders = IntStream.range(0, 60).mapToObj(any -> invoice(100)).toList();
    ExecutorService threads = Executors.newFixedThreadPool(4);
    Accountant accountant = new Accountant(shop);
    try {
      CompletableFuture<Void> all =
          CompletableFuture.allOf(
              orders.stream()
                  .map(
                      order ->
                          CompletableFuture.runAsync(
                              () -> {
                                recordByShop(order, order, 100);
                                shop.services.journalJobs.post();
                              },
                              threads))
                  .toArray(CompletableFuture<?>[]::new));
      while (!all.isDone()) {
        accountant.follow();
      }
      all.join();
    } finally {
      threads.shutdownNow();
    }

    assertThat(accountant.closeBooks())
        .map(entry -> entry.position().orderId())
        .containsExactlyInAnyOrderElementsOf(orders);
  }

  @Test
  void olderMoneyEntersOnItsOwnDaysOnceHoweverOftenTheJobRuns() {
    transfer("tx", invoice(100), 100);
    transfer("waiting", "INV", 70);
    nextDay();
    report(REFUNDED, "re-1", null, 20);
    tryApply(transfer("short", "INV", 30), invoice(300), AmountRule.ACCEPT_DIFFERENCE);
    nextDay();
    shop.upgradeFromReleaseWithoutJournal();
    report(DISPUTED, "dp-1", null, 80);

    assertThatThrownBy(() -> range(0))
        .isInstanceOf(ProblemException.class)
        .hasMessage("journal-not-ready");
    shop.services.upgradeJobs.completeJournal();
    shop.services.upgradeJobs.completeJournal();
    assertThat(journal(0)).containsExactly("PAYMENT 100 tx order", "PAYMENT 70 waiting");
    assertThat(journal(1))
        .containsExactly(
            "REFUND -20 tx re-1 order", "PAYMENT 30 short order", "WRITE_OFF 270 order");
    assertThat(journal(2)).containsExactly("DISPUTE -80 tx dp-1 order");
  }

  @Test
  void aPlainOlderPaymentGetsTheEntryThatItsReceiptWouldGive() {
    String payment = transfer("tx", invoice(100), 100);
    shop.upgradeFromReleaseWithoutJournal();

    assertThat(shop.services.journalCatchUp.recordPlainPayments(List.of(payment))).isEmpty();
    shop.services.journalCatchUp.recordPlainPayments(List.of(payment));
    shop.services.journalCatchUp.recordPayment(payment);
    shop.services.upgradeJobs.completeJournal();
    assertThat(journal(0)).containsExactly("PAYMENT 100 tx order");
  }

  @Test
  void whatANodeOfTheFormerReleaseChangesEntersOnTheOpenDay() {
    transfer("tx", invoice(100), 100);
    String waiting = transfer("waiting", "INV", 70);
    report(DISPUTED, "dp-1", null, 80);
    nextDay();
    shop.runWithoutJournal(
        () -> {
          report(DISPUTE_WON, "dp-1", null, 80);
          tryApply(waiting, invoice(70), AmountRule.MUST_FIT);
        });
    assertThat(journal(1)).isEmpty();
    shop.services.upgradeJobs.completeJournal();

    assertThat(journal(1))
        .containsExactly(
            "ALLOCATION -70 waiting", "ALLOCATION 70 waiting order", "REVERSAL 80 tx dp-1 order");
  }

  @Test
  void theMigrationReversesOnlyAReleaseThatWasDeletedDuringARollback() throws IOException {
    report(REFUNDED, "release", null, 40);
    report(REFUNDED, "refund", null, 5);
    shop.runWithoutJournal(
        () -> shop.clock.database.execute("DELETE FROM money_back WHERE back_ref = 'release'"));
    shop.clock.database.execute(
        """
        INSERT INTO payment_authorization (id, provider, provider_ref, payment_ref, release_ref, status, amount_minor,
          currency, order_id, failed_captures, key_number, announced, recorded_at)
        VALUES ('h', 'bank', 'tx', 'tx', 'release', 'RELEASED', 40, 'EUR', '', 0, 0, 0, CURRENT_TIMESTAMP)""");
    String migration =
        Files.readString(Path.of("sql/migration/V76__releases_deleted_after_a_rollback.sql"));

    shop.clock.database.execute(migration.replace(";", ""));
    shop.clock.database.execute(migration.replace(";", ""));

    assertThat(journal(0))
        .containsExactlyInAnyOrder(
            "REFUND -40 tx release", "REFUND -5 tx refund", "REVERSAL 40 tx release");
  }

  @Test
  void aWriteOffThatIsTakenBackDuringTheBackfillIsReversed() {
    String order = invoice(100, true);
    String first = transfer("first", order, 30);
    String second = transfer("second", order, 30);
    correct(new Correction.WriteOff(order, false));
    shop.upgradeFromReleaseWithoutJournal();
    shop.services.journalCatchUp.recordPayment(first);
    correct(new Correction.Move(second, null, AmountRule.MUST_FIT));
    shop.services.upgradeJobs.completeJournal();

    assertThat(journal(0)).contains("WRITE_OFF 40 order", "WRITE_OFF -40 order");
  }

  @Test
  void aRefundThatTwoProvidersOfOneStripeAccountHaveRecordedEntersOnce() {
    transfer("tx", invoice(100), 100);
    report(REFUNDED, "re-1", null, 20);
    shop.upgradeFromReleaseWithoutJournal();
    Stream.of(
            "UPDATE payment SET provider_ref = 'pi_1'",
            "UPDATE money_back SET provider_ref = 'pi_1'",
            """
            INSERT INTO payment (id, provider, provider_ref, status, amount_minor, currency, reason, door, recorded_at,
            resolved_at, resolved_by, resolution_note)
            SELECT '00000000-0000-7000-8000-000000000001', 'copy', provider_ref, 'DISMISSED', amount_minor, currency,
            'order-state-conflict', door, recorded_at, recorded_at, 'upgrade', 'A copy.' FROM payment""",
            """
            INSERT INTO money_back (id, kind, provider, back_ref, provider_ref, amount_minor, currency, state, told_at)
            SELECT '00000000-0000-7000-8000-000000000002', kind, 'copy', back_ref, provider_ref, amount_minor, currency,
            state, told_at FROM money_back""")
        .forEach(shop.clock.database::execute);
    shop.services.upgradeJobs.completeJournal();

    assertThat(journal(0)).containsExactly("PAYMENT 100 pi_1 order", "REFUND -20 pi_1 re-1 order");
  }

  @Test
  void thePostingWaitsOneRunForARowThatFailsBesidePlainPayments() {
    transfer("broken", "INV", 70);
    transfer("tx", invoice(100), 100);
    shop.upgradeFromReleaseWithoutJournal();
    shop.clock.database.execute(
        "UPDATE payment SET claim = 'UNKNOWN' WHERE provider_ref = 'broken'");

    assertThatThrownBy(shop.services.upgradeJobs::completeJournal)
        .hasStackTraceContaining("UNKNOWN");

    assertThat(shop.services.queryStrings("SELECT is_backfilled FROM journal_head"))
        .containsExactly("0");
  }

  @Test
  void aRowThatCannotBeRecordedDelaysOnlyItself() {
    transfer("broken", "INV", 70);
    transfer("tx", "INV", 100);
    shop.upgradeFromReleaseWithoutJournal();
    shop.clock.database.execute(
        "UPDATE payment SET claim = 'UNKNOWN' WHERE provider_ref = 'broken'");
    assertThatThrownBy(shop.services.upgradeJobs::completeJournal)
        .hasStackTraceContaining("UNKNOWN");
    assertThatThrownBy(shop.services.upgradeJobs::completeJournal)
        .hasStackTraceContaining("UNKNOWN");
    assertThat(journal(0)).containsExactly("PAYMENT 100 tx");

    shop.clock.database.execute("UPDATE payment SET claim = NULL");
    shop.services.upgradeJobs.completeJournal();
    assertThat(journal(0)).containsExactly("PAYMENT 100 tx", "PAYMENT 70 broken");
  }

  @Test
  void aPlainPaymentThatCannotBeRecordedDelaysOnlyItself() {
    transfer("broken", invoice(70), 70);
    transfer("tx", invoice(100), 100);
    shop.upgradeFromReleaseWithoutJournal();
    shop.clock.database.execute(
        "UPDATE payment SET claim = 'UNKNOWN' WHERE provider_ref = 'broken'");

    assertThatThrownBy(shop.services.upgradeJobs::completeJournal)
        .hasStackTraceContaining("UNKNOWN");
    assertThatThrownBy(shop.services.upgradeJobs::completeJournal)
        .hasStackTraceContaining("UNKNOWN");

    assertThat(journal(0)).containsExactly("PAYMENT 100 tx order");
  }

  @Test
  void aRestoreNamesTheDaysThatWereNotFinalAndRejectsALostCursor() {
    transfer("kept", invoice(100), 100);
    nextDay();
    JournalCursor kept = entries(0).get(0).cursor();
    String order = invoice(50);
    shop.backUpDatabase();
    transfer("lost", order, 50);
    nextDay();
    JournalCursor lost = entries(1).get(0).cursor();
    shop.restoreDatabase();
    transfer("lost", order, 50);

    assertThat(shop.services.journal.daysToExportAgain(shop.recoveries.get(0)))
        .extracting(ReportPeriod::from, ReportPeriod::to)
        .containsExactly(firstDay.plusDays(1), firstDay.plusDays(2));
    assertThat(entriesAfter(kept))
        .map(JournalEntry::cursor)
        .map(JournalCursor::number)
        .containsExactly(lost.number());
    assertThatThrownBy(() -> entriesAfter(lost))
        .isInstanceOf(ProblemException.class)
        .hasMessage("journal-cursor-lost");
  }

  @Test
  void aRestoreToBeforeTheJournalNamesAllDays() {
    transfer("tx", invoice(100), 100);
    nextDay();
    nextDay();
    shop.upgradeFromReleaseWithoutJournal();
    shop.backUpDatabase();
    shop.restoreDatabase();

    assertThat(shop.services.journal.daysToExportAgain(shop.recoveries.get(0)).from())
        .isEqualTo(firstDay);
  }

  /** On Derby, a transaction that really stayed open would make the posting wait for it. */
  private void hideEntriesAsUncommitted() {
    shop.clock.database.execute("DELETE FROM dump_journal_entry");
    shop.clock.database.execute("INSERT INTO dump_journal_entry SELECT * FROM journal_entry");
    shop.clock.database.execute("DELETE FROM journal_entry");
  }

  private void commitHiddenEntries() {
    shop.clock.database.execute("INSERT INTO journal_entry SELECT * FROM dump_journal_entry");
  }
}
