package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.justonce.admin.ReconciliationExport;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.PageParameters;
import org.justonce.console.page.PageUrls;
import org.justonce.order.report.DailyTotals;
import org.justonce.order.report.ReconciliationCheck;
import org.justonce.order.report.ReconciliationReport;
import org.justonce.order.report.ReportColumn;
import org.justonce.order.report.ReportPeriod;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;
import org.justonce.spreadsheet.TableFormat;

/** The console's reconciliation page: daily totals, and their comparison with the orders. */
@Named("money")
@RequestScoped
public class MoneyPage {

  @Inject private ReconciliationReport dailyReport;
  @Inject private ReconciliationExport exports;

  private ReportPeriod days;
  private List<DailyTotals> items = List.of();
  private List<ReconciliationCheck> checks;

  /** Loads the daily totals, or sends totals or movements as a file if the URL asks for one. */
  public void load() throws IOException {
    days =
        ConsolePage.searchOrShowError(
            () ->
                ReportPeriod.read(
                    PageParameters.text("from"),
                    PageParameters.text("to"),
                    PageParameters.tenant()),
            null);
    if (days == null) {
      return;
    }
    Optional<TableFormat> format = PageParameters.exportFormat();
    if (format.isPresent() && sendFile(format.get())) {
      return;
    }
    items = days.dailyTotals(dailyReport);
    if (isCheckable() && isFlagSet("check")) {
      checks = days.check(dailyReport);
    }
  }

  private boolean sendFile(TableFormat format) throws IOException {
    Locale language = ConsolePage.language();
    return isFlagSet("movements")
        ? ConsolePage.trySendFile(
            () ->
                exports.exportMovements(
                    new ReconciliationExport.MovementSelection(days, null, null, true),
                    format,
                    language),
            format,
            ReconciliationExport.fileNameOf(days) + "-movements")
        : ConsolePage.trySendFile(
            () -> exports.exportDailyTotals(days, format, language),
            format,
            ReconciliationExport.fileNameOf(days));
  }

  private static boolean isFlagSet(String name) {
    return Boolean.parseBoolean(ConsolePage.request().getParameter(name));
  }

  /** Returns the selected date range, or null if the URL parameters are invalid. */
  public ReportPeriod getDays() {
    return days;
  }

  /** Returns this page's URL with only the date range and the tenant as parameters. */
  public String getUrl() {
    return PageUrls.of("money", "from", days.from())
        + "&"
        + PageUrls.parameter("to", days.to())
        + days.tenant()
            .singleTenant()
            .map(name -> "&" + PageUrls.parameter("tenant", name))
            .orElse("");
  }

  public List<DailyTotals> getItems() {
    return items;
  }

  /** Returns one total per currency. */
  public List<DailyTotals> getTotals() {
    return DailyTotals.totals(items);
  }

  public ReportColumn[] getColumns() {
    return ReportColumn.values();
  }

  /** Returns the comparison of the totals with the orders, or null if it was not requested. */
  public List<ReconciliationCheck> getChecks() {
    return checks;
  }

  /** Whether the orders of these days agree with their payments, refunds and disputes. */
  public boolean isBalanced() {
    return checks.stream().map(ReconciliationCheck::difference).allMatch(BigInteger.ZERO::equals);
  }

  /** Returns the selected tenant, or null for all tenants. */
  public String getTenant() {
    return days.tenant().singleTenant().orElse(null);
  }

  /** Whether the comparison is available: it needs the ops role and no tenant filter. */
  public boolean isCheckable() {
    return days.tenant().isAll() && CurrentCaller.get().isAtLeast(Roles.OPS);
  }
}
