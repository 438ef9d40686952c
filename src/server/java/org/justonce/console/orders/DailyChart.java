package org.justonce.console.orders;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.justonce.accounting.journal.Statement;
import org.justonce.accounting.journal.StatementFigure;
import org.justonce.accounting.report.ReportPeriod;
import org.justonce.business.BusinessTime;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.Chart;

/** Charts a statement's figures for each day of a period. */
public final class DailyChart {

  private DailyChart() {}

  /** Refunds and disputes are negative, as in the statement. */
  public static Chart of(
      String title, Statement statement, ReportPeriod period, StatementFigure... figures) {
    String currency = statement.currency();
    List<LocalDate> days = period.from().datesUntil(period.to().plusDays(1)).toList();
    List<Chart.Figure> totals = new ArrayList<>();
    List<Chart.Line> lines = new ArrayList<>();
    for (StatementFigure figure : figures) {
      List<Double> values =
          days.stream()
              .map(day -> Amounts.decimal(statement.sumOfDay(figure, day), currency).doubleValue())
              .toList();
      totals.add(
          new Chart.Figure(figure.title(), Amounts.format(statement.total(figure), currency)));
      lines.add(new Chart.Line(figure.title(), values, Amounts.decimal(0, currency).scale()));
    }
    List<String> labels = days.stream().map(LocalDate::toString).toList();
    return new Chart(title, totals, BusinessTime.withZoneName("Day"), labels, lines);
  }
}
