package org.justonce.messaging;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.log.TraceContext;
import org.justonce.messaging.jms.OutgoingMessage;

/**
 * A row of the outbox that has not been sent, and the JMS message that it becomes. It is public
 * because JPA constructs it.
 *
 * @param stream the events of one stream, such as one purchase, are sent in their sequence
 * @param sequence the event's position in its stream
 * @param type such as {@code order.paid}
 * @param payload the message's body: the JSON object that {@link Outbox} writes, with the
 *     application's content in its field {@code data}
 * @param traceContext of the request or message that has caused it, as {@link TraceContext#stored};
 *     may be null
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

  /** The message property with the event's id. */
  public static final String ID_PROPERTY = "id";

  /** The message property by which a broker gives all events of a stream to one consumer. */
  public static final String GROUP_PROPERTY = "JMSXGroupID";

  private static final Pattern DESTINATION =
      Pattern.compile("\\{\"destination\":\"(queue|topic):([!-~&&[^\"\\\\]]{1,255})\",");

  /** One whose age does not matter. */
  public WaitingEvent(
      String id, String stream, int sequence, String type, String payload, String traceContext) {
    this(id, stream, sequence, type, payload, traceContext, null);
  }

  /** Rejects half a surrogate pair, which the database or the broker would replace silently. */
  void requireWellFormed() {
    if (!StandardCharsets.UTF_8
        .newEncoder()
        .canEncode(String.join(" ", id, stream, type, payload))) {
      throw new IllegalArgumentException(
          "The event contains broken Unicode: half a surrogate pair, as substring() can leave.");
    }
  }

  /** Returns this event with {@code ?} for each half of a surrogate pair in its payload. */
  public WaitingEvent withWellFormedPayload() {
    String text = new String(payload.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    return new WaitingEvent(id, stream, sequence, type, text, traceContext, createdAt);
  }

  /** What has caused it. */
  public Optional<TraceContext> trace() {
    return Optional.ofNullable(traceContext).map(TraceContext::ofStored);
  }

  /**
   * Returns this event with its own destination, in place of the topic. The table has no column for
   * that, so it becomes the first field of the payload.
   */
  WaitingEvent boundFor(String destination) {
    String field = "{\"destination\":\"" + destination + "\",";
    if (!DESTINATION.matcher(field).matches()) {
      throw new IllegalArgumentException(
          "A destination is queue:<name> or topic:<name>, not " + destination);
    }
    return new WaitingEvent(
        id, stream, sequence, type, field + payload.substring(1), traceContext, createdAt);
  }

  /** As a message to its own destination, else to the topic. */
  public OutgoingMessage to(String topic, String duplicateId) {
    Matcher own = DESTINATION.matcher(payload);
    return own.lookingAt()
        ? new OutgoingMessage(
            own.group(2), own.group(1).equals("topic"), duplicateId, null, properties(), payload)
        : new OutgoingMessage(topic, true, duplicateId, null, properties(), payload);
  }

  /** Of its message, for inboxes, the broker's groups, selectors and traces. */
  private Map<String, String> properties() {
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put(IdempotentReceiver.MESSAGE_ID, id);
    // IBM MQ would read the rest of such a name as a hexadecimal number.
    properties.put(GROUP_PROPERTY, stream.startsWith("ID:") ? "stream " + stream : stream);
    properties.put(ID_PROPERTY, id);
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
    } catch (RuntimeException e) {
      // The parser also rejects valid JSON that is deeply nested, or has a very long number.
      return Optional.empty();
    }
  }
}
