package org.justonce.messaging;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.justonce.platform.TraceContext;

/**
 * An event that has not been sent. Public for JPA.
 *
 * @param id its own
 * @param stream what it shares with the others of one order
 * @param sequence its place among them
 * @param type in the past tense
 * @param payload the whole message
 * @param traceContext of what has caused it, as {@link TraceContext#stored}; null for one of an
 *     earlier release
 * @param createdAt when it happened; null when that does not matter
 */
public record WaitingEvent(
    String id,
    String stream,
    int sequence,
    String type,
    String payload,
    String traceContext,
    Instant createdAt) {

  /** One whose age does not matter. */
  public WaitingEvent(
      String id, String stream, int sequence, String type, String payload, String traceContext) {
    this(id, stream, sequence, type, payload, traceContext, null);
  }

  /** What has caused it. */
  Optional<TraceContext> trace() {
    return Optional.ofNullable(traceContext).map(TraceContext::ofStored);
  }

  /** As a message to a topic. */
  public OutgoingMessage to(String topic, String duplicateId) {
    return new OutgoingMessage(topic, true, duplicateId, null, properties(), payload);
  }

  /** Of its message, for selectors and traces. */
  Map<String, String> properties() {
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put("id", id);
    properties.put("type", type);
    tenant().ifPresent(tenant -> properties.put("tenant", tenant));
    trace().ifPresent(trace -> trace.passTo(properties::put));
    return properties;
  }

  private Optional<String> tenant() {
    try (JsonReader reader = JSON.createReader(new StringReader(payload))) {
      return reader.readObject().get("data") instanceof JsonObject data
          ? Optional.ofNullable(data.getString("tenant", null))
          : Optional.empty();
    } catch (JsonException e) {
      return Optional.empty();
    }
  }
}
