package org.justonce.idempotency.administration;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonArray;
import java.time.Instant;
import java.util.Optional;
import org.justonce.idempotency.RecordId;
import org.justonce.sql.StoredInstant;
import org.justonce.text.OpaqueToken;

/**
 * A place in the list of records: behind the one with this end and name. Opaque to clients.
 *
 * @param expiresAt of the last record seen
 * @param id of the last record seen
 */
public record RecordCursor(Instant expiresAt, RecordId id) {

  /** As clients send it back: letters, digits, {@code -} and {@code _}. */
  public String encode() {
    return OpaqueToken.encode(parts());
  }

  /** Reads what {@link #encode} wrote; empty for anything else. */
  public static Optional<RecordCursor> decode(String text) {
    return OpaqueToken.decode(text, RecordCursor::of, RecordCursor::parts)
        .filter(cursor -> StoredInstant.isStorable(cursor.expiresAt));
  }

  private static RecordCursor of(JsonArray parts) {
    return new RecordCursor(
        Instant.parse(parts.getString(0)), new RecordId(parts.getString(1), parts.getString(2)));
  }

  private JsonArray parts() {
    return JSON.createArrayBuilder()
        .add(expiresAt.toString())
        .add(id.tenant())
        .add(id.key())
        .build();
  }
}
