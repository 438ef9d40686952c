package org.justonce.endpoint;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.justonce.application.TenantScope;
import org.justonce.messaging.WaitingEvent;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.SqlQuery;

/** Reads events that the outbox still has. Transaction: mandatory. */
final class PastEvents {

  static final int PAGE = 200;

  /** Ids are made by the clocks of nodes, which may be wrong by so much. */
  private static final Duration CLOCKS = Duration.ofHours(1);

  /** Where the events are looked for that seem to lie ahead. */
  private static final Duration JUST_NOW = Duration.ofSeconds(5);

  private static final String TENANT =
      "(SELECT o.tenant FROM customer_order o WHERE o.id = e.stream) AS tenant";

  private static final String COLUMNS =
      """
      SELECT e.id, e.stream, e.sequence, e.type, e.payload, e.trace_context, e.created_at, e.sent_at,
        %s FROM outbox e WHERE\s"""
          .formatted(TENANT);

  private final Database database;

  PastEvents(Database database) {
    this.database = database;
  }

  /** An event, whose order it tells of, and whether the topic has got it. */
  record Past(WaitingEvent event, String tenant, boolean isSent) {}

  /**
   * A part of a span.
   *
   * @param place where the next part begins; null after the last
   */
  record Page(List<Past> events, String place) {}

  /** Where the first page of a span begins. */
  static String startOf(Instant from) {
    return Identifiers.before(Collections.max(List.of(from.minus(CLOCKS), Instant.EPOCH)));
  }

  /**
   * The end of a span that has all events stored so far. Their times are those of nodes, whose
   * clocks may be a little ahead of the database's.
   */
  Instant endOfAll(Instant databaseTime) {
    Instant newest =
        database
            .read(
                new SqlQuery<>(
                    "SELECT MAX(created_at) AS newest FROM outbox WHERE id > ?"
                        + database.withoutWaiting(),
                    row -> Optional.ofNullable(Columns.instant(row, "newest"))),
                Identifiers.before(databaseTime.minus(JUST_NOW)))
            .get(0)
            .orElse(Instant.EPOCH);
    return newest.isBefore(databaseTime) ? databaseTime : newest.plus(1, ChronoUnit.MICROS);
  }

  Optional<Past> find(String id) {
    return read("e.id = ?", id).stream().findFirst();
  }

  /**
   * The next events of a span. Those of one order come together and by their sequence, on the page
   * that has the smallest of their ids: ids alone do not tell the order.
   *
   * @param tenant whose events
   */
  Page page(TenantScope tenant, String place, Instant from, Instant to) {
    record Entry(String id, String stream, Instant createdAt, String tenant) {}
    List<Entry> entries =
        database.read(
            new SqlQuery<>(
                """
                SELECT e.id, e.stream, e.created_at, %s FROM outbox e
                WHERE e.id > ? AND e.id < ? ORDER BY e.id FETCH FIRST %d ROWS ONLY"""
                    .formatted(TENANT, PAGE),
                row ->
                    new Entry(
                        row.getString(1),
                        row.getString(2),
                        Columns.instant(row, "created_at"),
                        row.getString("tenant"))),
            place,
            Identifiers.before(to.plus(CLOCKS)));
    Predicate<Instant> inSpan = time -> !time.isBefore(from) && time.isBefore(to);
    List<Past> events = new ArrayList<>();
    for (String stream :
        entries.stream()
            .filter(one -> inSpan.test(one.createdAt()) && tenant.includes(one.tenant()))
            .map(Entry::stream)
            .distinct()
            .toList()) {
      List<Past> ofOrder =
          read("e.stream = ? ORDER BY e.sequence", stream).stream()
              .filter(one -> inSpan.test(one.event().createdAt()))
              .toList();
      if (ofOrder.stream().allMatch(one -> one.event().id().compareTo(place) > 0)) {
        events.addAll(ofOrder);
      }
    }
    return new Page(events, entries.size() < PAGE ? null : entries.get(PAGE - 1).id());
  }

  private List<Past> read(String condition, String value) {
    return database.read(new SqlQuery<>(COLUMNS + condition, PastEvents::of), value);
  }

  private static Past of(ResultSet row) throws SQLException {
    return new Past(
        new WaitingEvent(
            row.getString("id"),
            row.getString("stream"),
            row.getInt("sequence"),
            row.getString("type"),
            row.getString("payload"),
            row.getString("trace_context"),
            Columns.instant(row, "created_at")),
        row.getString("tenant"),
        row.getTimestamp("sent_at") != null);
  }
}
