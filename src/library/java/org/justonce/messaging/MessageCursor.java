package org.justonce.messaging;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonArray;
import java.time.Instant;
import java.util.Optional;
import org.justonce.sql.StoredInstant;
import org.justonce.text.OpaqueToken;

/**
 * Where the next page of a list of {@link MessageQueries} begins. It holds the sort key of the last
 * message of the page before, and is opaque to clients.
 *
 * @param at when that message was received, or has failed
 * @param bodyHash tells apart the failures of different messages with one id; empty if the message
 *     had no text
 */
public record MessageCursor(Instant at, String consumer, String messageId, String bodyHash) {

  /** As clients send it back: letters, digits, {@code -} and {@code _}. */
  public String encode() {
    return OpaqueToken.encode(parts());
  }

  /** Reads what {@link #encode} wrote; empty for anything else. */
  public static Optional<MessageCursor> decode(String text) {
    return OpaqueToken.decode(text, MessageCursor::of, MessageCursor::parts)
        .filter(cursor -> StoredInstant.isStorable(cursor.at));
  }

  private static MessageCursor of(JsonArray parts) {
    return new MessageCursor(
        Instant.parse(parts.getString(0)),
        parts.getString(1),
        parts.getString(2),
        parts.getString(3));
  }

  private JsonArray parts() {
    return JSON.createArrayBuilder()
        .add(at.toString())
        .add(consumer)
        .add(messageId)
        .add(bodyHash)
        .build();
  }
}
