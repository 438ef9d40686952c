package org.justonce.inquiry;

import java.math.BigInteger;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.platform.StoredInstant;

/** The order of a list. Amounts are compared in minor units, whatever their currency. */
public enum Sort {
  NEWEST,
  OLDEST,
  LARGEST,
  SMALLEST;

  private static final Pattern PLACE = Pattern.compile("(-?[0-9]{1,19})_([0-9a-f-]{36})");

  /** What a sorted list has. */
  public interface Row {

    /** Decides between rows that are otherwise equal. */
    String id();

    /** When it came about. */
    Instant at();

    /** Null for none, which is less than any. */
    Long amountMinor();
  }

  /** Behind the row with this id, and this value in the sorted column. */
  record Place(Object value, String id) {}

  /** Only a sort by time has an index. */
  public boolean isByTime() {
    return this == NEWEST || this == OLDEST;
  }

  boolean isDescending() {
    return this == NEWEST || this == LARGEST;
  }

  /** Where the page behind the row begins. */
  public String cursor(Row row) {
    return keyOf(row) + "_" + row.id();
  }

  /** Sorts rows as the database does. */
  Comparator<Row> comparator() {
    Comparator<Row> ascending = Comparator.comparingLong(this::keyOf).thenComparing(Row::id);
    return isDescending() ? ascending.reversed() : ascending;
  }

  private long keyOf(Row row) {
    return isByTime()
        ? ChronoUnit.MICROS.between(Instant.EPOCH, row.at())
        : Objects.requireNonNullElse(row.amountMinor(), -1L);
  }

  /** Reads what {@link #cursor} wrote; empty for anything else. */
  Optional<Place> place(String cursor) {
    Matcher parts = PLACE.matcher(cursor);
    if (!parts.matches() || new BigInteger(parts.group(1)).bitLength() >= Long.SIZE) {
      return Optional.empty();
    }
    long value = Long.parseLong(parts.group(1));
    if (!isByTime()) {
      return Optional.of(new Place(value, parts.group(2)));
    }
    return Optional.of(Instant.EPOCH.plus(value, ChronoUnit.MICROS))
        .filter(StoredInstant::isStorable)
        .map(time -> new Place(Timestamp.from(time), parts.group(2)));
  }
}
