package org.justonce.endpoint;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import org.justonce.text.NullableText;

/**
 * A request to send past events again, with its progress.
 *
 * @param endpointId the target webhook endpoint; null if the target is the JMS topic
 * @param beyondRetention whether some events of the time span may already have been purged
 * @param cursor the id of the last event processed, in time order
 * @param events the number of events published or queued so far
 * @param endedAt null while the resend is running
 */
public record Resend(
    String id,
    String endpointId,
    EventSelection selection,
    boolean beyondRetention,
    String cursor,
    long events,
    Instant askedAt,
    Instant endedAt) {

  static final String SELECT =
      """
      SELECT id, endpoint_id, event_id, span_from, span_to, too_old, last_event_id, events, asked_at, ended_at
      FROM event_resend""";

  static Resend of(ResultSet row) throws SQLException {
    return new Resend(
        row.getString("id"),
        row.getString("endpoint_id"),
        new EventSelection(
            row.getString("event_id"),
            Timestamps.instant(row, "span_from"),
            Timestamps.instant(row, "span_to")),
        row.getInt("too_old") == 1,
        row.getString("last_event_id"),
        row.getLong("events"),
        Timestamps.instant(row, "asked_at"),
        Timestamps.instant(row, "ended_at"));
  }

  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("id", id)
        .add("endpointId", NullableText.of(endpointId))
        .add("eventId", NullableText.of(selection.eventId()))
        .add("from", NullableText.of(selection.from()))
        .add("to", NullableText.of(selection.to()))
        .add("beyondRetention", beyondRetention)
        .add("events", events)
        .add("askedAt", askedAt.toString())
        .add("endedAt", NullableText.of(endedAt))
        .build();
  }
}
