package org.justonce.application.paging;

import static org.justonce.application.BusinessTime.start;

import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;

/** A time range with exclusive bounds. A null bound leaves that side open. */
public record Span(Instant after, Instant before) {

  public static final Span ALWAYS = new Span(null, null);

  /** Returns whole days in the business time zone. Both days are included; null is open. */
  public static Span ofDays(LocalDate first, LocalDate last) {
    return new Span(
        first == null ? null : start(first).minus(1, ChronoUnit.MICROS),
        last == null ? null : start(last.plusDays(1)));
  }

  /** Returns the intersection of the two ranges. */
  public Span and(Span other) {
    return new Span(
        after == null || (other.after != null && other.after.isAfter(after)) ? other.after : after,
        before == null || (other.before != null && other.before.isBefore(before))
            ? other.before
            : before);
  }
}
