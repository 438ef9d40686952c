package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.justonce.admin.MoneyFiles;
import org.justonce.console.page.Address;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.PageParameters;
import org.justonce.order.report.MoneyByDay;
import org.justonce.order.report.MoneyCheck;
import org.justonce.order.report.MoneyDays;
import org.justonce.order.report.MoneyFigure;
import org.justonce.order.report.MoneyOfDay;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;
import org.justonce.spreadsheet.TableFormat;

/** The console's reconciliation page: daily totals, and their comparison with the orders. */
@Named("money")
@RequestScoped
public class MoneyPage {

  @Inject private MoneyByDay dailyReport;
  @Inject private MoneyFiles exports;

  private MoneyDays days;
  private List<MoneyOfDay> items = List.of();
  private List<MoneyCheck> checks;

  /** Loads the daily totals, or sends totals or movements as a file if the URL asks for one. */
  public void load() throws IOException {
    days =
        ConsolePage.searchOrShowError(
            () ->
                MoneyDays.read(
                    PageParameters.text("from"),
                    PageParameters.text("to"),
                    PageParameters.tenant()),
            null);
    if (days == null) {
      return;
    }
    Optional<TableFormat> format = PageParameters.format();
    if (format.isPresent() && sendFile(format.get())) {
      return;
    }
    items = days.list(dailyReport);
    if (isCheckable() && isFlagSet("check")) {
      checks = days.check(dailyReport);
    }
  }

  private boolean sendFile(TableFormat format) throws IOException {
    Locale language = ConsolePage.language();
    return isFlagSet("movements")
        ? ConsolePage.trySend(
            () ->
                exports.exportMovements(
                    new MoneyFiles.MovementSelection(days, null, null, true), format, language),
            format,
            MoneyFiles.nameOf(days) + "-movements")
        : ConsolePage.trySend(
            () -> exports.exportDailyTotals(days, format, language),
            format,
            MoneyFiles.nameOf(days));
  }

  private static boolean isFlagSet(String name) {
    return Boolean.parseBoolean(ConsolePage.request().getParameter(name));
  }

  /** Returns the selected date range, or null if the URL parameters are invalid. */
  public MoneyDays getDays() {
    return days;
  }

  /** Returns this page's URL with only the date range and the tenant as parameters. */
  public String getAddress() {
    return Address.of("money", "from", days.from())
        + "&"
        + Address.pair("to", days.to())
        + days.tenant().only().map(name -> "&" + Address.pair("tenant", name)).orElse("");
  }

  public List<MoneyOfDay> getItems() {
    return items;
  }

  /** Returns one total per currency. */
  public List<MoneyOfDay> getTotals() {
    return MoneyOfDay.totals(items);
  }

  public MoneyFigure[] getFigures() {
    return MoneyFigure.values();
  }

  /** Returns the comparison of the totals with the orders, or null if it was not requested. */
  public List<MoneyCheck> getChecks() {
    return checks;
  }

  /** Whether the orders of these days agree with their payments, refunds and disputes. */
  public boolean isBalanced() {
    return checks.stream().map(MoneyCheck::difference).allMatch(BigInteger.ZERO::equals);
  }

  /** Returns the selected tenant, or null for all tenants. */
  public String getTenant() {
    return days.tenant().only().orElse(null);
  }

  /** Whether the comparison is available. It always reads the orders of all tenants. */
  public boolean isCheckable() {
    return days.tenant().isAll() && CurrentCaller.get().isAtLeast(Roles.OPS);
  }
}
