package org.justonce.accounting.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.math.BigInteger;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.justonce.accounting.report.ReportPeriod;
import org.justonce.business.BusinessTime;
import org.justonce.business.TenantScope;
import org.justonce.platform.ProblemException;
import org.justonce.provider.reconcile.TestedShop;

/**
 * Reads the journal in the two ways that the manual describes: each final day once, and all entries
 * by the cursor. After a restore, both discard only the days that the recovery names.
 */
public final class Accountant {

  private static final LocalDate FIRST_DAY = LocalDate.EPOCH;

  /** Small, so that pages end within a change. */
  private static final int PAGE_SIZE = 7;

  private final TestedShop shop;
  private final JournalQueries journal;
  private final List<JournalEntry> exported = new ArrayList<>();
  private final List<JournalEntry> followed = new ArrayList<>();

  private LocalDate nextDayToExport = FIRST_DAY;
  private int handledRecoveries;

  public Accountant(TestedShop shop) {
    this.shop = shop;
    journal = shop.services.journal;
  }

  /** Books the days that have become final, and returns all entries that the cursor has given. */
  public List<JournalEntry> follow() {
    LocalDate firstDiscardedDay = handleRecoveries();
    JournalRange news = continueFollowing(firstDiscardedDay);
    followed.addAll(read(news));

    LocalDate finalThrough = news.finalThrough();
    if (!finalThrough.isBefore(nextDayToExport)) {
      exported.addAll(read(days(nextDayToExport, finalThrough, null)));
      nextDayToExport = finalThrough.plusDays(1);
    }
    return List.copyOf(followed);
  }

  /** Returns the first day that the new recoveries name; null if there are none. */
  private LocalDate handleRecoveries() {
    LocalDate first = null;
    while (handledRecoveries < shop.recoveries.size()) {
      ReportPeriod days = journal.daysToExportAgain(shop.recoveries.get(handledRecoveries++));
      first = first == null || days.from().isBefore(first) ? days.from() : first;
      exported.removeIf(entry -> !entry.day().isBefore(days.from()));
      nextDayToExport = days.from().isBefore(nextDayToExport) ? days.from() : nextDayToExport;
    }
    return first;
  }

  /** The follower knows of a restore only by the rejection of its cursor. */
  private JournalRange continueFollowing(LocalDate firstDiscardedDay) {
    JournalCursor cursor = followed.isEmpty() ? null : followed.get(followed.size() - 1).cursor();
    ProblemException lost =
        firstDiscardedDay == null
            ? null
            : catchThrowableOfType(ProblemException.class, () -> days(null, tomorrow(), cursor));
    if (lost == null) {
      return days(null, tomorrow(), cursor);
    }
    assertThat(lost.problem().type()).isEqualTo(JournalProblem.JOURNAL_CURSOR_LOST);
    followed.removeIf(entry -> !entry.day().isBefore(firstDiscardedDay));
    return days(firstDiscardedDay, tomorrow(), null);
  }

  /** Lets the day end, checks that nothing has changed since it was read, and returns the days. */
  public List<JournalEntry> closeBooks() {
    follow();
    shop.clock.advance(Duration.ofDays(1).plusMinutes(1));
    follow();
    List<JournalEntry> all = read(days(FIRST_DAY, tomorrow(), null));
    assertThat(exported).as("journal: a final day never changes").isEqualTo(all);
    assertThat(followed).as("journal: the cursor gives each entry once").isEqualTo(all);
    assertThat(
            journal.totals(new ReportPeriod(FIRST_DAY, tomorrow(), TenantScope.ALL)).stream()
                .map(JournalTotal::amountMinor)
                .reduce(BigInteger.ZERO, BigInteger::add))
        .as("journal: the statement is the sum of the entries")
        .isEqualTo(sum(all, any -> true));
    assertThat(sum(all, entry -> entry.kind() == EntryKind.ALLOCATION))
        .as("journal: allocations add up to zero")
        .isZero();
    return List.copyOf(exported);
  }

  /** The sum of the selected entries' amounts and write-offs. */
  public static long sum(List<JournalEntry> entries, Predicate<JournalEntry> isSelected) {
    return entries.stream()
        .filter(isSelected)
        .mapToLong(entry -> entry.amountMinor() + entry.writtenOffMinor())
        .sum();
  }

  private JournalRange days(LocalDate from, LocalDate to, JournalCursor after) {
    return journal.range(
        new JournalSelection(
            from, to, TenantScope.ALL, null, null, null, null, null, null, null, after));
  }

  private List<JournalEntry> read(JournalRange range) {
    List<JournalEntry> entries = new ArrayList<>(journal.page(range, PAGE_SIZE));
    if (entries.size() == PAGE_SIZE) {
      entries.addAll(read(range.after(entries.get(PAGE_SIZE - 1))));
    }
    return entries;
  }

  /** The database's clock may be a day ahead of the application's around midnight. */
  private static LocalDate tomorrow() {
    return BusinessTime.today().plusDays(1);
  }
}
