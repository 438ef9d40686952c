package org.justonce.accounting.journal;

import static org.justonce.business.BusinessTime.dayOf;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.math.BigDecimal;
import java.sql.Date;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.business.BusinessTime;
import org.justonce.platform.Database;
import org.justonce.sql.StoredInstant;

/**
 * Gives committed journal entries their number and day. Only one transaction posts at a time, so
 * numbers become visible in ascending order, however the entries' own transactions have committed.
 *
 * <p>Entries go to the latest day or to a later one, which makes all days before it final. An entry
 * that is too late for its day is booked at the start of the open day, and keeps its own day as its
 * value date. Transaction: a new one for each call.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.REQUIRES_NEW)
public class JournalPosting {

  /** Stays below the 5000 row locks at which Derby would lock the whole table. */
  private static final int BATCH_SIZE = 2000;

  /** A day may open this long before the node's own clock reaches it. */
  private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5);

  private static final String POST =
      "UPDATE journal_entry SET entry_number = ?, booking_day = ?, booked_at = ?, value_date = ? WHERE id = ?";

  /** An entry that is not posted yet, with the key of its total except for the day. */
  private record Waiting(
      String id, Instant bookedAt, Date valueDate, long amountMinor, List<Object> totalKey) {

    static Waiting read(ResultSet row) throws SQLException {
      return new Waiting(
          row.getString(1),
          StoredInstant.of(row.getTimestamp(2)),
          row.getDate(3),
          row.getLong(4),
          List.of(
              row.getInt(5),
              row.getString(6),
              row.getString(7),
              row.getString(8),
              row.getString(9)));
    }
  }

  private Database database;

  /** The machine's clock. {@link StoredInstant#now} would follow a database's wrong clock. */
  private InstantSource nodeClock;

  /** For the container. */
  public JournalPosting() {}

  @Inject
  public JournalPosting(Database database) {
    this(database, InstantSource.system());
  }

  public JournalPosting(Database database, InstantSource nodeClock) {
    this.database = database;
    this.nodeClock = nodeClock;
  }

  /** Lets the posting begin, now that the money from before the journal has its entries. */
  public void finishBackfill() {
    database.execute("UPDATE journal_head SET is_backfilled = 1 WHERE is_backfilled = 0");
  }

  /**
   * Posts the oldest entries that wait. If no others wait, it closes the days before today.
   *
   * @return whether more entries may wait
   * @throws IllegalStateException if a day would open that this node's clock has not nearly
   *     reached; nothing is posted, because either clock may be the wrong one
   */
  public boolean postBatch() {
    JournalHead head = JournalHead.read(database);
    if (!head.isBackfilled() || (head.hasOpened(dayOf(head.now())) && waiting(1).isEmpty())) {
      return false;
    }
    JournalHead.lock(database);
    head = JournalHead.read(database);

    List<Waiting> entries = waiting(BATCH_SIZE);
    List<Object[]> postings = new ArrayList<>();
    for (Waiting entry : entries) {
      Instant at = entry.bookedAt().isAfter(head.now()) ? head.now() : entry.bookedAt();
      head = open(head, dayOf(at)).withNextNumber();
      boolean isLate = dayOf(at).isBefore(head.openDay());
      postings.add(
          new Object[] {
            head.lastNumber(),
            Date.valueOf(head.openDay()),
            Timestamp.from(isLate ? BusinessTime.startOfDay(head.openDay()) : at),
            isLate && entry.valueDate() == null ? Date.valueOf(dayOf(at)) : entry.valueDate(),
            entry.id()
          });
    }
    if (!entries.isEmpty()) {
      addToTotals(entries, postings, database.executeBatch(POST, postings));
      database.execute("UPDATE journal_head SET last_number = ?", head.lastNumber());
    }
    if (entries.size() < BATCH_SIZE) {
      open(head, dayOf(head.now()));
    }
    return entries.size() == BATCH_SIZE;
  }

  /**
   * Returns the open day if both clocks say that it lies ahead. Tomorrow counts only if it was
   * opened by a wrong clock, and not by a change of the time zone or by an operator's repair.
   */
  public Optional<LocalDate> openDayAhead() {
    JournalHead head = JournalHead.read(database);
    Instant latest =
        Collections.max(List.of(head.now(), nodeClock.instant())).plus(CLOCK_TOLERANCE);
    return Optional.ofNullable(head.openDay())
        .filter(
            day -> day.isAfter(dayOf(latest).plusDays(head.openedAt().isAfter(latest) ? 0 : 1)));
  }

  private List<Waiting> waiting(int limit) {
    String sql =
        """
        SELECT id, booked_at, value_date, amount_minor, CASE WHEN order_id IS NULL THEN 0 ELSE 1 END,
        COALESCE(tenant, ''), COALESCE(provider, ''), currency, kind
        FROM journal_entry WHERE entry_number IS NULL ORDER BY booked_at, id""";
    return database.readWithoutWaiting(sql + database.firstRows(limit), Waiting::read);
  }

  private JournalHead open(JournalHead head, LocalDate day) {
    if (head.hasOpened(day)) {
      return head;
    }
    Instant nodeTime = nodeClock.instant();
    if (day.isAfter(dayOf(nodeTime.plus(CLOCK_TOLERANCE)))) {
      throw new IllegalStateException(
          "The journal does not open %s, because the database's clock says %s and this node's says %s. Correct the wrong clock"
              .formatted(day, head.now(), nodeTime));
    }
    database.execute(
        "INSERT INTO journal_day (booking_day, first_number, opened_at) VALUES (?, ?, ?)",
        Date.valueOf(day),
        head.lastNumber() + 1,
        Timestamp.from(head.now()));
    return head.withOpenDay(day);
  }

  /** Derby also reads uncommitted entries. One that was then rolled back has changed no row. */
  private void addToTotals(List<Waiting> entries, List<Object[]> postings, int[] changedRows) {
    Map<List<Object>, BigDecimal> sums = new HashMap<>();
    for (int i = 0; i < changedRows.length; i++) {
      if (changedRows[i] != 0) {
        sums.merge(
            Stream.concat(Stream.of(postings.get(i)[1]), entries.get(i).totalKey().stream())
                .toList(),
            BigDecimal.valueOf(entries.get(i).amountMinor()),
            BigDecimal::add);
      }
    }
    sums.forEach((key, sum) -> addToTotal(Stream.concat(Stream.of(sum), key.stream()).toArray()));
  }

  private void addToTotal(Object[] sumAndKey) {
    String update =
        """
        UPDATE journal_total SET amount_minor = amount_minor + ?
        WHERE booking_day = ? AND has_order = ? AND tenant = ? AND provider = ? AND currency = ? AND kind = ?""";
    if (database.execute(update, sumAndKey) == 0) {
      database.execute(
          """
          INSERT INTO journal_total (amount_minor, booking_day, has_order, tenant, provider, currency, kind)
          VALUES (?, ?, ?, ?, ?, ?, ?)""",
          sumAndKey);
    }
  }
}
