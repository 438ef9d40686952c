package org.justonce.idempotency;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonArray;
import java.util.Optional;
import org.justonce.idempotency.key.IdempotencyKey;
import org.justonce.text.OpaqueToken;

/**
 * What identifies a record: a key is unique within its tenant.
 *
 * @param tenant the scope of the key, 1 to 64 characters
 * @param key 1 to 255 characters, see {@link IdempotencyKey}
 */
public record RecordId(String tenant, String key) {

  /** As operators send it back: letters, digits, {@code -} and {@code _}. */
  public String encode() {
    return OpaqueToken.encode(parts());
  }

  /** Reads what {@link #encode} wrote; empty for anything else. */
  public static Optional<RecordId> decode(String text) {
    return OpaqueToken.decode(
        text, parts -> new RecordId(parts.getString(0), parts.getString(1)), RecordId::parts);
  }

  private JsonArray parts() {
    return JSON.createArrayBuilder().add(tenant).add(key).build();
  }
}
