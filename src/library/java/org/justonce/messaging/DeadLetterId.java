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
 * Names one death of a message: what finds it in the dead letter queue, and what it is known by
 * when it is no longer there. Opaque to clients.
 *
 * @param brokersId its {@code JMSMessageID}; null when its producer gave none
 * @param number the one that an Artemis has given it where it died; null at other brokers
 * @param name under which its failures are noted: the message id, if it has one that can be used
 * @param recipient the subscription or reply queue where it died; null for a single queue, and at
 *     other brokers than Artemis. The copies of an event differ only in this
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
