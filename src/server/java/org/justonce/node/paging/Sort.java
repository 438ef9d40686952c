package org.justonce.node.paging;

import java.math.BigInteger;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.sql.StoredInstant;

/** The sort order of a list. Amounts are compared in minor units, whatever the currency. */
public enum Sort {
  NEWEST,
  OLDEST,
  LARGEST,
  SMALLEST;

  private static final Pattern CURSOR_FORMAT = Pattern.compile("(-?[0-9]{1,19})_([0-9a-f-]{36})");

  /** The fields by which a row can be sorted. */
  public interface Row {

    /** Breaks ties between rows. */
    String id();

    /** Returns when the row was created. */
    Instant at();

    /** Returns null for an unknown amount, which sorts below all others. */
    Long amountMinor();
  }

  /** A decoded cursor: the sort value and the id of the last row of a page. */
  record Cursor(Object value, String id) {}

  /** Whether rows are sorted by time, the only order that a database index supports. */
  public boolean isByTime() {
    return this == NEWEST || this == OLDEST;
  }

  boolean isDescending() {
    return this == NEWEST || this == LARGEST;
  }

  /** Returns the cursor of the page that follows the row. */
  public String cursor(Row row) {
    return keyOf(row) + "_" + row.id();
  }

  /** Sorts rows as the database does. */
  public Comparator<Row> comparator() {
    Comparator<Row> ascending = Comparator.comparingLong(this::keyOf).thenComparing(Row::id);
    return isDescending() ? ascending.reversed() : ascending;
  }

  private long keyOf(Row row) {
    return isByTime()
        ? ChronoUnit.MICROS.between(Instant.EPOCH, row.at())
        : Objects.requireNonNullElse(row.amountMinor(), -1L);
  }

  /** Parses a {@link #cursor}; returns empty if the string is not one. */
  Optional<Cursor> parseCursor(String cursor) {
    Matcher parts = CURSOR_FORMAT.matcher(cursor);
    if (!parts.matches() || new BigInteger(parts.group(1)).bitLength() >= Long.SIZE) {
      return Optional.empty();
    }
    long value = Long.parseLong(parts.group(1));
    if (!isByTime()) {
      return Optional.of(new Cursor(value, parts.group(2)));
    }
    return Optional.of(Instant.EPOCH.plus(value, ChronoUnit.MICROS))
        .filter(StoredInstant::isStorable)
        .map(time -> new Cursor(Timestamp.from(time), parts.group(2)));
  }
}
