package org.justonce.sql;

import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.util.Optional;

/** Instants as both databases keep them. */
public final class StoredInstant {

  private static final Instant LEAST = Instant.EPOCH;
  private static final Instant MOST = Instant.parse("9999-12-31T23:59:59.999999Z");

  /** More than clocks differ that are set right. */
  private static final Duration TOLERANCE = Duration.ofSeconds(1);

  private static volatile Duration correction = Duration.ZERO;

  private StoredInstant() {}

  /** The instant of a column; null for NULL. */
  public static Instant of(Timestamp column) {
    return column == null ? null : column.toInstant();
  }

  /** The instant of a column of a query, in whatever type the JPA provider has chosen for it. */
  public static Instant ofResult(Object column) {
    if (column instanceof LocalDateTime local) {
      return of(Timestamp.valueOf(local));
    }
    return column instanceof TemporalAccessor time ? Instant.from(time) : of((Timestamp) column);
  }

  /**
   * Now, by this node's clock, in whole microseconds, so that it reads back as it was. A clock that
   * is more than a second from the database's, by which all nodes judge, is corrected.
   */
  public static Instant now() {
    return Instant.now().plus(correction).truncatedTo(ChronoUnit.MICROS);
  }

  /**
   * Corrects {@link #now()} by what the database's clock has said at some moment between two of
   * this node's. As long as that may be within a second of what is known, nothing changes, so that
   * time does not jump to and fro. So a slow answer corrects a clock that is far off, and a quicker
   * one after it does so more exactly.
   *
   * @return the new correction; empty for no change
   */
  public static Optional<Duration> correct(Instant before, Instant databaseTime, Instant after) {
    Duration most = Duration.between(before, databaseTime);
    Duration least = Duration.between(after, databaseTime);
    if (mayBe(correction, least, most)) {
      return Optional.empty();
    }
    correction = mayBe(Duration.ZERO, least, most) ? Duration.ZERO : least.plus(most).dividedBy(2);
    return Optional.of(correction);
  }

  private static boolean mayBe(Duration difference, Duration least, Duration most) {
    return difference.compareTo(least.minus(TOLERANCE)) >= 0
        && difference.compareTo(most.plus(TOLERANCE)) <= 0;
  }

  /** Whether every database can keep it: nothing here is older than 1970, or younger than 9999. */
  public static boolean isStorable(Instant instant) {
    return !instant.isBefore(LEAST) && !instant.isAfter(MOST);
  }
}
