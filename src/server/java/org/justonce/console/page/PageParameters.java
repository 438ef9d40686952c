package org.justonce.console.page;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.business.BusinessTime;
import org.justonce.business.TenantScope;
import org.justonce.node.paging.ListCursor;
import org.justonce.node.paging.Paging;
import org.justonce.node.paging.Sort;
import org.justonce.node.paging.TimeParameter;
import org.justonce.node.paging.TimeRange;
import org.justonce.node.paging.TimeSlice;
import org.justonce.paging.QueryParameter;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;
import org.justonce.security.CurrentCaller;
import org.justonce.spreadsheet.TableFormat;
import org.justonce.sql.StoredInstant;

/**
 * Reads the URL parameters of the current console page. Values are trimmed, and an empty value is
 * null. An invalid value throws a {@link ProblemException}, 400 {@code invalid-parameter}.
 */
public final class PageParameters {

  private static final Pattern AMOUNT = Pattern.compile("[0-9]{1,18}([.,][0-9]{1,4})?");

  private static final int DEFAULT_SCAN_DAYS = 31;
  private static final String ANY = "ANY";
  private static final String CUT_OFF_DAY = "cutOffDay";

  private PageParameters() {}

  public static String text(String name) {
    return QueryParameter.text(name, ConsolePage.request().getParameter(name));
  }

  public static <E extends Enum<E>> E enumValue(String name, Class<E> type) {
    return QueryParameter.name(name, text(name), type);
  }

  /** Returns the cursor of the current page; null on the first. */
  public static <C> C cursor(Function<String, Optional<C>> decode) {
    return QueryParameter.cursor(text("after"), decode);
  }

  /** Returns the {@code status} parameter, the default if it is absent, or null for "ANY". */
  public static <E extends Enum<E>> E status(E defaultStatus) {
    return ANY.equals(text("status"))
        ? null
        : Objects.requireNonNullElse(
            enumValue("status", defaultStatus.getDeclaringClass()), defaultStatus);
  }

  /** Returns the options of a status filter, including "ANY". */
  public static List<String> statusOptions(Enum<?>[] all) {
    return Stream.concat(Stream.of(ANY), Stream.of(all).map(Enum::name)).toList();
  }

  /** Combines {@link #timeRange(String)} with a sort direction and a cursor (null on page one). */
  public static TimeSlice slice(String prefix, boolean isNewestFirst, String cursor) {
    TimeRange range = timeRange(prefix);
    return new TimeSlice(
        range.after(),
        range.before(),
        isNewestFirst,
        QueryParameter.cursor(cursor, ListCursor::decode));
  }

  public static LocalDate day(String name) {
    return TimeParameter.day(name, text(name));
  }

  /** Reads a decimal amount without a currency. */
  public static BigDecimal amount(String name) {
    String text = text(name);
    if (text != null && !AMOUNT.matcher(text).matches()) {
      throw invalid("'" + name + "' " + Amounts.invalidAmountMessage(null) + ".");
    }
    return text == null ? null : new BigDecimal(text.replace(',', '.'));
  }

  /** Returns the paging for the requested sort order, by default newest first. */
  public static Paging paging(String after, int limit) {
    return new Paging(sort(), after, limit);
  }

  public static Sort sort() {
    return Objects.requireNonNullElse(enumValue("sort", Sort.class), Sort.NEWEST);
  }

  /**
   * Reads the days {@code from} and {@code to}, or else the last {@code hours}. The REST API's two
   * timestamp parameters narrow the range further.
   *
   * @param prefix "created" selects the parameters {@code createdAfter} and {@code createdBefore}
   */
  public static TimeRange timeRange(String prefix) {
    LocalDate from = day("from");
    LocalDate to = day("to");
    if (from != null && to != null && from.isAfter(to)) {
      throw invalid("'from' must not be after the last day.");
    }
    TimeRange days = from == null && to == null ? lastHours() : TimeRange.ofDays(from, to);
    return days.intersect(
        TimeParameter.between(prefix, text(prefix + "After"), text(prefix + "Before")));
  }

  /**
   * Reads the time range like {@link #timeRange(String)}. If the query needs a scan and the range
   * has no start, limits the range to 31 days. A page then shows a warning, and an export says so
   * in its name.
   *
   * @param needsScan whether no index serves the filter
   */
  public static TimeRange timeRange(String prefix, boolean needsScan) {
    TimeRange range = timeRange(prefix);
    if (!needsScan || range.after() != null) {
      return range;
    }
    Instant last = range.before() == null ? StoredInstant.now() : range.before().minusNanos(1);
    LocalDate first =
        LocalDate.ofInstant(last, BusinessTime.zone()).minusDays(DEFAULT_SCAN_DAYS - 1);
    ConsolePage.request().setAttribute(CUT_OFF_DAY, first);
    if (exportFormat().isEmpty()) {
      ConsolePage.warn(
          "This list goes back to " + first + ". Filter by an earlier From day to see more.");
    }
    return range.intersect(TimeRange.ofDays(first, null));
  }

  /** Returns the first day of a list that {@link #timeRange(String, boolean)} has limited. */
  static Optional<LocalDate> cutOffDay() {
    return Optional.ofNullable((LocalDate) ConsolePage.request().getAttribute(CUT_OFF_DAY));
  }

  private static TimeRange lastHours() {
    String hours = text("hours");
    if (hours != null && !hours.matches("[1-9][0-9]{0,3}")) {
      throw invalid("'hours' must be a number such as 24.");
    }
    return hours == null
        ? TimeRange.UNBOUNDED
        : new TimeRange(StoredInstant.now().minus(Duration.ofHours(Long.parseLong(hours))), null);
  }

  /** Returns the requested export format, or empty if the HTML page is requested. */
  public static Optional<TableFormat> exportFormat() {
    String format = ConsolePage.request().getParameter("format");
    return Stream.of(TableFormat.values())
        .filter(candidate -> candidate.name().equalsIgnoreCase(format))
        .findFirst();
  }

  public static ProblemException invalid(String detail) {
    return new ProblemException(CommonProblem.INVALID_PARAMETER, detail);
  }

  /** Returns the tenant filter, limited to the tenants that the operator may see. */
  public static TenantScope tenant() {
    return CurrentCaller.tenantFilter(text("tenant"));
  }
}
