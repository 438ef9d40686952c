package org.justonce.accounting.journal;

import java.util.Optional;
import org.justonce.sql.Identifiers;

/**
 * The position after an entry. After a database restore, another entry can have this number. The id
 * detects that.
 */
public record JournalCursor(long number, String id) {

  public String encode() {
    return Long.toString(number, Character.MAX_RADIX) + "." + id;
  }

  /** Reads what {@link #encode} wrote; empty for anything else. */
  public static Optional<JournalCursor> decode(String text) {
    String[] parts = text.split("\\.", 2);
    return parts.length == 2
            && parts[0].matches("[0-9a-z]{1,12}")
            && Identifiers.isWellFormed(parts[1])
        ? Optional.of(new JournalCursor(Long.parseLong(parts[0], Character.MAX_RADIX), parts[1]))
        : Optional.empty();
  }
}
