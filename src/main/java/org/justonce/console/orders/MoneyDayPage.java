package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Objects;
import java.util.Optional;
import org.justonce.admin.MoneyFiles;
import org.justonce.application.BusinessTime;
import org.justonce.application.paging.ListCursor;
import org.justonce.application.paging.QueryParameter;
import org.justonce.console.page.Asked;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.PagedList;
import org.justonce.order.report.MoneyByDay;
import org.justonce.order.report.MoneyDays;
import org.justonce.order.report.MoneyMovement;
import org.justonce.spreadsheet.TableFormat;

/** The console's list of the payments, refunds and disputes of one day. */
@Named("moneyDay")
@RequestScoped
public class MoneyDayPage extends PagedList<MoneyMovement> {

  @Inject private MoneyByDay money;
  @Inject private MoneyFiles files;

  /** Loads a page of the list, or sends the whole day as a file if the URL asks for one. */
  public void load() throws IOException {
    loadPage(
        limit ->
            money.ofDay(
                Asked.tenant(),
                day(),
                Asked.text("provider"),
                Asked.text("currency"),
                QueryParameter.cursor(Asked.text("after"), ListCursor::decode),
                limit),
        last -> last.cursor().encode());
    Optional<TableFormat> format = Asked.format();
    if (format.isPresent() && !ConsolePage.isSearchRefused()) {
      LocalDate day = day();
      ConsolePage.sendOrTell(
          () ->
              files.ofMovements(
                  new MoneyFiles.Movements(
                      new MoneyDays(day, day, Asked.tenant()),
                      Asked.text("provider"),
                      Asked.text("currency"),
                      true),
                  format.get(),
                  ConsolePage.language()),
          format.get(),
          MoneyFiles.nameOf(day));
    }
  }

  private static LocalDate day() {
    return Objects.requireNonNullElseGet(Asked.day("day"), BusinessTime::today);
  }
}
