package org.justonce.endpoint;

import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.messaging.WaitingEvent;
import org.justonce.platform.Database;
import org.justonce.platform.SqlQuery;

/**
 * The line of events of one endpoint.
 *
 * <p>Transaction: mandatory, and it has locked the endpoint. Only orders add rows without that
 * lock.
 */
final class DeliveryRows {

  static final String INSERT =
      """
      INSERT INTO webhook_delivery (endpoint_id, event_id, stream, sequence, type, payload, state,
        tries, sending, due_at, waiting_since)
      """;

  private static final String ONE = " WHERE endpoint_id = ? AND event_id = ?";

  private final Database database;
  private final String endpointId;
  private final Instant now;

  DeliveryRows(Database database, String endpointId) {
    this.database = database;
    this.endpointId = endpointId;
    this.now = Columns.now(database);
  }

  /** The database's clock when this was made. */
  Instant now() {
    return now;
  }

  Optional<Delivery> find(String eventId) {
    return read("event_id = ?", eventId).stream().findFirst();
  }

  /** Those that were not tried yet. */
  List<Delivery> fresh(boolean newestFirst, int limit) {
    return read(
        "state = 'NEW' ORDER BY endpoint_id%1$s, state%1$s, due_at%1$s FETCH FIRST %2$d ROWS ONLY"
            .formatted(newestFirst ? " DESC" : "", limit));
  }

  /** Those whose pause or claim is over, the longest first. */
  List<Delivery> due(int limit) {
    return read(
        "state = 'TRIED' AND due_at <= ? ORDER BY endpoint_id, state, due_at FETCH FIRST %d ROWS ONLY"
            .formatted(limit),
        Columns.of(now));
  }

  /**
   * Those that have waited since the cutoff. One that has just come out from behind another keeps
   * its turn for a minute, and a try under way may end.
   */
  List<Delivery> overdue(Instant cutoff, int limit) {
    return read(
        """
        waiting_since <= ? AND CASE WHEN state = 'BEHIND' OR (state = 'NEW' AND due_at > ?)
          OR (sending = 1 AND due_at > ?) THEN 0 ELSE 1 END = 1
        ORDER BY endpoint_id, waiting_since FETCH FIRST %d ROWS ONLY"""
            .formatted(limit),
        Columns.of(cutoff),
        Columns.of(now.minusSeconds(60)),
        Columns.of(now));
  }

  private List<Delivery> read(String condition, Object... values) {
    return database.read(
        new SqlQuery<>(Delivery.COLUMNS + " WHERE endpoint_id = ? AND " + condition, Delivery::of),
        Stream.concat(Stream.of(endpointId), Stream.of(values)).toArray());
  }

  private record Sibling(String endpointId, String eventId, int sequence, Delivery.Step step) {}

  /** The waiting events of an order. Asked by the order alone, so that no other index is tried. */
  private Stream<Sibling> waitingIn(String stream) {
    SqlQuery<Sibling> query =
        new SqlQuery<>(
            """
            SELECT endpoint_id, event_id, sequence, state FROM webhook_delivery
            WHERE stream = ? AND CASE WHEN ended_at IS NULL THEN 1 ELSE 0 END = 1"""
                + database.withoutWaiting(),
            row ->
                new Sibling(
                    row.getString(1),
                    row.getString(2),
                    row.getInt(3),
                    Delivery.Step.valueOf(row.getString(4))));
    return database.read(query, stream).stream().filter(one -> one.endpointId().equals(endpointId));
  }

  /**
   * Claims the delivery for one try, unless an earlier event of its order waits; then it steps
   * behind that one.
   */
  boolean claim(Delivery delivery, Duration duration) {
    if (delivery.sequence() > 1
        && waitingIn(delivery.stream()).anyMatch(one -> one.sequence() < delivery.sequence())) {
      update("state = 'BEHIND', sending = 0", delivery.eventId());
      return false;
    }
    update(
        "state = 'TRIED', sending = 1, tries = tries + 1, due_at = ?",
        delivery.eventId(),
        Columns.of(now.plus(duration)));
    return true;
  }

  /** After the try of this number has failed. False when another try has begun or ended since. */
  boolean pause(String eventId, int number, Duration pause) {
    return database.execute(
            "UPDATE webhook_delivery SET sending = 0, due_at = ?"
                + ONE
                + " AND sending = 1 AND tries = ?",
            Columns.of(now.plus(pause)),
            endpointId,
            eventId,
            number)
        == 1;
  }

  /** Ends the pauses of all that were tried. */
  void endPauses() {
    database.execute(
        """
        UPDATE webhook_delivery SET due_at = ?
        WHERE endpoint_id = ? AND state = 'TRIED' AND due_at > ? AND sending = 0""",
        Columns.of(now),
        endpointId,
        Columns.of(now));
  }

  /** Ends a delivery as taken or failed, and lets those go on that wait behind it. */
  void end(Delivery delivery, Delivery.Step how) {
    update(
        "state = ?, sending = 0, waiting_since = NULL, ended_at = ?",
        delivery.eventId(),
        how.name(),
        Columns.of(now));
    waitingIn(delivery.stream())
        .filter(one -> one.step() == Delivery.Step.BEHIND)
        .forEach(one -> update("state = 'NEW', due_at = ?", one.eventId(), Columns.of(now)));
  }

  /** Puts an event in line, also one that has ended before. One that waits is due at once. */
  void putInLine(WaitingEvent event) {
    Timestamp time = Columns.of(now);
    int changed =
        database.execute(
            """
          UPDATE webhook_delivery SET state = 'NEW', due_at = ?, ended_at = NULL,
            waiting_since = COALESCE(waiting_since, ?),
            tries = CASE WHEN ended_at IS NULL THEN tries ELSE 0 END"""
                + ONE
                + " AND sending = 0",
            time,
            time,
            endpointId,
            event.id());
    if (changed == 0) {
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

  private void update(String change, String eventId, Object... values) {
    database.execute(
        "UPDATE webhook_delivery SET " + change + ONE,
        Stream.concat(Stream.of(values), Stream.of(endpointId, eventId)).toArray());
  }

  /** Notes a try; false when it was noted before, by a commit whose outcome was lost. */
  boolean note(Attempt attempt) {
    return database.insertIfAbsent(
        """
        INSERT INTO webhook_attempt (endpoint_id, id, event_id, tried_at, duration_ms, status, answer)
        VALUES (?, ?, ?, ?, ?, ?, ?)""",
        endpointId,
        attempt.id(),
        attempt.eventId(),
        Columns.of(attempt.triedAt()),
        attempt.durationMs(),
        attempt.status(),
        attempt.answer());
  }
}
