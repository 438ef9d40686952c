package org.justonce.inquiry;

import static org.justonce.application.BusinessTime.start;

import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;

/**
 * A span of time.
 *
 * @param after exclusive; null for no beginning
 * @param before exclusive; null for no end
 */
public record Span(Instant after, Instant before) {

  /** All time. */
  public static final Span ALWAYS = new Span(null, null);

  /**
   * Whole days in the business time zone.
   *
   * @param first null for no beginning
   * @param last null for no end
   */
  public static Span ofDays(LocalDate first, LocalDate last) {
    return new Span(
        first == null ? null : start(first).minus(1, ChronoUnit.MICROS),
        last == null ? null : start(last.plusDays(1)));
  }

  /** The time that is in both. */
  public Span and(Span other) {
    return new Span(
        after == null || (other.after != null && other.after.isAfter(after)) ? other.after : after,
        before == null || (other.before != null && other.before.isBefore(before))
            ? other.before
            : before);
  }
}
