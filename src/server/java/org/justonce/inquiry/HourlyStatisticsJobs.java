package org.justonce.inquiry;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.justonce.dialect.PurgeRule;
import org.justonce.metrics.Outcomes;
import org.justonce.node.job.JobSchedule;
import org.justonce.sql.Purge;

/**
 * Periodic jobs that add this node's counts of request and message outcomes to the hourly
 * statistics and purge old ones. Counts that cannot be written go into the hour of the next
 * successful write. A node that stops loses the counts of its last seconds.
 */
@ApplicationScoped
public class HourlyStatisticsJobs {

  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final int PURGE_BATCH_SIZE = 1000;

  @Inject private Outcomes outcomeCounters;
  @Inject private HourlyStatisticsStore statistics;
  @Inject private Purge purge;

  private Map<HourlyStatistic, Long> savedTotals = Map.of();

  void schedule(@Observes JobSchedule jobs) {
    PurgeRule purgeRule =
        new PurgeRule(
            "hourly_figure",
            List.of("begins_at", "figure"),
            "begins_at",
            HourlyStatisticsStore.RETENTION,
            "1 = 1");
    jobs.every(INTERVAL, "Update of the figures by hour", this::saveIncrements);
    jobs.every(
        Duration.ofHours(1),
        "Purge of old figures by hour",
        () -> purge.run(purgeRule, PURGE_BATCH_SIZE, Duration.ZERO));
  }

  private void saveIncrements() {
    Map<HourlyStatistic, Long> totals = new EnumMap<>(HourlyStatistic.class);
    outcomeCounters
        .counts()
        .forEach(
            outcome ->
                HourlyStatistic.incrementedBy(outcome)
                    .forEach(statistic -> totals.merge(statistic, outcome.count(), Long::sum)));
    SortedMap<HourlyStatistic, Long> increments = new TreeMap<>(totals);
    increments.replaceAll((statistic, count) -> count - savedTotals.getOrDefault(statistic, 0L));
    increments.values().removeIf(count -> count == 0);
    if (!increments.isEmpty()) {
      statistics.add(increments);
      savedTotals = totals;
    }
  }
}
