package org.justonce.node.paging;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;

/**
 * A place in a list of orders, payments or API keys: behind the entry with this instant and id.
 * Opaque to clients.
 *
 * @param createdAt of the last entry seen
 * @param id of the last entry seen
 */
public record ListCursor(Instant createdAt, String id) {

  /** For {@code ListQuery.after}. */
  public List<Object> keys() {
    return List.of(createdAt, id);
  }

  /** As clients send it back. */
  public String encode() {
    return TextCursor.encode(createdAt + " " + id);
  }

  /** Reads what {@link #encode} wrote; empty for anything else. */
  public static Optional<ListCursor> decode(String text) {
    try {
      String plain = TextCursor.decode(text).orElse("");
      int blank = Math.max(0, plain.indexOf(' '));
      return Optional.of(
              new ListCursor(Instant.parse(plain.substring(0, blank)), plain.substring(blank + 1)))
          .filter(cursor -> Identifiers.isWellFormed(cursor.id))
          .filter(cursor -> StoredInstant.isStorable(cursor.createdAt))
          .filter(cursor -> cursor.encode().equals(text));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }
}
