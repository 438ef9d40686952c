package org.justonce.inquiry;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.justonce.business.BusinessTime;
import org.justonce.platform.Database;
import org.justonce.sql.StoredInstant;

/** Stores and reads the hourly statistics of all nodes, in the business time zone. */
@ApplicationScoped
@Transactional
public class HourlyStatisticsStore {

  public static final Duration RETENTION = Duration.ofDays(42);

  private static final Duration HOUR = Duration.ofHours(1);

  /** The time after the end of an hour by which its last transaction has finished. */
  private static final Duration GRACE_PERIOD = Duration.ofMinutes(10);

  private static final String INSERT =
      "INSERT INTO hourly_figure (begins_at, figure, amount) VALUES (?, ?, ?)";

  private Database database;

  /** For the container. */
  public HourlyStatisticsStore() {}

  @Inject
  HourlyStatisticsStore(Database database) {
    this.database = database;
  }

  /**
   * Returns a value for each hour of the day so far, indexed by the local hour. When daylight
   * saving time changes, a repeated hour has the sum of both and a skipped hour has 0. Table rows
   * are counted on demand, and a nonzero count is stored once the hour is over.
   *
   * <p>Transaction: required. Concurrent callers store the same count.
   */
  public List<Long> ofDay(HourlyStatistic statistic, LocalDate day) {
    Instant now = StoredInstant.now();
    Instant end = BusinessTime.startOfDay(day.plusDays(1));
    Map<Instant, Long> storedCounts = storedCounts(statistic, BusinessTime.startOfDay(day), end);
    List<Long> counts = new ArrayList<>();
    for (Instant hour = BusinessTime.startOfDay(day);
        hour.isBefore(end) && !hour.isAfter(now);
        hour = hour.plus(HOUR)) {
      int localHour = hour.atZone(BusinessTime.zone()).getHour();
      while (counts.size() <= localHour) {
        counts.add(0L);
      }
      counts.set(
          localHour,
          counts.get(localHour)
              + (storedCounts.containsKey(hour)
                  ? storedCounts.get(hour)
                  : countTableRows(statistic, hour, now)));
    }
    return counts;
  }

  private Map<Instant, Long> storedCounts(HourlyStatistic statistic, Instant from, Instant until) {
    String sql =
        "SELECT begins_at, amount FROM hourly_figure WHERE begins_at >= ? AND begins_at < ? AND figure = ?";
    return database
        .readWithoutWaiting(
            sql,
            row -> Map.entry(row.getTimestamp(1).toInstant(), row.getLong(2)),
            Timestamp.from(from),
            Timestamp.from(until),
            statistic.name())
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private long countTableRows(HourlyStatistic statistic, Instant hour, Instant now) {
    if (statistic.fromClause().isEmpty()) {
      return 0;
    }
    String sql = "SELECT COUNT(*) FROM " + statistic.fromClause().get();
    long count =
        database
            .readWithoutWaiting(
                sql, row -> row.getLong(1), Timestamp.from(hour), Timestamp.from(hour.plus(HOUR)))
            .get(0);
    if (count > 0 && hour.plus(HOUR).plus(GRACE_PERIOD).isBefore(now)) {
      database.insertIfAbsent(INSERT, Timestamp.from(hour), statistic.name(), count);
    }
    return count;
  }

  /** Adds to this hour's counts. Transaction: required; concurrent increments are not lost. */
  void add(SortedMap<HourlyStatistic, Long> increments) {
    Timestamp hour =
        Timestamp.from(
            StoredInstant.now()
                .atZone(BusinessTime.zone())
                .truncatedTo(ChronoUnit.HOURS)
                .toInstant());
    increments.forEach(
        (statistic, amount) -> {
          String update =
              "UPDATE hourly_figure SET amount = amount + ? WHERE begins_at = ? AND figure = ?";
          if (database.execute(update, amount, hour, statistic.name()) == 0
              && !database.insertIfAbsent(INSERT, hour, statistic.name(), amount)) {
            database.execute(update, amount, hour, statistic.name());
          }
        });
  }
}
