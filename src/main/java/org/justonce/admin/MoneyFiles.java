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
import org.justonce.application.BusinessTime;
import org.justonce.application.paging.ListCursor;
import org.justonce.inquiry.OrderList;
import org.justonce.order.report.MoneyByDay;
import org.justonce.order.report.MoneyDays;
import org.justonce.order.report.MoneyFigure;
import org.justonce.order.report.MoneyMovement;
import org.justonce.order.report.MoneyOfDay;
import org.justonce.spreadsheet.TableFormat;
import org.justonce.spreadsheet.TableWriter;

/**
 * The money of days in files, to lay beside those of providers: amounts are decimal numbers, as the
 * given language writes them.
 */
@ApplicationScoped
public class MoneyFiles {

  private static final int PAGE = 5000;

  private static final List<String> MOVEMENT =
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

  @Inject private MoneyByDay money;
  @Inject private OrderList orders;

  /** CSV files are read by scripts too and have the names of the API; xlsx files are for people. */
  private static List<String> plainMovement() {
    return List.of(
        BusinessTime.titled("Time"),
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

  private static List<String> plainDay() {
    return Stream.of(
            Stream.of(BusinessTime.titled("Day"), "Provider", "Currency"),
            Stream.of(MoneyFigure.values()).map(MoneyFigure::title),
            Stream.of("Unreadable"))
        .flatMap(titles -> titles)
        .toList();
  }

  /**
   * The sums of the days, as {@link MoneyDays#list}.
   *
   * @return a temporary file, to be deleted by the caller
   */
  public Path ofDays(MoneyDays days, TableFormat format, Locale language) throws IOException {
    List<MoneyOfDay> found = days.list(money);
    return format.write(
        "Days",
        language,
        table -> {
          List<String> titles = new ArrayList<>(List.of("day", "provider", "currency"));
          for (MoneyFigure figure : MoneyFigure.values()) {
            titles.add(figure.wireName());
          }
          titles.add("unreadable");
          table.write(format == TableFormat.XLSX ? plainDay() : titles);
          for (MoneyOfDay one : found) {
            table.write(row(one));
          }
        });
  }

  private static List<Object> row(MoneyOfDay one) {
    List<Object> cells = new ArrayList<>();
    cells.add(one.day());
    cells.add(one.provider());
    cells.add(one.currency());
    for (MoneyFigure figure : MoneyFigure.values()) {
      cells.add(amount(one.sum(figure), one.currency()));
    }
    cells.add(one.unreadable());
    return cells;
  }

  /**
   * Which movements a file has.
   *
   * @param provider null for any
   * @param currency null for any
   * @param hasReferences whether a last column names each order; the API's file has fixed columns
   */
  public record Movements(
      MoneyDays days, String provider, String currency, boolean hasReferences) {}

  /**
   * All movements of the days, the first ones first, as {@link MoneyByDay#ofDay}.
   *
   * <p>Transaction: none; each page of movements has its own.
   *
   * @return a temporary file, to be deleted by the caller
   */
  public Path ofMovements(Movements wanted, TableFormat format, Locale language)
      throws IOException {
    List<String> titles = new ArrayList<>(format == TableFormat.XLSX ? plainMovement() : MOVEMENT);
    if (wanted.hasReferences()) {
      titles.add(format == TableFormat.XLSX ? "Order reference" : "orderReference");
    }
    MoneyDays days = wanted.days();
    return format.write(
        "Movements",
        language,
        table -> {
          table.write(titles);
          for (LocalDate day : days.from().datesUntil(days.to().plusDays(1)).toList()) {
            writeDay(table, format, wanted, day);
          }
        });
  }

  private void writeDay(TableWriter table, TableFormat format, Movements wanted, LocalDate day)
      throws IOException {
    Function<ListCursor, List<MoneyMovement>> after =
        cursor ->
            money.ofDay(
                wanted.days().tenant(), day, wanted.provider(), wanted.currency(), cursor, PAGE);
    List<MoneyMovement> page = after.apply(null);
    while (!page.isEmpty()) {
      Map<String, String> references =
          wanted.hasReferences()
              ? orders.references(page.stream().map(MoneyMovement::orderId).toList())
              : Map.of();
      for (MoneyMovement one : page) {
        List<Object> cells = new ArrayList<>(format == TableFormat.XLSX ? withSign(one) : row(one));
        if (wanted.hasReferences()) {
          cells.add(references.get(one.orderId()));
        }
        table.write(cells);
      }
      page = after.apply(page.get(page.size() - 1).cursor());
    }
  }

  /**
   * With a cell that can be added up: what went back has a minus, and what counts nowhere is empty.
   */
  private static List<Object> withSign(MoneyMovement one) {
    List<Object> cells = new ArrayList<>(row(one));
    long sign = one.state().type().equals("payment") ? 1 : -1;
    cells.add(
        one.countsAs() == null
            ? null
            : amount(BigInteger.valueOf(sign * one.amountMinor()), one.currency()));
    return cells;
  }

  private static List<Object> row(MoneyMovement one) {
    return Arrays.asList(
        BusinessTime.cell(one.at()),
        one.state().type(),
        one.state().name(),
        one.countsAs(),
        one.provider(),
        one.providerRef(),
        one.backRef(),
        one.orderId(),
        one.currency(),
        one.amountMinor() == null
            ? null
            : amount(BigInteger.valueOf(one.amountMinor()), one.currency()));
  }

  /** How a file with the sums of days is called, without its extension. */
  public static String nameOf(MoneyDays days) {
    return "money-%s-%s".formatted(days.from(), days.to());
  }

  /** How a file with the movements of a day is called, without its extension. */
  public static String nameOf(LocalDate day) {
    return "money-%s".formatted(day);
  }

  /** Null without a currency. */
  private static BigDecimal amount(BigInteger minor, String currency) {
    return currency == null
        ? null
        : new BigDecimal(
            minor, Math.max(0, Currency.getInstance(currency).getDefaultFractionDigits()));
  }
}
