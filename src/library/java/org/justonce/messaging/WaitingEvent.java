package org.justonce.messaging;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.log.TraceContext;
import org.justonce.messaging.jms.Address;
import org.justonce.messaging.jms.OutgoingMessage;
import org.justonce.messaging.outbox.MessagePayload;
import org.justonce.sql.StoredInstant;

/**
 * A row of the outbox that has not been sent, and the JMS message that it becomes. It is public
 * because JPA constructs it.
 *
 * @param stream the events of one stream, such as one purchase, are sent in their sequence
 * @param sequence the event's position in its stream
 * @param type such as {@code order.paid}
 * @param payload an event's body, with the application's content in its field {@code data}; or a
 *     host's own message, as {@link MessagePayload} writes it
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

  /** The most characters of a stream and of a type. */
  static final int MAX_NAME_LENGTH = 64;

  private static final Pattern DESTINATION =
      Pattern.compile("\\{\"destination\":\"(" + Address.FORM + ")\",");

  /** One whose age does not matter. */
  public WaitingEvent(
      String id, String stream, int sequence, String type, String payload, String traceContext) {
    this(id, stream, sequence, type, payload, traceContext, null);
  }

  /** Rejects what the database cannot store, and what it or the broker would change silently. */
  void requireStorable() {
    if (!StandardCharsets.UTF_8
        .newEncoder()
        .canEncode(String.join(" ", id, stream, type, payload))) {
      throw new IllegalArgumentException(
          "The message contains broken Unicode: half a surrogate pair, as substring() can leave.");
    }
    for (String name : List.of(stream, type)) {
      if (name.codePointCount(0, name.length()) > MAX_NAME_LENGTH) {
        throw new IllegalArgumentException(
            "An event's stream and type have at most 64 characters, unlike " + name);
      }
    }
  }

  /** Returns this row at another position of its stream. */
  public WaitingEvent numbered(int position) {
    return new WaitingEvent(id, stream, position, type, payload, traceContext, createdAt);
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

  /** Returns this event with its own destination, as the first field of its payload. */
  WaitingEvent boundFor(Address destination) {
    String field = "{\"destination\":\"" + destination + "\",";
    return new WaitingEvent(
        id, stream, sequence, type, field + payload.substring(1), traceContext, createdAt);
  }

  /** Its own destination; empty for an event that goes to the application's topic. */
  public Optional<Address> destination() {
    Matcher own = DESTINATION.matcher(payload);
    return own.lookingAt() ? Optional.of(Address.parse(own.group(1))) : Optional.empty();
  }

  /** Whether it is a message whose time to live has ended. */
  public boolean isExpiredAt(Instant time) {
    return MessagePayload.expiry(payload).filter(end -> !end.isAfter(time)).isPresent();
  }

  /**
   * As a message to its own destination, else to the topic.
   *
   * @param topic may be null if it has its own destination
   */
  public OutgoingMessage to(String topic, String duplicateId) {
    if (MessagePayload.isMessage(payload)) {
      return MessagePayload.read(payload, duplicateId, StoredInstant.now());
    }
    return new OutgoingMessage(
        destination().orElseGet(() -> new Address(true, topic)),
        duplicateId,
        properties(),
        payload);
  }

  /** Returns the {@code JMSXGroupID} for a stream or an order key. */
  static String groupOf(String name) {
    // IBM MQ would read the rest of such a name as a hexadecimal number.
    return name.startsWith("ID:") ? "stream " + name : name;
  }

  /** Of its message, for inboxes, the broker's groups, selectors and traces. */
  private Map<String, String> properties() {
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put(IdempotentReceiver.MESSAGE_ID, id);
    properties.put(GROUP_PROPERTY, groupOf(stream));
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
