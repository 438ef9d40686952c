package org.justonce.messaging.outbox;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.messaging.jms.Address;
import org.justonce.messaging.jms.OutgoingMessage;
import org.justonce.messaging.jms.OutgoingMessage.Headers;

/**
 * How a host's own message is stored in the column {@code payload}:
 *
 * <pre>
 * {"destination":"queue:orders","expiresAt":"…","message":{"text":"…","properties":{"n":["Integer","7"]}}}
 * </pre>
 *
 * The first fields are read without a parser. JSON escapes the NUL of a text, which PostgreSQL
 * could not store.
 */
public final class MessagePayload {

  private static final Pattern BEGINNING =
      Pattern.compile("\\{\"destination\":\"[^\"]+\",(?:\"expiresAt\":\"([^\"]+)\",)?\"message\":");

  /** For a message that expires just now, since JMS takes zero for never. */
  private static final Duration SHORTEST_TIME_TO_LIVE = Duration.ofMillis(1);

  private MessagePayload() {}

  /** Returns the payload of a message that is handed to the outbox now. */
  public static String write(OutgoingMessage message, Instant now) {
    Headers headers = message.headers();
    JsonObjectBuilder content = JSON.createObjectBuilder().add("priority", headers.priority());
    addIfSet(content, "text", message.body());
    if (message.bytes() != null) {
      content.add("bytes", Base64.getEncoder().encodeToString(message.bytes().array()));
    }
    addIfSet(content, "correlationId", headers.correlationId());
    addIfSet(content, "replyTo", headers.replyTo());
    addIfSet(content, "type", headers.type());
    JsonObjectBuilder properties = JSON.createObjectBuilder();
    message.properties().forEach((name, value) -> properties.add(name, withType(value)));
    JsonObjectBuilder payload =
        JSON.createObjectBuilder().add("destination", message.destination().toString());
    if (!headers.timeToLive().isZero()) {
      payload.add("expiresAt", now.plus(headers.timeToLive()).toString());
    }
    return payload.add("message", content.add("properties", properties)).build().toString();
  }

  /** Whether {@link #write} has written the payload, which is otherwise an event. */
  public static boolean isMessage(String payload) {
    return BEGINNING.matcher(payload).lookingAt();
  }

  /** Empty for an event, and for a message that never expires. */
  public static Optional<Instant> expiry(String payload) {
    Matcher beginning = BEGINNING.matcher(payload);
    return beginning.lookingAt()
        ? Optional.ofNullable(beginning.group(1)).map(Instant::parse)
        : Optional.empty();
  }

  /** Returns the message as it is to be sent now. */
  public static OutgoingMessage read(String payload, String duplicateId, Instant now) {
    JsonObject stored;
    try (JsonReader reader = JSON.createReader(new StringReader(payload))) {
      stored = reader.readObject();
    }
    JsonObject content = stored.getJsonObject("message");
    Map<String, Object> properties = new LinkedHashMap<>();
    content
        .getJsonObject("properties")
        .forEach((name, value) -> properties.put(name, valueOf(value.asJsonArray())));
    Headers headers =
        new Headers(
            content.getString("correlationId", null),
            null,
            content.containsKey("replyTo") ? Address.parse(content.getString("replyTo")) : null,
            content.getString("type", null),
            content.getInt("priority"),
            expiry(payload).map(end -> timeToLive(now, end)).orElse(Duration.ZERO));
    return new OutgoingMessage(
        Address.parse(stored.getString("destination")),
        duplicateId,
        headers,
        properties,
        content.getString("text", null),
        content.containsKey("bytes")
            ? ByteBuffer.wrap(Base64.getDecoder().decode(content.getString("bytes")))
            : null);
  }

  private static Duration timeToLive(Instant now, Instant end) {
    Duration left = Duration.between(now, end);
    return left.compareTo(SHORTEST_TIME_TO_LIVE) < 0 ? SHORTEST_TIME_TO_LIVE : left;
  }

  private static void addIfSet(JsonObjectBuilder object, String name, Object value) {
    if (value != null) {
      object.add(name, value.toString());
    }
  }

  private static JsonArray withType(Object value) {
    return JSON.createArrayBuilder()
        .add(value.getClass().getSimpleName())
        .add(value.toString())
        .build();
  }

  private static Object valueOf(JsonArray typeAndText) {
    String text = typeAndText.getString(1);
    return switch (typeAndText.getString(0)) {
      case "Boolean" -> Boolean.valueOf(text);
      case "Byte" -> Byte.valueOf(text);
      case "Short" -> Short.valueOf(text);
      case "Integer" -> Integer.valueOf(text);
      case "Long" -> Long.valueOf(text);
      case "Float" -> Float.valueOf(text);
      case "Double" -> Double.valueOf(text);
      default -> text;
    };
  }
}
