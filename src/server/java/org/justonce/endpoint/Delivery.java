package org.justonce.endpoint;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import org.justonce.text.NullableText;

/**
 * The delivery of one event to one webhook endpoint.
 *
 * @param stream the id of the event's order; for a test event, the id of the event
 * @param sequence the position of the event among its order's events, from 1
 * @param tries the number of attempts started since the event was last queued
 * @param dueAt the earliest time of the next attempt
 * @param waitingSince when the event was queued; null once the delivery has ended
 * @param endedAt null while the delivery is pending
 */
public record Delivery(
    String eventId,
    String stream,
    int sequence,
    String type,
    String payload,
    Step step,
    int tries,
    Instant dueAt,
    Instant waitingSince,
    Instant endedAt) {

  /** A test event is sent on request, and never retried. */
  static final String TEST_EVENT_TYPE = "endpoint.test";

  static final String SELECT =
      """
      SELECT event_id, stream, sequence, type, payload, state, tries, due_at, waiting_since, ended_at
      FROM webhook_delivery""";

  /** The state in the API. {@code TAKEN} means that the endpoint has accepted the event. */
  public enum State {
    WAITING,
    TAKEN,
    FAILED
  }

  /** The stored state, which divides {@link State#WAITING} into three steps. */
  public enum Step {
    /** Ready to be sent as soon as the endpoint has capacity. */
    NEW,
    /** Being sent, or in backoff after a failed attempt. */
    TRIED,
    /** Blocked by an earlier event of the same order; becomes {@link #NEW} after that delivery. */
    BEHIND,
    TAKEN,
    FAILED
  }

  static Delivery of(ResultSet row) throws SQLException {
    return new Delivery(
        row.getString("event_id"),
        row.getString("stream"),
        row.getInt("sequence"),
        row.getString("type"),
        row.getString("payload"),
        Step.valueOf(row.getString("state")),
        row.getInt("tries"),
        Timestamps.instant(row, "due_at"),
        Timestamps.instant(row, "waiting_since"),
        Timestamps.instant(row, "ended_at"));
  }

  public State state() {
    return switch (step) {
      case NEW, TRIED, BEHIND -> State.WAITING;
      case TAKEN -> State.TAKEN;
      case FAILED -> State.FAILED;
    };
  }

  /** Null for a test event. */
  public String orderId() {
    return isTest() ? null : stream;
  }

  /** The earliest time of the next retry; null unless the step is {@link Step#TRIED}. */
  public Instant nextTryAt() {
    return step == Step.TRIED ? dueAt : null;
  }

  boolean isTest() {
    return type.equals(TEST_EVENT_TYPE);
  }

  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("eventId", eventId)
        .add("type", type)
        .add("orderId", NullableText.of(orderId()))
        .add("state", state().name())
        .add("tries", tries)
        .add("waitingSince", NullableText.of(waitingSince))
        .add("nextTryAt", NullableText.of(nextTryAt()))
        .add("endedAt", NullableText.of(endedAt))
        .add("body", payload)
        .build();
  }
}
