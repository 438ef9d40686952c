package org.justonce.console.page;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.application.BusinessTime;
import org.justonce.application.TenantScope;
import org.justonce.application.paging.ListCursor;
import org.justonce.application.paging.QueryParameter;
import org.justonce.application.paging.TimeSlice;
import org.justonce.inquiry.Paging;
import org.justonce.inquiry.Sort;
import org.justonce.inquiry.Span;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoredInstant;
import org.justonce.security.CurrentCaller;
import org.justonce.spreadsheet.TableFormat;

/**
 * What the address of a list asks for. Blanks around a value are ignored, and an empty one is null.
 * What is not understood is a {@link ProblemException}, 400 {@code invalid-parameter}.
 */
public final class Asked {

  private static final Pattern AMOUNT = Pattern.compile("[0-9]{1,18}([.,][0-9]{1,4})?");

  private static final int USUAL_DAYS = 31;
  private static final String ANY = "ANY";

  private Asked() {}

  public static String text(String name) {
    return QueryParameter.text(name, ConsolePage.request().getParameter(name));
  }

  public static <E extends Enum<E>> E name(String name, Class<E> names) {
    return QueryParameter.name(name, text(name), names);
  }

  /** The parameter {@code status} of a list that shows one status unless asked; null for any. */
  public static <E extends Enum<E>> E status(E usual) {
    return ANY.equals(text("status"))
        ? null
        : Objects.requireNonNullElse(name("status", usual.getDeclaringClass()), usual);
  }

  /** The choices of such a parameter. */
  public static List<String> statuses(Enum<?>[] all) {
    return Stream.concat(Stream.of(ANY), Stream.of(all).map(Enum::name)).toList();
  }

  /** By the days of the filter, and a cursor that is null for the first page. */
  public static TimeSlice slice(String verb, boolean isNewestFirst, String cursor) {
    Span span = span(verb);
    return new TimeSlice(
        span.after(),
        span.before(),
        isNewestFirst,
        QueryParameter.cursor(cursor, ListCursor::decode));
  }

  public static LocalDate day(String name) {
    return QueryParameter.day(name, text(name));
  }

  /** In no certain currency. */
  public static BigDecimal amount(String name) {
    String text = text(name);
    if (text != null && !AMOUNT.matcher(text).matches()) {
      throw invalid("'" + name + "' " + Amounts.rule(null) + ".");
    }
    return text == null ? null : new BigDecimal(text.replace(',', '.'));
  }

  /** The newest first, unless something else is asked for. */
  public static Paging page(String after, int limit) {
    return new Paging(sort(), after, limit);
  }

  public static Sort sort() {
    return Objects.requireNonNullElse(name("sort", Sort.class), Sort.NEWEST);
  }

  /**
   * By {@code from} and {@code to}, else by {@code hours}; and by two instants, as in the API.
   *
   * @param verb with which the names of the instants begin, as in {@code createdAfter}
   */
  public static Span span(String verb) {
    LocalDate from = day("from");
    LocalDate to = day("to");
    if (from != null && to != null && from.isAfter(to)) {
      throw invalid("'from' must not be after the last day.");
    }
    Span days = from == null && to == null ? lastHours() : Span.ofDays(from, to);
    return days.and(new Span(instant(verb + "After"), instant(verb + "Before")));
  }

  /**
   * As {@link #span(String)}, for a list that may have to read all rows in its span. Without a
   * beginning that is its last 31 days, and the page says so.
   *
   * @param readsAll whether no index serves what is asked for
   */
  public static Span span(String verb, boolean readsAll) {
    Span asked = span(verb);
    if (!readsAll || asked.after() != null) {
      return asked;
    }
    Instant last = asked.before() == null ? StoredInstant.now() : asked.before().minusNanos(1);
    LocalDate first = LocalDate.ofInstant(last, BusinessTime.zone()).minusDays(USUAL_DAYS - 1);
    if (format().isEmpty()) {
      ConsolePage.warn(
          "This list goes back to " + first + ". Choose an earlier From day to see more.");
    }
    return asked.and(Span.ofDays(first, null));
  }

  private static Span lastHours() {
    String hours = text("hours");
    if (hours != null && !hours.matches("[1-9][0-9]{0,3}")) {
      throw invalid("'hours' must be a number such as 24.");
    }
    return hours == null
        ? Span.ALWAYS
        : new Span(StoredInstant.now().minus(Duration.ofHours(Long.parseLong(hours))), null);
  }

  private static Instant instant(String name) {
    return QueryParameter.instant(name, text(name));
  }

  /** In which the list is wanted as a file; empty for the page. */
  public static Optional<TableFormat> format() {
    String format = ConsolePage.request().getParameter("format");
    return Stream.of(TableFormat.values())
        .filter(one -> one.name().equalsIgnoreCase(format))
        .findFirst();
  }

  public static ProblemException invalid(String detail) {
    return new ProblemException(CommonProblem.INVALID_PARAMETER, detail);
  }

  /** As {@link CurrentCaller#tenantFilter}. */
  public static TenantScope tenant() {
    return CurrentCaller.tenantFilter(text("tenant"));
  }
}
