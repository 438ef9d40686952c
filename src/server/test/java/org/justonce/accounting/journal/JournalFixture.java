package org.justonce.accounting.journal;

import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.justonce.accounting.report.ReportPeriod;
import org.justonce.business.BusinessTime;
import org.justonce.business.TenantScope;
import org.justonce.order.MoneyFixture;
import org.justonce.sql.StoredInstant;

/** The base of tests that read the journal. Each begins at noon, so that no day ends by chance. */
abstract class JournalFixture extends MoneyFixture {

  LocalDate firstDay;

  @BeforeEach
  void beginAtNoon() {
    firstDay = BusinessTime.today().plusDays(1);
    shop.clock.advance(
        Duration.between(
            StoredInstant.now(),
            firstDay.atTime(LocalTime.NOON).atZone(BusinessTime.zone()).toInstant()));
  }

  void nextDay() {
    shop.clock.advance(Duration.ofDays(1));
  }

  /** The days are counted from 0. */
  ReportPeriod days(int first, int last, TenantScope tenant) {
    return new ReportPeriod(firstDay.plusDays(first), firstDay.plusDays(last), tenant);
  }

  JournalRange range(int day) {
    return shop.services.journal.range(JournalSelection.of(days(day, day, TenantScope.ALL)));
  }

  List<JournalEntry> entries(int day) {
    return shop.services.journal.page(range(day), 100);
  }

  /** A day's entries, such as "REFUND -20 tx re-1 order". */
  List<String> journal(int day) {
    return entries(day).stream().map(JournalFixture::describe).toList();
  }

  List<JournalEntry> entriesAfter(JournalCursor cursor) {
    JournalSelection selection =
        JournalSelection.read(
            name -> name.equals("after") ? cursor.encode() : null, TenantScope.ALL);
    return shop.services.journal.page(shop.services.journal.range(selection), 100);
  }

  /** Lets both clocks be a month ahead for one payment, and returns the entry from before. */
  JournalEntry openADayAhead() {
    transfer("before", invoice(100), 100);
    JournalEntry before = entries(0).get(0);
    shop.clock.advance(Duration.ofDays(30));
    transfer("during", invoice(50), 50);
    shop.services.journalJobs.post();
    shop.clock.advance(Duration.ofDays(-30));
    transfer("after", invoice(7), 7);
    return before;
  }

  static String describe(JournalEntry entry) {
    return String.join(
            " ",
            entry.kind().name(),
            String.valueOf(entry.amountMinor() + entry.writtenOffMinor()),
            Objects.toString(entry.position().providerRef(), ""),
            Objects.toString(entry.position().reversalRef(), ""),
            entry.position().orderId() == null ? "" : "order")
        .replaceAll(" +", " ")
        .strip();
  }
}
