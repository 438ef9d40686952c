package org.justonce.endpoint;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.justonce.business.TenantScope;
import org.justonce.messaging.WaitingEvent;
import org.justonce.platform.Database;
import org.justonce.sql.ListQuery;

/** Reads outbox events to resend them. A "stream" is an order id. Transaction: mandatory. */
record PastEvents(Database database) {

  static final int PAGE_SIZE = 200;

  private static final Comparator<WaitingEvent> BY_TIME =
      Comparator.comparing(WaitingEvent::createdAt).thenComparing(WaitingEvent::id);

  private static final String TENANT_COLUMN =
      "(SELECT o.tenant FROM customer_order o WHERE o.id = e.stream) AS tenant";

  private static final String SELECT_WHERE =
      """
      SELECT e.id, e.stream, e.sequence, e.type, e.payload, e.trace_context, e.created_at, e.sent_at,
        %s FROM outbox e WHERE\s"""
          .formatted(TENANT_COLUMN);

  /** An event, the tenant of its order, and whether it was published to the JMS topic. */
  record PastEvent(WaitingEvent event, String tenant, boolean isSent) {}

  /** A page of events. The next page begins after the event id {@code cursor}; null at the end. */
  record Page(List<PastEvent> events, String cursor) {}

  /**
   * Returns an end for a time span that includes all events stored so far. Events are stamped by
   * the nodes, whose clocks may be slightly ahead of the database's clock.
   */
  Instant timeAfterAllEvents(Instant databaseTime) {
    Instant newest =
        database
            .readWithoutWaiting(
                "SELECT MAX(created_at) AS newest FROM outbox WHERE created_at >= ?",
                row -> Optional.ofNullable(Timestamps.instant(row, "newest")),
                Timestamps.of(databaseTime))
            .get(0)
            .orElse(Instant.EPOCH);
    return newest.isBefore(databaseTime) ? databaseTime : newest.plus(1, ChronoUnit.MICROS);
  }

  Optional<PastEvent> find(String id) {
    return read("e.id = ?", id).stream().findFirst();
  }

  /**
   * Returns the tenant's next events in a time span. Because node clocks differ, the events of one
   * order are returned together and in sequence, on the page of the earliest of them.
   *
   * @param cursor the last event id of the previous page; if the outbox has no such event, the page
   *     begins at {@code from}
   */
  Page page(TenantScope tenant, String cursor, Instant from, Instant to) {
    record Entry(String id, String orderId, String tenant) {}
    WaitingEvent cursorEvent = find(cursor).map(PastEvent::event).orElse(null);
    List<Entry> entries =
        new ListQuery("SELECT e.id, e.stream, %s FROM outbox e".formatted(TENANT_COLUMN))
            .and("e.created_at >= ?", cursorEvent == null ? from : null)
            .and("e.created_at < ?", to)
            .orderBy("e.created_at", "e.id")
            .after(cursorEvent, item -> List.of(item.createdAt(), item.id()))
            .rows(
                database,
                row -> new Entry(row.getString(1), row.getString(2), row.getString(3)),
                PAGE_SIZE);
    Predicate<Instant> inSpan = time -> !time.isBefore(from) && time.isBefore(to);
    List<PastEvent> events = new ArrayList<>();
    for (String orderId :
        entries.stream()
            .filter(item -> tenant.includes(item.tenant()))
            .map(Entry::orderId)
            .distinct()
            .toList()) {
      List<PastEvent> orderEvents =
          read("e.stream = ? ORDER BY e.sequence", orderId).stream()
              .filter(item -> inSpan.test(item.event().createdAt()))
              .toList();
      if (cursorEvent == null
          || orderEvents.stream()
              .allMatch(item -> BY_TIME.compare(item.event(), cursorEvent) > 0)) {
        events.addAll(orderEvents);
      }
    }
    return new Page(events, entries.size() < PAGE_SIZE ? null : entries.get(PAGE_SIZE - 1).id());
  }

  private List<PastEvent> read(String condition, String value) {
    return database.read(SELECT_WHERE + condition, PastEvents::of, value);
  }

  private static PastEvent of(ResultSet row) throws SQLException {
    return new PastEvent(
        new WaitingEvent(
            row.getString("id"),
            row.getString("stream"),
            row.getInt("sequence"),
            row.getString("type"),
            row.getString("payload"),
            row.getString("trace_context"),
            Timestamps.instant(row, "created_at")),
        row.getString("tenant"),
        row.getTimestamp("sent_at") != null);
  }
}
