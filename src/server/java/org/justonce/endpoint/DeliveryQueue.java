package org.justonce.endpoint;

import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.dialect.SqlQuery;
import org.justonce.messaging.WaitingEvent;
import org.justonce.platform.Database;

/**
 * The queue of deliveries to one webhook endpoint, in the table {@code webhook_delivery}. A
 * delivery's "stream" is its order id. Its state is NEW (ready), TRIED (being sent, or in backoff)
 * or BEHIND (blocked by an earlier event of its order) until it ends.
 *
 * <p>Transaction: mandatory, and it must have locked the endpoint. Only {@link Subscribers} adds
 * rows without that lock.
 */
final class DeliveryQueue {

  static final String INSERT =
      """
      INSERT INTO webhook_delivery (endpoint_id, event_id, stream, sequence, type, payload, state,
        tries, sending, due_at, waiting_since)
      """;

  private static final String WHERE_KEY = " WHERE endpoint_id = ? AND event_id = ?";

  private final Database database;
  private final String endpointId;
  private final Instant now;

  DeliveryQueue(Database database, String endpointId) {
    this.database = database;
    this.endpointId = endpointId;
    this.now = Timestamps.now(database);
  }

  /** The database's time when this object was created. */
  Instant now() {
    return now;
  }

  Optional<Delivery> find(String eventId) {
    return read("event_id = ?", eventId).stream().findFirst();
  }

  List<Delivery> findNew(boolean newestFirst, int limit) {
    return read(
        "state = 'NEW' ORDER BY endpoint_id%1$s, state%1$s, due_at%1$s FETCH FIRST %2$d ROWS ONLY"
            .formatted(newestFirst ? " DESC" : "", limit));
  }

  /** Finds the deliveries whose backoff or claim has expired, most overdue first. */
  List<Delivery> findDueRetries(int limit) {
    return read(
        "state = 'TRIED' AND due_at <= ? ORDER BY endpoint_id, state, due_at FETCH FIRST %d ROWS ONLY"
            .formatted(limit),
        Timestamps.of(now));
  }

  /**
   * Finds the deliveries that were queued before the cutoff. Omits deliveries that are blocked by
   * an earlier event, were unblocked within the last minute, or are being sent.
   */
  List<Delivery> findOverdue(Instant cutoff, int limit) {
    return read(
        """
        waiting_since <= ? AND CASE WHEN state = 'BEHIND' OR (state = 'NEW' AND due_at > ?)
          OR (sending = 1 AND due_at > ?) THEN 0 ELSE 1 END = 1
        ORDER BY endpoint_id, waiting_since FETCH FIRST %d ROWS ONLY"""
            .formatted(limit),
        Timestamps.of(cutoff),
        Timestamps.of(now.minusSeconds(60)),
        Timestamps.of(now));
  }

  private List<Delivery> read(String condition, Object... values) {
    return database.read(
        Delivery.SELECT + " WHERE endpoint_id = ? AND " + condition,
        Delivery::of,
        Stream.concat(Stream.of(endpointId), Stream.of(values)).toArray());
  }

  private record PendingEvent(
      String endpointId, String eventId, int sequence, Delivery.Step step) {}

  /** Finds an order's pending events. The SQL omits the endpoint, to use the order id's index. */
  private Stream<PendingEvent> pendingEventsOf(String orderId) {
    SqlQuery<PendingEvent> query =
        new SqlQuery<>(
            """
            SELECT endpoint_id, event_id, sequence, state FROM webhook_delivery
            WHERE stream = ? AND CASE WHEN ended_at IS NULL THEN 1 ELSE 0 END = 1"""
                + database.withoutWaiting(),
            row ->
                new PendingEvent(
                    row.getString(1),
                    row.getString(2),
                    row.getInt(3),
                    Delivery.Step.valueOf(row.getString(4))));
    return database.read(query, orderId).stream()
        .filter(pending -> pending.endpointId().equals(endpointId));
  }

  /**
   * Claims the delivery for one attempt. If an earlier event of its order is pending, marks the
   * delivery as blocked and returns false.
   */
  boolean tryClaim(Delivery delivery, Duration duration) {
    if (delivery.sequence() > 1
        && pendingEventsOf(delivery.stream())
            .anyMatch(pending -> pending.sequence() < delivery.sequence())) {
      update("state = 'BEHIND', sending = 0", delivery.eventId());
      return false;
    }
    update(
        "state = 'TRIED', sending = 1, tries = tries + 1, due_at = ?",
        delivery.eventId(),
        Timestamps.of(now.plus(duration)));
    return true;
  }

  /** Starts the backoff after a failed attempt. Returns false if the attempt was superseded. */
  boolean scheduleRetry(String eventId, int attemptNumber, Duration backoff) {
    return database.execute(
            "UPDATE webhook_delivery SET sending = 0, due_at = ?"
                + WHERE_KEY
                + " AND sending = 1 AND tries = ?",
            Timestamps.of(now.plus(backoff)),
            endpointId,
            eventId,
            attemptNumber)
        == 1;
  }

  /** Makes all deliveries that are in backoff due now. */
  void clearBackoffs() {
    database.execute(
        """
        UPDATE webhook_delivery SET due_at = ?
        WHERE endpoint_id = ? AND state = 'TRIED' AND due_at > ? AND sending = 0""",
        Timestamps.of(now),
        endpointId,
        Timestamps.of(now));
  }

  /** Ends a delivery as accepted or failed, and unblocks the later events of its order. */
  void end(Delivery delivery, Delivery.Step outcome) {
    update(
        "state = ?, sending = 0, waiting_since = NULL, ended_at = ?",
        delivery.eventId(),
        outcome.name(),
        Timestamps.of(now));
    pendingEventsOf(delivery.stream())
        .filter(pending -> pending.step() == Delivery.Step.BEHIND)
        .forEach(
            pending -> update("state = 'NEW', due_at = ?", pending.eventId(), Timestamps.of(now)));
  }

  /** Queues an event as due now, even if its delivery has ended, unless it is being sent. */
  void enqueue(WaitingEvent event) {
    Timestamp time = Timestamps.of(now);
    int updatedRows =
        database.execute(
            """
          UPDATE webhook_delivery SET state = 'NEW', due_at = ?, ended_at = NULL,
            waiting_since = COALESCE(waiting_since, ?),
            tries = CASE WHEN ended_at IS NULL THEN tries ELSE 0 END"""
                + WHERE_KEY
                + " AND sending = 0",
            time,
            time,
            endpointId,
            event.id());
    if (updatedRows == 0) {
      database.insertIfAbsent(
          INSERT + "VALUES (?, ?, ?, ?, ?, ?, 'NEW', 0, 0, ?, ?)",
          endpointId,
          event.id(),
          event.stream(),
          event.sequence(),
          event.type(),
          event.payload(),
          time,
          time);
    }
  }

  private void update(String assignments, String eventId, Object... values) {
    database.execute(
        "UPDATE webhook_delivery SET " + assignments + WHERE_KEY,
        Stream.concat(Stream.of(values), Stream.of(endpointId, eventId)).toArray());
  }

  /** Inserts the attempt. Returns false if an earlier transaction has already recorded it. */
  boolean recordAttempt(Attempt attempt) {
    return database.insertIfAbsent(
        """
        INSERT INTO webhook_attempt (endpoint_id, id, event_id, tried_at, duration_ms, status, answer)
        VALUES (?, ?, ?, ?, ?, ?, ?)""",
        endpointId,
        attempt.id(),
        attempt.eventId(),
        Timestamps.of(attempt.triedAt()),
        attempt.durationMs(),
        attempt.status(),
        attempt.response());
  }
}
