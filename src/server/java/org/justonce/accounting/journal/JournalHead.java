package org.justonce.accounting.journal;

import java.sql.Date;
import java.time.Instant;
import java.time.LocalDate;
import org.justonce.platform.Database;
import org.justonce.sql.StoredInstant;

/**
 * How far the journal is posted.
 *
 * @param openDay the day that takes new entries; null before the first posting
 * @param openedAt when that day was opened, by the database's clock; null if there is no such day
 * @param isBackfilled whether the money from before the journal has its entries
 * @param now the time by the database's clock
 */
record JournalHead(
    long lastNumber, LocalDate openDay, Instant openedAt, boolean isBackfilled, Instant now) {

  /** Reads committed rows. On Derby, this waits for a posting that is under way. */
  static JournalHead read(Database database) {
    return database
        .read(
            """
            SELECT last_number, booking_day, opened_at, is_backfilled, %s FROM journal_head
            LEFT JOIN (SELECT booking_day, opened_at FROM journal_day
              WHERE booking_day = (SELECT MAX(booking_day) FROM journal_day)) d ON 1 = 1"""
                .formatted(database.now()),
            row ->
                new JournalHead(
                    row.getLong(1),
                    dayOf(row.getDate(2)),
                    StoredInstant.of(row.getTimestamp(3)),
                    row.getInt(4) == 1,
                    StoredInstant.of(row.getTimestamp(5))))
        .get(0);
  }

  /** Only an UPDATE also keeps readers out on Derby, with whom a posting could deadlock. */
  static void lock(Database database) {
    database.execute("UPDATE journal_head SET last_number = last_number");
  }

  static LocalDate dayOf(Date column) {
    return column == null ? null : column.toLocalDate();
  }

  /** Whether the day is open or final. */
  boolean hasOpened(LocalDate day) {
    return openDay != null && !day.isAfter(openDay);
  }

  JournalHead withOpenDay(LocalDate day) {
    return new JournalHead(lastNumber, day, now, isBackfilled, now);
  }

  JournalHead withNextNumber() {
    return new JournalHead(lastNumber + 1, openDay, openedAt, isBackfilled, now);
  }
}
