package org.justonce.console;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Locale;
import org.justonce.accounting.report.DailyTotals;
import org.justonce.accounting.report.ReconciliationReport;
import org.justonce.application.BusinessTime;
import org.justonce.console.page.Chart;
import org.justonce.inquiry.HourlyStatistic;
import org.justonce.inquiry.HourlyStatisticsStore;
import org.justonce.platform.Database;
import org.justonce.platform.StoreFailure;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;

/**
 * Today's figures on the first page of the console. The page opens also when they cannot be read.
 */
@Named("overview")
@RequestScoped
public class OverviewPage {

  @Inject private ReconciliationReport money;
  @Inject private HourlyStatisticsStore figures;
  @Inject private HoursPage hours;
  @Inject private Database database;

  private List<DailyTotals> totals = List.of();
  private List<Duplicates> duplicates = List.of();
  private List<Chart> charts = List.of();
  private boolean isComplete;

  /**
   * What one layer has stopped today.
   *
   * @param recognizedBy what these duplicates had in common with the original
   */
  public record Duplicates(String layer, String recognizedBy, String count) {}

  /** Duplicates are not counted by tenant, so an operator of one tenant does not see them. */
  public void load() {
    try {
      if (CurrentCaller.scope().isAll()) {
        duplicates =
            List.of(
                duplicates("api", "Same idempotency key", HourlyStatistic.API_DUPLICATES),
                duplicates("domain", "Same reference", HourlyStatistic.DOMAIN_DUPLICATES),
                duplicates("message", "Same message id", HourlyStatistic.MESSAGE_DUPLICATES));
      }
      if (CurrentCaller.get().isAtLeast(Roles.OPS)) {
        charts = hours.getMainCharts();
      }
      totals =
          DailyTotals.totals(money.sums(CurrentCaller.scope(), BusinessTime.today())).stream()
              .filter(total -> total.currency() != null)
              .toList();
      isComplete = true;
    } catch (RuntimeException e) {
      if (database.classify(e) == StoreFailure.OTHER) {
        throw e;
      }
    }
  }

  private Duplicates duplicates(String layer, String recognizedBy, HourlyStatistic figure) {
    long count =
        figures.ofDay(figure, BusinessTime.today()).stream().mapToLong(Long::longValue).sum();
    return new Duplicates(layer, recognizedBy, String.format(Locale.ENGLISH, "%,d", count));
  }

  /** One for each currency. */
  public List<DailyTotals> getTotals() {
    return totals;
  }

  public List<Duplicates> getDuplicates() {
    return duplicates;
  }

  public List<Chart> getCharts() {
    return charts;
  }

  /** False when the database has failed, or taken too long. */
  public boolean isComplete() {
    return isComplete;
  }
}
