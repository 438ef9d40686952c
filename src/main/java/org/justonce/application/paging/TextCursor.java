package org.justonce.application.paging;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import org.justonce.platform.StoredText;

/**
 * A place in a list that is sorted by a text: behind the entry with this one. Opaque to clients.
 */
public final class TextCursor {

  private TextCursor() {}

  /** As clients send it back. */
  public static String encode(String text) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Reads what {@link #encode} wrote; empty for anything else. */
  public static Optional<String> decode(String cursor) {
    try {
      String text = new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.UTF_8);
      return Optional.of(text)
          .filter(StoredText.FORM.asMatchPredicate())
          .filter(known -> encode(known).equals(cursor));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
