package org.justonce.accounting.journal;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Date;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.accounting.report.ReportPeriod;
import org.justonce.business.BusinessTime;
import org.justonce.business.TenantScope;
import org.justonce.dialect.SqlQuery;
import org.justonce.platform.Database;
import org.justonce.platform.Log;
import org.justonce.platform.ProblemException;
import org.justonce.recovery.Recovery;
import org.justonce.sql.ListQuery;
import org.justonce.sql.StoredInstant;

/** Reads the posted journal. Transaction: required. */
@ApplicationScoped
@Transactional
public class JournalQueries {

  private static final Log LOG = Log.of(JournalQueries.class);

  /** Selects all entries but those of plain payments. It matches a partial index. */
  private static final String IS_UNUSUAL = "(kind <> 'PAYMENT' OR order_id IS NULL)";

  private static final String TOTALS =
      """
      SELECT %1$s, currency, provider, kind, has_order, SUM(amount_minor) FROM journal_total
      WHERE %2$s GROUP BY %3$s currency, provider, kind, has_order""";

  private Database database;
  private JournalPosting posting;

  /** For the container. */
  public JournalQueries() {}

  @Inject
  public JournalQueries(Database database, JournalPosting posting) {
    this.database = database;
    this.posting = posting;
  }

  /**
   * Posts what has been committed since the job's last run, and finds the entries of the selected
   * days. If the posting fails, only final days can be read, since others may lack entries.
   *
   * <p>Transaction: the caller has none, because the posting needs a connection of its own.
   *
   * @throws ProblemException 503 {@code journal-not-ready}; 409 {@code journal-cursor-lost}
   */
  public JournalRange range(JournalSelection selection) {
    boolean isPosted = tryPost();
    JournalRange range = postedRange(selection);
    if (!isPosted && !range.isFinal()) {
      throw new ProblemException(
          JournalProblem.JOURNAL_NOT_READY,
          "The newest entries cannot be posted. The health check 'jobs' names a lasting cause.");
    }
    return range;
  }

  private boolean tryPost() {
    try {
      posting.postBatch();
      return true;
    } catch (RuntimeException e) {
      LOG.trace("Cannot post the journal before it is read", e);
      return false;
    }
  }

  private JournalRange postedRange(JournalSelection requested) {
    JournalHead head = JournalHead.read(database);
    if (!head.isBackfilled()) {
      throw new ProblemException(
          JournalProblem.JOURNAL_NOT_READY,
          "After an upgrade, the money from before the journal is still being entered.");
    }
    LocalDate today = BusinessTime.dayOf(head.now());
    JournalSelection selection =
        requested.withDefaultEnd(head.hasOpened(today) ? head.openDay() : today);
    JournalCursor after = selection.after();
    if (after != null
        && new ListQuery("SELECT 1 FROM journal_entry")
            .and("id = ?", after.id())
            .and("entry_number = ?", after.number())
            .firstRow(database, row -> true)
            .isEmpty()) {
      JournalProblem lost = JournalProblem.JOURNAL_CURSOR_LOST;
      throw new ProblemException(lost, lost.description().explanation());
    }
    long end = head.lastNumber() + 1;
    return new JournalRange(
        selection,
        Math.max(
            after == null ? 0 : after.number() + 1,
            selection.from() == null ? 0 : firstNumberFrom(selection.from()).orElse(end)),
        firstNumberFrom(selection.to().plusDays(1)).orElse(end) - 1,
        // A day that has not begun is never called final, so that an operator may reopen it.
        head.openDay() == null
            ? null
            : Collections.min(List.of(head.openDay().minusDays(1), today)));
  }

  private Optional<Long> firstNumberFrom(LocalDate day) {
    return new ListQuery("SELECT first_number FROM journal_day")
            .and("booking_day >= ?", Date.valueOf(day))
            .orderBy("booking_day")
            .committedRows(database, row -> row.getLong(1), 1)
            .stream()
            .findFirst();
  }

  /** Returns the first entries of the range that match its selection, in the order of posting. */
  public List<JournalEntry> page(JournalRange range, int limit) {
    database.limitStatements();
    // No number is null here, but only the index of unallocated entries is sorted that way.
    // PostgreSQL would otherwise read all refunds to find a tenant's few unallocated entries.
    boolean isUnallocated = Boolean.FALSE.equals(range.selection().isAllocated());
    return matching(JournalEntry.SELECT, range)
        .orderBy(isUnallocated ? "entry_number NULLS FIRST" : "entry_number")
        .rows(database, JournalEntry::read, limit);
  }

  private static ListQuery matching(String select, JournalRange range) {
    JournalSelection selection = range.selection();
    boolean isUnallocated = Boolean.FALSE.equals(selection.isAllocated());
    boolean isOtherKind = selection.kind() != null && selection.kind() != EntryKind.PAYMENT;
    return new ListQuery(select)
        .and(selection.category() == null ? null : selection.category().condition)
        .and("value_date >= ?", Optional.ofNullable(selection.valueFrom()).map(Date::valueOf))
        .and("value_date <= ?", Optional.ofNullable(selection.valueTo()).map(Date::valueOf))
        .and("entry_number >= ?", range.firstNumber())
        .and("entry_number <= ?", range.lastNumber())
        .and("tenant = ?", selection.tenant().singleTenant())
        .and("provider = ?", selection.provider())
        .and("currency = ?", selection.currency())
        .and("kind = ?", selection.kind())
        .and(isOtherKind && !isUnallocated ? IS_UNUSUAL : null)
        .and(isUnallocated ? "order_id IS NULL" : null)
        .and(
            Boolean.TRUE.equals(selection.isAllocated())
                ? "order_id IS NOT NULL AND kind <> 'WRITE_OFF'"
                : null);
  }

  /** Returns the period's statement in each currency. */
  public List<Statement> statements(ReportPeriod period) {
    database.limitStatements();
    List<JournalTotal> totals = totals(period);
    for (StatementFigure figure : StatementFigure.SUMMED_FROM_ENTRIES) {
      JournalSelection selection =
          JournalSelection.read(figure.parameters(period)::get, period.tenant());
      String select =
          "SELECT currency, provider, SUM(CAST(amount_minor AS DECIMAL(31))) FROM journal_entry";
      // The query has no method for groups, so its last condition carries them.
      String last =
          "kind %s 'WRITE_OFF' GROUP BY currency, provider"
              .formatted(selection.kind() == null ? "<>" : "=");
      SqlQuery.RowReader<JournalTotal> reader =
          row ->
              new JournalTotal(
                  null,
                  row.getString(1),
                  row.getString(2),
                  null,
                  false,
                  row.getBigDecimal(3).toBigInteger(),
                  figure);
      totals.addAll(
          matching(select, postedRange(selection))
              .and(last)
              .rows(database, reader, Integer.MAX_VALUE));
    }
    return Statement.byCurrency(totals);
  }

  /** Returns the totals of each day of the period, and those of the unallocated money before it. */
  public List<JournalTotal> totals(ReportPeriod period) {
    String ofTenant = period.tenant().isAll() ? "" : " AND tenant = ?";
    List<String> tenant = period.tenant().singleTenant().stream().toList();
    Date from = Date.valueOf(period.from());
    List<JournalTotal> totals = new ArrayList<>();
    totals.addAll(
        database.read(
            TOTALS.formatted(
                "CAST(NULL AS DATE)", "has_order = 0 AND booking_day < ?" + ofTenant, ""),
            JournalQueries::total,
            Stream.concat(Stream.of(from), tenant.stream()).toArray()));
    totals.addAll(
        database.read(
            TOTALS.formatted(
                "booking_day", "booking_day BETWEEN ? AND ?" + ofTenant, "booking_day,"),
            JournalQueries::total,
            Stream.concat(Stream.of(from, Date.valueOf(period.to())), tenant.stream()).toArray()));
    return totals;
  }

  /**
   * Returns the period's money in each currency, on the days on which it moved. A total's day is
   * the value date of its entries, if they have one.
   *
   * <p>Transaction: the caller has none, as for {@link #range}.
   *
   * @param period ends today, since later entries may be for its days
   */
  public List<Statement> byValueDate(ReportPeriod period) {
    JournalRange range = range(JournalSelection.of(period));
    database.limitStatements();
    List<JournalTotal> totals = totals(period);
    String select =
        "SELECT %s, currency, provider, kind, 0, %sSUM(CAST(amount_minor AS DECIMAL(31))) FROM journal_entry";
    String groups = "value_date IS NOT NULL GROUP BY %s, currency, provider, kind";
    // An entry with a value date is deducted from its booking day, and added to its value date.
    Map.of("booking_day", "-", "value_date", "")
        .forEach(
            (day, sign) ->
                totals.addAll(
                    matching(select.formatted(day, sign), range)
                        .and(groups.formatted(day))
                        .rows(database, JournalQueries::total, Integer.MAX_VALUE)));
    totals.removeIf(total -> total.day() == null || total.day().isBefore(period.from()));
    return Statement.byCurrency(totals);
  }

  private static JournalTotal total(ResultSet row) throws SQLException {
    return new JournalTotal(
        JournalHead.dayOf(row.getDate(1)),
        row.getString(2),
        "".equals(row.getString(3)) ? null : row.getString(3),
        EntryKind.valueOf(row.getString(4)),
        row.getInt(5) == 1,
        row.getBigDecimal(6).toBigInteger(),
        null);
  }

  /**
   * The days that may differ from an export made before the recovery. They begin with the day that
   * was open when the losses began or, if the journal is younger, with that of the oldest money.
   */
  public ReportPeriod daysToExportAgain(Recovery recovery) {
    LocalDate first =
        new ListQuery("SELECT booking_day FROM journal_day")
            .and("opened_at <= ?", recovery.completeUntil())
            .orderBy("booking_day DESC")
            .firstRow(database, row -> row.getDate(1).toLocalDate())
            .orElseGet(() -> BusinessTime.dayOf(oldestMoneyOr(recovery.completeUntil())));
    return new ReportPeriod(first, BusinessTime.dayOf(recovery.noticedAt()), TenantScope.ALL);
  }

  private Instant oldestMoneyOr(Instant time) {
    List<Timestamp> oldest =
        database.readWithoutWaiting(
            "SELECT MIN(recorded_at) FROM payment UNION ALL SELECT MIN(told_at) FROM money_back",
            row -> row.getTimestamp(1));
    return Stream.concat(Stream.of(time), oldest.stream().map(StoredInstant::of))
        .filter(Objects::nonNull)
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }
}
