package org.justonce.endpoint;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonObject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import org.justonce.application.json.NullableText;

/**
 * One event for one endpoint.
 *
 * @param stream the id of its order; of a test event, its own
 * @param payload the body that is sent
 * @param tries that have begun since it was last put in line
 * @param dueAt when a tried one is tried next
 * @param waitingSince null when it has ended
 * @param endedAt null while it waits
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

  /** The type of the event that is sent on request. It is tried once. */
  static final String TEST = "endpoint.test";

  static final String COLUMNS =
      """
      SELECT event_id, stream, sequence, type, payload, state, tries, due_at, waiting_since, ended_at
      FROM webhook_delivery""";

  /** What has become of it. */
  public enum State {
    WAITING,
    TAKEN,
    /** It was given up. */
    FAILED
  }

  /** Where it stands in the line of its endpoint. */
  public enum Step {
    /** Its turn comes as soon as there is room. */
    NEW,
    /** It is being sent, or pauses after a failure. */
    TRIED,
    /** An earlier event of its order waits. It is new again when that one ends. */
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
        Columns.instant(row, "due_at"),
        Columns.instant(row, "waiting_since"),
        Columns.instant(row, "ended_at"));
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

  /** Not before then; null unless it was tried and waits. */
  public Instant nextTryAt() {
    return step == Step.TRIED ? dueAt : null;
  }

  boolean isTest() {
    return type.equals(TEST);
  }

  /** As the API shows it. */
  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("eventId", eventId)
        .add("type", type)
        .add("orderId", NullableText.of(orderId()))
        .add("state", state().name())
        .add("tries", tries)
        .add("waitingSince", Columns.json(waitingSince))
        .add("nextTryAt", Columns.json(nextTryAt()))
        .add("endedAt", Columns.json(endedAt))
        .add("body", payload)
        .build();
  }
}
