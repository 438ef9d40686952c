package org.justonce.node.paging;

import static org.justonce.business.BusinessTime.startOfDay;

import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;

/** A time range with exclusive bounds. A null bound leaves that side open. */
public record TimeRange(Instant after, Instant before) {

  public static final TimeRange UNBOUNDED = new TimeRange(null, null);

  /** Returns whole days in the business time zone. Both days are included; null is open. */
  public static TimeRange ofDays(LocalDate first, LocalDate last) {
    return new TimeRange(
        first == null ? null : startOfDay(first).minus(1, ChronoUnit.MICROS),
        last == null ? null : startOfDay(last.plusDays(1)));
  }

  public TimeRange intersect(TimeRange other) {
    return new TimeRange(
        after == null || (other.after != null && other.after.isAfter(after)) ? other.after : after,
        before == null || (other.before != null && other.before.isBefore(before))
            ? other.before
            : before);
  }
}
