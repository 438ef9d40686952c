package org.justonce.node.paging;

import static org.justonce.paging.QueryParameter.invalid;
import static org.justonce.paging.QueryParameter.orNull;
import static org.justonce.paging.QueryParameter.trimmedOrNull;

import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import org.justonce.platform.ProblemException;
import org.justonce.sql.StoredInstant;

/** Reads the times and days among the query parameters of lists. An absent one is null. */
public final class TimeParameter {

  /** The last day whose end the databases can store. */
  private static final LocalDate LAST_DAY = LocalDate.of(9999, 12, 30);

  private TimeParameter() {}

  /**
   * An instant as RFC 3339 writes it, in UTC; blanks around it are ignored.
   *
   * @throws ProblemException 400 {@code invalid-parameter}
   */
  public static Instant instant(String name, String value) {
    String text = trimmedOrNull(value);
    if (text == null) {
      return null;
    }
    Instant instant;
    try {
      instant = Instant.parse(text);
    } catch (DateTimeParseException _) {
      throw invalid("'" + name + "' must be a UTC time such as 2030-12-31T23:59:59Z.");
    }
    if (!StoredInstant.isStorable(instant)) {
      throw invalid("'" + name + "' must be in the years 1970 to 9999.");
    }
    return instant;
  }

  /**
   * The time between the parameters {@code <prefix>After} and {@code <prefix>Before}, each an
   * {@link #instant} that does not belong to it.
   *
   * @throws ProblemException 400 {@code invalid-parameter}
   */
  public static TimeRange between(String prefix, String after, String before) {
    TimeRange range =
        new TimeRange(instant(prefix + "After", after), instant(prefix + "Before", before));
    requireInOrder(prefix + "After", range.after(), prefix + "Before", range.before());
    return range;
  }

  /**
   * Rejects a reversed period, whose empty list would look like an answer. An end may be null.
   *
   * @throws ProblemException 400 {@code invalid-parameter}
   */
  public static <T extends Comparable<? super T>> void requireInOrder(
      String startName, T start, String endName, T end) {
    if (start != null && end != null && start.compareTo(end) > 0) {
      throw invalid("'%s' must not be after '%s'.".formatted(startName, endName));
    }
  }

  /**
   * A day as RFC 3339 writes it.
   *
   * @throws ProblemException 400 {@code invalid-parameter}
   */
  public static LocalDate day(String name, String value) {
    String text = orNull(value);
    if (text == null) {
      return null;
    }
    LocalDate day;
    try {
      day = LocalDate.parse(text);
    } catch (DateTimeParseException _) {
      throw invalid("'" + name + "' must be a day such as 2030-12-31.");
    }
    if (day.isBefore(LocalDate.EPOCH) || day.isAfter(LAST_DAY)) {
      throw invalid("'%s' must be from %s to %s.".formatted(name, LocalDate.EPOCH, LAST_DAY));
    }
    return day;
  }

  /**
   * The period of {@code from} and {@code to}, which both belong to it. Each is a day in the
   * business time zone, or an instant.
   *
   * @throws ProblemException 400 {@code invalid-parameter}
   */
  public static TimeRange period(String from, String to) {
    TimeRange days =
        TimeRange.ofDays(
            isTime(from) ? null : day("from", from), isTime(to) ? null : day("to", to));
    Instant end = isTime(to) ? instant("to", to).plus(1, ChronoUnit.MICROS) : null;
    TimeRange period =
        days.intersect(
            new TimeRange(
                isTime(from) ? instant("from", from).minus(1, ChronoUnit.MICROS) : null,
                end != null && StoredInstant.isStorable(end) ? end : null));
    if (period.after() != null && period.before() != null) {
      requireInOrder(
          "from",
          period.after().plus(1, ChronoUnit.MICROS),
          "to",
          period.before().minus(1, ChronoUnit.MICROS));
    }
    return period;
  }

  private static boolean isTime(String value) {
    return value != null && value.contains(":");
  }
}
