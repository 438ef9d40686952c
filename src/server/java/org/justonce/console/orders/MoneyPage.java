package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.justonce.accounting.report.DailyTotals;
import org.justonce.accounting.report.MoneyFinding;
import org.justonce.accounting.report.ReconciliationCheck;
import org.justonce.accounting.report.ReconciliationReport;
import org.justonce.accounting.report.ReportColumn;
import org.justonce.accounting.report.ReportPeriod;
import org.justonce.admin.ReconciliationExport;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.PageParameters;
import org.justonce.console.page.PageUrls;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;
import org.justonce.spreadsheet.TableFormat;

/** The console's reconciliation page: daily totals, and their comparison with the orders. */
@Named("money")
@RequestScoped
public class MoneyPage {

  @Inject private ReconciliationReport dailyReport;
  @Inject private ReconciliationExport exports;

  private ReportPeriod period;
  private List<DailyTotals> dailyTotals = List.of();
  private List<DailyTotals> totals = List.of();
  private List<ReconciliationCheck> comparisons;
  private List<MoneyFinding> findings = List.of();

  /** Loads the daily totals, or exports them or each payment, refund and dispute ("movement"). */
  public void load() throws IOException {
    period =
        ConsolePage.searchOrShowError(
            () ->
                ReportPeriod.read(
                    PageParameters.text("from"),
                    PageParameters.text("to"),
                    PageParameters.tenant()),
            null);
    if (period == null) {
      return;
    }
    Optional<TableFormat> format = PageParameters.exportFormat();
    if (format.isPresent() && sendFile(format.get())) {
      return;
    }
    dailyTotals = period.dailyTotals(dailyReport);
    totals = DailyTotals.totals(dailyTotals);
    if (isCheckable() && isFlagSet("check")) {
      comparisons = period.check(dailyReport);
      findings = period.findings(dailyReport);
    }
  }

  private boolean sendFile(TableFormat format) throws IOException {
    Locale language = ConsolePage.language();
    return isFlagSet("movements")
        ? ConsolePage.trySendFile(
            () ->
                exports.exportMovements(
                    new ReconciliationExport.MovementSelection(period, null, null, true),
                    format,
                    language),
            format,
            ReconciliationExport.fileNameOf(period) + "-movements")
        : ConsolePage.trySendFile(
            () -> exports.exportDailyTotals(period, format, language),
            format,
            ReconciliationExport.fileNameOf(period));
  }

  private static boolean isFlagSet(String name) {
    return Boolean.parseBoolean(ConsolePage.request().getParameter(name));
  }

  /** Returns the selected date range, or null if the URL parameters are invalid. */
  public ReportPeriod getDays() {
    return period;
  }

  /** Returns this page's URL with only the date range and the tenant as parameters. */
  public String getUrl() {
    return PageUrls.of("money", "from", period.from())
        + "&"
        + PageUrls.parameter("to", period.to())
        + period
            .tenant()
            .singleTenant()
            .map(name -> "&" + PageUrls.parameter("tenant", name))
            .orElse("");
  }

  public List<DailyTotals> getItems() {
    return dailyTotals;
  }

  /** Returns one total per currency. That of the unreadable payments, if any, comes first. */
  public List<DailyTotals> getTotals() {
    return totals;
  }

  public ReportColumn[] getColumns() {
    return ReportColumn.values();
  }

  /** Returns the comparison of the totals with the orders, or null if it was not requested. */
  public List<ReconciliationCheck> getChecks() {
    return comparisons;
  }

  public List<MoneyFinding> getFindings() {
    return findings;
  }

  /** Whether the orders of these days agree with their payments, refunds and disputes. */
  public boolean isBalanced() {
    return comparisons.stream()
        .map(ReconciliationCheck::difference)
        .allMatch(BigInteger.ZERO::equals);
  }

  /** Returns the selected tenant, or null for all tenants. */
  public String getTenant() {
    return period.tenant().singleTenant().orElse(null);
  }

  /** Whether the comparison is available: it needs the ops role and no tenant filter. */
  public boolean isCheckable() {
    return period.tenant().isAll() && CurrentCaller.get().isAtLeast(Roles.OPS);
  }
}
