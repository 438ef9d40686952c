package org.justonce.console;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.justonce.business.BusinessTime;
import org.justonce.console.page.Chart;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.Labels;
import org.justonce.console.page.PageParameters;
import org.justonce.inquiry.HourlyStatistic;
import org.justonce.inquiry.HourlyStatisticsStore;

/** The console page that charts a day's hourly statistics against the previous day and week. */
@Named("hours")
@RequestScoped
public class HoursPage {

  private static final int DAYS_PER_WEEK = 7;

  @Inject private HourlyStatisticsStore store;

  private LocalDate day = BusinessTime.today();

  /** Reads the {@code day} parameter, which defaults to today. */
  public void load() {
    day = ConsolePage.searchOrShowError(HoursPage::requestedDay, day);
  }

  private static LocalDate requestedDay() {
    LocalDate today = BusinessTime.today();
    LocalDate earliestDay =
        today.minusDays(HourlyStatisticsStore.RETENTION.toDays() - DAYS_PER_WEEK - 1);
    LocalDate day = Objects.requireNonNullElse(PageParameters.day("day"), today);
    if (day.isAfter(today) || day.isBefore(earliestDay)) {
      throw PageParameters.invalid("'day' must be between %s and today.".formatted(earliestDay));
    }
    return day;
  }

  public LocalDate getDay() {
    return day;
  }

  public List<Chart> getCharts() {
    return Stream.of(HourlyStatistic.values()).map(this::chart).toList();
  }

  private Chart chart(HourlyStatistic statistic) {
    boolean isToday = day.equals(BusinessTime.today());
    return Chart.ofDays(
        new Labels().of(statistic),
        List.of(
            series(isToday ? "Today" : "This day", statistic, 0),
            series(isToday ? "Yesterday" : "Day before", statistic, 1),
            series("Week before", statistic, DAYS_PER_WEEK)),
        isToday);
  }

  private Chart.Line series(String name, HourlyStatistic statistic, int daysBack) {
    return new Chart.Line(
        name,
        store.ofDay(statistic, day.minusDays(daysBack)).stream().map(Long::doubleValue).toList());
  }
}
