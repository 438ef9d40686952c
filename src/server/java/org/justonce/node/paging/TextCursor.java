package org.justonce.node.paging;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import org.justonce.text.StoredText;

/** The opaque paging cursor of a list that is sorted by a string. It encodes the last sort key. */
public final class TextCursor {

  private TextCursor() {}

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
          .filter(decoded -> encode(decoded).equals(cursor));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
