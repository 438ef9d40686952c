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
import org.justonce.application.BusinessTime;
import org.justonce.platform.Database;
import org.justonce.platform.SqlQuery;
import org.justonce.platform.StoredInstant;

/** The figures of all nodes by hour, in the business time zone. */
@ApplicationScoped
@Transactional
public class HourlyFigures {

  /** For how long they are kept. */
  public static final Duration KEPT = Duration.ofDays(42);

  private static final Duration HOUR = Duration.ofHours(1);

  /** By then the last transaction of an hour has ended. */
  private static final Duration SETTLING = Duration.ofMinutes(10);

  private static final String INSERT =
      "INSERT INTO hourly_figure (begins_at, figure, amount) VALUES (?, ?, ?)";

  private Database database;

  /** For the container. */
  public HourlyFigures() {}

  @Inject
  HourlyFigures(Database database) {
    this.database = database;
  }

  /**
   * A figure in each hour of a day that has begun, by the clock: a repeated hour has the sum of
   * both, a skipped one 0. Rows of a table are counted when they are first asked for, and the count
   * is kept once their hour is over.
   *
   * <p>Transaction: required. Rivals keep the same count.
   */
  public List<Long> ofDay(HourlyFigure figure, LocalDate day) {
    Instant now = StoredInstant.now();
    Instant end = BusinessTime.start(day.plusDays(1));
    Map<Instant, Long> kept = kept(figure, BusinessTime.start(day), end);
    List<Long> byClock = new ArrayList<>();
    for (Instant hour = BusinessTime.start(day);
        hour.isBefore(end) && !hour.isAfter(now);
        hour = hour.plus(HOUR)) {
      int place = hour.atZone(BusinessTime.zone()).getHour();
      while (byClock.size() <= place) {
        byClock.add(0L);
      }
      byClock.set(
          place,
          byClock.get(place)
              + (kept.containsKey(hour) ? kept.get(hour) : count(figure, hour, now)));
    }
    return byClock;
  }

  private Map<Instant, Long> kept(HourlyFigure figure, Instant from, Instant until) {
    String sql =
        "SELECT begins_at, amount FROM hourly_figure WHERE begins_at >= ? AND begins_at < ? AND figure = ?";
    return database
        .read(
            new SqlQuery<>(
                sql + database.withoutWaiting(),
                row -> Map.entry(row.getTimestamp(1).toInstant(), row.getLong(2))),
            Timestamp.from(from),
            Timestamp.from(until),
            figure.name())
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private long count(HourlyFigure figure, Instant hour, Instant now) {
    if (figure.rows().isEmpty()) {
      return 0;
    }
    String sql = "SELECT COUNT(*) FROM " + figure.rows().get() + database.withoutWaiting();
    long count =
        database
            .read(
                new SqlQuery<>(sql, row -> row.getLong(1)),
                Timestamp.from(hour),
                Timestamp.from(hour.plus(HOUR)))
            .get(0);
    if (count > 0 && hour.plus(HOUR).plus(SETTLING).isBefore(now)) {
      database.insertIfAbsent(INSERT, Timestamp.from(hour), figure.name(), count);
    }
    return count;
  }

  /** Adds to the figures of this hour. Transaction: required. Rivals wait, and all count. */
  void add(SortedMap<HourlyFigure, Long> more) {
    Timestamp hour =
        Timestamp.from(
            StoredInstant.now()
                .atZone(BusinessTime.zone())
                .truncatedTo(ChronoUnit.HOURS)
                .toInstant());
    more.forEach(
        (figure, amount) -> {
          String update =
              "UPDATE hourly_figure SET amount = amount + ? WHERE begins_at = ? AND figure = ?";
          if (database.execute(update, amount, hour, figure.name()) == 0
              && !database.insertIfAbsent(INSERT, hour, figure.name(), amount)) {
            database.execute(update, amount, hour, figure.name());
          }
        });
  }
}
