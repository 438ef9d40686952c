package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Objects;
import java.util.Optional;
import org.justonce.accounting.report.MoneyMovement;
import org.justonce.accounting.report.ReconciliationReport;
import org.justonce.accounting.report.ReportPeriod;
import org.justonce.admin.ReconciliationExport;
import org.justonce.business.BusinessTime;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.PageParameters;
import org.justonce.console.page.PagedList;
import org.justonce.node.paging.ListCursor;
import org.justonce.spreadsheet.TableFormat;

/** The console's list of the payments, refunds and disputes of one day. */
@Named("moneyDay")
@RequestScoped
public class MoneyDayPage extends PagedList<MoneyMovement> {

  @Inject private ReconciliationReport dailyReport;
  @Inject private ReconciliationExport exports;

  /** Loads a page of the list, or sends the whole day as a file if the URL asks for one. */
  public void load() throws IOException {
    loadPage(
        limit ->
            dailyReport.movementsOfDay(
                PageParameters.tenant(),
                day(),
                PageParameters.text("provider"),
                PageParameters.text("currency"),
                PageParameters.cursor(ListCursor::decode),
                limit),
        last -> last.cursor().encode());
    Optional<TableFormat> format = PageParameters.exportFormat();
    if (format.isPresent() && !ConsolePage.isSearchRejected()) {
      LocalDate day = day();
      ConsolePage.trySendFile(
          () ->
              exports.exportMovements(
                  new ReconciliationExport.MovementSelection(
                      new ReportPeriod(day, day, PageParameters.tenant()),
                      PageParameters.text("provider"),
                      PageParameters.text("currency"),
                      true),
                  format.get(),
                  ConsolePage.language()),
          format.get(),
          ReconciliationExport.fileNameOf(day));
    }
  }

  private static LocalDate day() {
    return Objects.requireNonNullElseGet(PageParameters.day("day"), BusinessTime::today);
  }
}
