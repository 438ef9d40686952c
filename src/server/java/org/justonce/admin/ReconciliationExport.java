package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.justonce.accounting.report.DailyTotals;
import org.justonce.accounting.report.MoneyMovement;
import org.justonce.accounting.report.ReconciliationReport;
import org.justonce.accounting.report.ReportColumn;
import org.justonce.accounting.report.ReportPeriod;
import org.justonce.business.BusinessTime;
import org.justonce.node.paging.ListCursor;
import org.justonce.order.query.OrderList;
import org.justonce.spreadsheet.TableFormat;
import org.justonce.spreadsheet.TableWriter;

/**
 * Exports the reconciliation report as CSV or xlsx, for comparison with providers' statements.
 * Amounts are decimal numbers in the format of the given language.
 */
@ApplicationScoped
public class ReconciliationExport {

  private static final int PAGE_SIZE = 5000;

  private static final List<String> CSV_MOVEMENT_TITLES =
      List.of(
          "at",
          "type",
          "state",
          "countsAs",
          "provider",
          "providerRef",
          "refundOrDisputeRef",
          "orderId",
          "currency",
          "amount");

  @Inject private ReconciliationReport report;
  @Inject private OrderList orders;

  /** An xlsx file has readable titles. CSV keeps the API's field names, because scripts read it. */
  private static List<String> xlsxMovementTitles() {
    return List.of(
        BusinessTime.withZoneName("Time"),
        "Type",
        "Status",
        "Counts as",
        "Provider",
        "Payment reference",
        "Refund or dispute",
        "Order",
        "Currency",
        "Amount",
        "Money in or out");
  }

  private static List<String> xlsxDayTitles() {
    return Stream.of(
            Stream.of(BusinessTime.withZoneName("Day"), "Provider", "Currency"),
            Stream.of(ReportColumn.values()).map(ReportColumn::title),
            Stream.of("Unreadable"))
        .flatMap(titles -> titles)
        .toList();
  }

  /**
   * Exports the daily totals of {@link ReportPeriod#dailyTotals}.
   *
   * @return a temporary file, to be deleted by the caller
   */
  public Path exportDailyTotals(ReportPeriod days, TableFormat format, Locale language)
      throws IOException {
    List<DailyTotals> dailyTotals = days.dailyTotals(report);
    return format.write(
        "Days",
        language,
        table -> {
          List<String> titles = new ArrayList<>(List.of("day", "provider", "currency"));
          for (ReportColumn column : ReportColumn.values()) {
            titles.add(column.jsonName());
          }
          titles.add("unreadable");
          table.write(format == TableFormat.XLSX ? xlsxDayTitles() : titles);
          for (DailyTotals entry : dailyTotals) {
            table.write(row(entry));
          }
        });
  }

  private static List<Object> row(DailyTotals entry) {
    List<Object> cells = new ArrayList<>();
    cells.add(entry.day());
    cells.add(entry.provider());
    cells.add(entry.currency());
    for (ReportColumn column : ReportColumn.values()) {
      cells.add(amount(entry.sum(column), entry.currency()));
    }
    cells.add(entry.unreadable()); // The number of payments whose amount is unreadable.
    return cells;
  }

  /**
   * Selects the money movements to export.
   *
   * @param provider null for any
   * @param currency null for any
   * @param hasReferences whether to add a column of order references, which the API's file lacks
   */
  public record MovementSelection(
      ReportPeriod days, String provider, String currency, boolean hasReferences) {}

  /**
   * Exports the selected movements, oldest first.
   *
   * <p>Transaction: none; each page of movements is read in a separate transaction.
   *
   * @return a temporary file, to be deleted by the caller
   */
  public Path exportMovements(MovementSelection selection, TableFormat format, Locale language)
      throws IOException {
    List<String> titles =
        new ArrayList<>(format == TableFormat.XLSX ? xlsxMovementTitles() : CSV_MOVEMENT_TITLES);
    if (selection.hasReferences()) {
      titles.add(format == TableFormat.XLSX ? "Order reference" : "orderReference");
    }
    ReportPeriod days = selection.days();
    return format.write(
        "Movements",
        language,
        table -> {
          table.write(titles);
          for (LocalDate day : days.from().datesUntil(days.to().plusDays(1)).toList()) {
            writeDay(table, format, selection, day);
          }
        });
  }

  private void writeDay(
      TableWriter table, TableFormat format, MovementSelection selection, LocalDate day)
      throws IOException {
    Function<ListCursor, List<MoneyMovement>> pageAfter =
        cursor ->
            report.movementsOfDay(
                selection.days().tenant(),
                day,
                selection.provider(),
                selection.currency(),
                cursor,
                PAGE_SIZE);
    List<MoneyMovement> page = pageAfter.apply(null);
    while (!page.isEmpty()) {
      Map<String, String> references =
          selection.hasReferences()
              ? orders.references(page.stream().map(MoneyMovement::orderId).toList())
              : Map.of();
      for (MoneyMovement entry : page) {
        List<Object> cells =
            new ArrayList<>(format == TableFormat.XLSX ? rowWithSignedAmount(entry) : row(entry));
        if (selection.hasReferences()) {
          cells.add(references.get(entry.orderId()));
        }
        table.write(cells);
      }
      page = pageAfter.apply(page.get(page.size() - 1).cursor());
    }
  }

  /** The added cell is negative for outgoing money, and empty if no total counts the movement. */
  private static List<Object> rowWithSignedAmount(MoneyMovement entry) {
    List<Object> cells = new ArrayList<>(row(entry));
    long sign = entry.state().type().equals("payment") ? 1 : -1;
    cells.add(
        entry.reportColumnName() == null
            ? null
            : amount(BigInteger.valueOf(sign * entry.amountMinor()), entry.currency()));
    return cells;
  }

  private static List<Object> row(MoneyMovement entry) {
    return Arrays.asList(
        BusinessTime.toExportValue(entry.at()),
        entry.state().type(),
        entry.state().name(),
        entry.reportColumnName(),
        entry.provider(),
        entry.providerRef(),
        entry.reversalRef(),
        entry.orderId(),
        entry.currency(),
        entry.amountMinor() == null
            ? null
            : amount(BigInteger.valueOf(entry.amountMinor()), entry.currency()));
  }

  /** Returns the name, without extension, of a file of daily totals. */
  public static String fileNameOf(ReportPeriod days) {
    return "money-%s-%s".formatted(days.from(), days.to());
  }

  /** Returns the name, without extension, of a file of one day's movements. */
  public static String fileNameOf(LocalDate day) {
    return "money-%s".formatted(day);
  }

  /** Converts minor units to a decimal amount. Returns null if the currency is null. */
  static BigDecimal amount(BigInteger minor, String currency) {
    return currency == null
        ? null
        : new BigDecimal(
            minor, Math.max(0, Currency.getInstance(currency).getDefaultFractionDigits()));
  }
}
