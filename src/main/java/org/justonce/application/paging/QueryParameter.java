package org.justonce.application.paging;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Identifiers;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoredInstant;
import org.justonce.platform.StoredText;

/**
 * Reads the query parameters of lists: an empty one counts as absent, and an absent one is null.
 */
public final class QueryParameter {

  private QueryParameter() {}

  /**
   * A text that a column may hold; blanks around it are ignored.
   *
   * @throws ProblemException 400 {@code invalid-parameter}
   */
  public static String text(String name, String value) {
    String text = trimmedOrNull(value);
    if (text != null && !StoredText.FORM.matcher(text).matches()) {
      throw invalid("'" + name + "' must not contain control characters or broken Unicode.");
    }
    return text;
  }

  /**
   * One of the names of an enum.
   *
   * @throws ProblemException 400 {@code invalid-parameter}
   */
  public static <E extends Enum<E>> E name(String name, String value, Class<E> names) {
    String text = orNull(value);
    if (text == null) {
      return null;
    }
    return Arrays.stream(names.getEnumConstants())
        .filter(one -> one.name().equals(text))
        .findFirst()
        .orElseThrow(
            () ->
                invalid(
                    "'%s' must be one of %s."
                        .formatted(name, Arrays.toString(names.getEnumConstants()))));
  }

  /**
   * {@code true} or {@code false}.
   *
   * @throws ProblemException 400 {@code invalid-parameter}
   */
  public static Boolean truth(String name, String value) {
    String text = orNull(value);
    if (text == null) {
      return null;
    }
    if (!text.equals("true") && !text.equals("false")) {
      throw invalid("'" + name + "' must be true or false.");
    }
    return Boolean.valueOf(text);
  }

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
    try {
      Instant instant = Instant.parse(text);
      if (StoredInstant.isStorable(instant)) {
        return instant;
      }
    } catch (DateTimeParseException e) {
      // said below
    }
    throw invalid("'" + name + "' must be a UTC time such as 2030-12-31T23:59:59Z.");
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
    try {
      LocalDate day = LocalDate.parse(text);
      if (StoredInstant.isStorable(day.atStartOfDay(ZoneOffset.UTC).toInstant())
          && StoredInstant.isStorable(day.plusDays(1).atStartOfDay(ZoneOffset.UTC).toInstant())) {
        return day;
      }
    } catch (DateTimeParseException e) {
      // said below
    }
    throw invalid("'" + name + "' must be a day such as 2030-12-31.");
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
    return days.intersect(
        new TimeRange(
            isTime(from) ? instant("from", from).minus(1, ChronoUnit.MICROS) : null,
            end != null && StoredInstant.isStorable(end) ? end : null));
  }

  private static boolean isTime(String value) {
    return value != null && value.contains(":");
  }

  /**
   * A cursor, as a page's Link header gives it.
   *
   * @param decode empty for what is none
   * @throws ProblemException 400 {@code invalid-parameter}
   */
  public static <C> C cursor(String after, Function<String, Optional<C>> decode) {
    String text = orNull(after);
    if (text == null) {
      return null;
    }
    return decode
        .apply(text)
        .orElseThrow(() -> invalid("'after' must come from the Link header of this list."));
  }

  /** Decodes a cursor that is the id of the last item. */
  public static Optional<String> idCursor(String text) {
    return Optional.of(text).filter(Identifiers::isWellFormed);
  }

  private static String trimmedOrNull(String value) {
    return value == null ? null : orNull(value.strip());
  }

  private static String orNull(String value) {
    return value == null || value.isEmpty() ? null : value;
  }

  private static ProblemException invalid(String detail) {
    return new ProblemException(CommonProblem.INVALID_PARAMETER, detail);
  }
}
