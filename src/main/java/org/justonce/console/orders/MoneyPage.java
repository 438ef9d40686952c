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
import org.justonce.console.page.Asked;
import org.justonce.console.page.ConsolePage;
import org.justonce.order.report.MoneyByDay;
import org.justonce.order.report.MoneyCheck;
import org.justonce.order.report.MoneyDays;
import org.justonce.order.report.MoneyFigure;
import org.justonce.order.report.MoneyOfDay;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;
import org.justonce.spreadsheet.TableFormat;

/** The money by day in the console, its totals, and the comparison with the orders. */
@Named("money")
@RequestScoped
public class MoneyPage {

  @Inject private MoneyByDay money;
  @Inject private MoneyFiles files;

  private MoneyDays days;
  private List<MoneyOfDay> items = List.of();
  private List<MoneyCheck> checks;

  /** Reads the days that the address names, or gives their sums or their movements as a file. */
  public void load() throws IOException {
    days =
        ConsolePage.orTell(
            () -> MoneyDays.read(Asked.text("from"), Asked.text("to"), Asked.tenant()), null);
    if (days == null) {
      return;
    }
    Optional<TableFormat> format = Asked.format();
    if (format.isPresent() && sendFile(format.get())) {
      return;
    }
    items = days.list(money);
    if (isCheckable() && isAskedFor("check")) {
      checks = days.check(money);
    }
  }

  private boolean sendFile(TableFormat format) throws IOException {
    Locale language = ConsolePage.language();
    return isAskedFor("movements")
        ? ConsolePage.sendOrTell(
            () ->
                files.ofMovements(
                    new MoneyFiles.Movements(days, null, null, true), format, language),
            format,
            MoneyFiles.nameOf(days) + "-movements")
        : ConsolePage.sendOrTell(
            () -> files.ofDays(days, format, language), format, MoneyFiles.nameOf(days));
  }

  private static boolean isAskedFor(String name) {
    return Boolean.parseBoolean(ConsolePage.request().getParameter(name));
  }

  /** Null when the address is not understood. */
  public MoneyDays getDays() {
    return days;
  }

  /** Of this page with these days alone. */
  public String getAddress() {
    return Address.of("money", "from", days.from())
        + "&"
        + Address.pair("to", days.to())
        + days.tenant().only().map(name -> "&" + Address.pair("tenant", name)).orElse("");
  }

  public List<MoneyOfDay> getItems() {
    return items;
  }

  /** One for each currency. */
  public List<MoneyOfDay> getTotals() {
    return MoneyOfDay.totals(items);
  }

  public MoneyFigure[] getFigures() {
    return MoneyFigure.values();
  }

  /** Null unless they were asked for. */
  public List<MoneyCheck> getChecks() {
    return checks;
  }

  /** Whether the orders of these days agree with their movements. */
  public boolean isRight() {
    return checks.stream().map(MoneyCheck::difference).allMatch(BigInteger.ZERO::equals);
  }

  /** Null for all. */
  public String getTenant() {
    return days.tenant().only().orElse(null);
  }

  /** The check reads the orders of all tenants. */
  public boolean isCheckable() {
    return days.tenant().isAll() && CurrentCaller.get().isAtLeast(Roles.OPS);
  }
}
