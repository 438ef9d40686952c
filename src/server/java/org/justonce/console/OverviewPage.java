package org.justonce.console;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.justonce.accounting.journal.JournalQueries;
import org.justonce.accounting.journal.Statement;
import org.justonce.accounting.journal.StatementFigure;
import org.justonce.accounting.report.ReportPeriod;
import org.justonce.business.BusinessTime;
import org.justonce.console.orders.DailyChart;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.Chart;
import org.justonce.console.page.Concern;
import org.justonce.console.page.ConsolePage;
import org.justonce.dialect.StoreFailure;
import org.justonce.inquiry.HourlyStatistic;
import org.justonce.inquiry.HourlyStatisticsStore;
import org.justonce.node.paging.Paging;
import org.justonce.node.paging.Sort;
import org.justonce.order.query.OrderList;
import org.justonce.platform.Database;
import org.justonce.security.CurrentCaller;

/** The figures on the first page of the console. The page opens also when they cannot be read. */
@Named("overview")
@RequestScoped
public class OverviewPage {

  private static final int TREND_DAYS = 30;
  private static final int MAX_OVERDUE_COUNT = 1000;
  private static final int MAX_OVERDUE_LISTED = 4;

  @Inject private JournalQueries journal;
  @Inject private OrderList orders;
  @Inject private HourlyStatisticsStore figures;
  @Inject private Database database;

  private List<Statement> statements;
  private List<OrderList.Row> overdue;
  private List<Duplicates> duplicates = List.of();
  private ReportPeriod period;

  /**
   * What one layer has stopped today.
   *
   * @param recognizedBy what these duplicates had in common with the original
   */
  public record Duplicates(String layer, String recognizedBy, String count) {}

  /** Duplicates are not counted by tenant, so an operator of one tenant does not see them. */
  public void load() {
    LocalDate today = BusinessTime.today();
    period = new ReportPeriod(today.minusDays(TREND_DAYS - 1), today, CurrentCaller.scope());
    try {
      if (CurrentCaller.scope().isAll()) {
        duplicates =
            List.of(
                duplicates("api", "Same idempotency key", HourlyStatistic.API_DUPLICATES),
                duplicates("domain", "Same reference", HourlyStatistic.DOMAIN_DUPLICATES),
                duplicates("message", "Same message id", HourlyStatistic.MESSAGE_DUPLICATES));
      }
      overdue =
          orders.inState(OrderList.State.OVERDUE, new Paging(Sort.OLDEST, null, MAX_OVERDUE_COUNT));
      statements = ConsolePage.searchOrShowError(this::readStatements, null);
    } catch (RuntimeException e) {
      if (database.classify(e) == StoreFailure.OTHER) {
        throw e;
      }
    }
  }

  private List<Statement> readStatements() {
    return journal.byValueDate(period).stream()
        .sorted(Comparator.comparingInt(each -> -each.days().size()))
        .toList();
  }

  private Duplicates duplicates(String layer, String recognizedBy, HourlyStatistic figure) {
    long count =
        figures.ofDay(figure, BusinessTime.today()).stream().mapToLong(Long::longValue).sum();
    return new Duplicates(layer, recognizedBy, String.format(Locale.ENGLISH, "%,d", count));
  }

  /**
   * The last 30 days in each currency; null if they cannot be read. The first is the main currency,
   * in which money has moved on the most days.
   */
  public List<Statement> getStatements() {
    return statements;
  }

  public String sumOf(Statement statement, StatementFigure figure, int daysAgo) {
    return Amounts.format(
        statement.sumOfDay(figure, period.to().minusDays(daysAgo)), statement.currency());
  }

  /** The figures that add up to the main currency's net change. Rare ones are left out if zero. */
  public List<StatementFigure> getFiguresOfToday() {
    Stream<StatementFigure> rare =
        Stream.of(StatementFigure.DISPUTED, StatementFigure.REVERSED, StatementFigure.REALLOCATED)
            .filter(figure -> statements.get(0).sumOfDay(figure, period.to()).signum() != 0);
    return Stream.concat(Stream.of(StatementFigure.RECEIVED, StatementFigure.REFUNDED), rare)
        .toList();
  }

  public List<Chart> getCharts() {
    String title = "Last 30 days";
    return List.of(DailyChart.of(title, statements.get(0), period, StatementFigure.NET));
  }

  /** The oldest overdue invoices; null if they cannot be read. */
  public List<OrderList.Row> getOldestOverdue() {
    return overdue == null ? null : overdue.stream().limit(MAX_OVERDUE_LISTED).toList();
  }

  public String getOverdueSums() {
    return Amounts.formatSums(overdue, OrderList.Row::currency, OrderList.Row::openMinor);
  }

  public String getOverdueCount() {
    return (overdue.size() < MAX_OVERDUE_COUNT ? "" : "the oldest ")
        + Concern.countWithNoun(overdue.size(), "invoice");
  }

  public List<Duplicates> getDuplicates() {
    return duplicates;
  }
}
