package org.justonce.accounting.report;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.justonce.business.BusinessTime;
import org.justonce.business.TenantScope;
import org.justonce.node.paging.TimeParameter;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;

/** The tenant and the days of a reconciliation report, in the business time zone, inclusive. */
public record ReportPeriod(LocalDate from, LocalDate to, TenantScope tenant) {

  private static final int DEFAULT_DAYS = 31;
  private static final int MAX_DAYS = 366;

  /**
   * Reads the query parameters {@code from} and {@code to}. By default the period ends today and is
   * 31 days long.
   *
   * @throws ProblemException 400 {@code invalid-parameter}, also for more than 366 days
   */
  public static ReportPeriod read(String from, String to, TenantScope tenant) {
    LocalDate first = TimeParameter.day("from", from);
    LocalDate last = TimeParameter.day("to", to);
    if (last == null) {
      last = BusinessTime.today();
    }
    if (first == null) {
      first = last.minusDays(DEFAULT_DAYS - 1);
    }
    if (first.isAfter(last)) {
      throw invalidParameter("'from' must not be after 'to', which is today if it is left out.");
    }
    if (first.plusDays(MAX_DAYS).compareTo(last) <= 0) {
      throw invalidParameter("'from' must be at most " + (MAX_DAYS - 1) + " days before 'to'.");
    }
    return new ReportPeriod(first, last, tenant);
  }

  /**
   * Returns the sums of each day, latest day first.
   *
   * <p>Transaction: one for each day, so that a report for a whole year does not time out.
   */
  public List<DailyTotals> dailyTotals(ReconciliationReport report) {
    return daysDescending().flatMap(day -> report.sums(tenant, day).stream()).toList();
  }

  /** Checks the report against all tenants' order balances. Transaction: one for each day. */
  public List<ReconciliationCheck> check(ReconciliationReport report) {
    return ReconciliationCheck.totals(
        daysDescending().flatMap(day -> report.check(day).stream()).toList());
  }

  /** Returns the findings of all tenants, latest day first. Transaction: one for each day. */
  public List<MoneyFinding> findings(ReconciliationReport report) {
    return daysDescending().flatMap(day -> report.findings(day).stream()).distinct().toList();
  }

  private Stream<LocalDate> daysDescending() {
    return Stream.iterate(to, day -> !day.isBefore(from), day -> day.minusDays(1));
  }

  private static ProblemException invalidParameter(String detail) {
    return new ProblemException(CommonProblem.INVALID_PARAMETER, detail);
  }
}
