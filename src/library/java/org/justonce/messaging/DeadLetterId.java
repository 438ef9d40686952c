package org.justonce.messaging;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonNumber;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.Objects;
import java.util.Optional;
import org.justonce.text.OpaqueToken;

/**
 * Identifies a dead letter. {@code brokersId}, {@code number} and {@code recipient} select it in
 * the dead letter queue. {@code name} finds it in the database once it has left that queue. It is
 * opaque to clients.
 *
 * @param brokersId its {@code JMSMessageID}; null when its producer gave none
 * @param number Artemis' internal message number in the original queue; null at other brokers
 * @param name the id that the inbox uses, usually the property {@code messageId}; else as {@link
 *     FailedMessage#messageId}
 * @param recipient the subscription or reply queue where it died; null for a single queue, and at
 *     other brokers than Artemis. It tells apart the copies of one event that several subscribers
 *     have given up
 */
public record DeadLetterId(String brokersId, Long number, String name, String recipient) {

  private static final int RECIPIENT_INDEX = 3;

  /** One of the first two is there. */
  public DeadLetterId {
    if (brokersId == null && number == null) {
      throw new IllegalArgumentException("nothing tells the message from others");
    }
    Objects.requireNonNull(name);
  }

  /** Names a message that died in a single queue. */
  public DeadLetterId(String brokersId, Long number, String name) {
    this(brokersId, number, name, null);
  }

  /** As clients send it back: letters, digits, {@code -} and {@code _}. */
  public String encode() {
    return OpaqueToken.encode(parts());
  }

  /** Reads what {@link #encode} wrote; empty for anything else. */
  public static Optional<DeadLetterId> decode(String text) {
    return OpaqueToken.decode(text, DeadLetterId::of, DeadLetterId::parts);
  }

  private JsonArray parts() {
    JsonArrayBuilder parts =
        JSON.createArrayBuilder()
            .add(brokersId == null ? JsonValue.NULL : JSON.createValue(brokersId))
            .add(number == null ? JsonValue.NULL : JSON.createValue(number))
            .add(name);
    return (recipient == null ? parts : parts.add(JSON.createObjectBuilder().add("to", recipient)))
        .build();
  }

  private static DeadLetterId of(JsonArray parts) {
    return new DeadLetterId(
        parts.isNull(0) ? null : ((JsonString) parts.get(0)).getString(),
        parts.isNull(1) ? null : ((JsonNumber) parts.get(1)).longValueExact(),
        parts.getString(2),
        parts.size() > RECIPIENT_INDEX
            ? parts.getJsonObject(RECIPIENT_INDEX).getString("to", null)
            : null);
  }
}
