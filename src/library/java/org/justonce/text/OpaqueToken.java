package org.justonce.text;

import jakarta.json.JsonArray;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Function;

/** Names and places that clients get and send back without knowing what is in them. */
public final class OpaqueToken {

  private OpaqueToken() {}

  /** The parts as letters, digits, {@code -} and {@code _}. */
  public static String encode(JsonArray parts) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(parts.toString().getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Reads what {@link #encode} wrote; empty for anything else.
   *
   * @param read the parts; may throw what a part of another type or form makes the JSON classes and
   *     {@link java.time.Instant} throw
   * @param parts the reverse of {@code read}
   */
  public static <T> Optional<T> decode(
      String token, Function<JsonArray, T> read, Function<T, JsonArray> parts) {
    try {
      String json = new String(Base64.getUrlDecoder().decode(token), StandardCharsets.UTF_8);
      T found = read.apply(StrictJson.array(json));
      return encode(parts.apply(found)).equals(token) ? Optional.of(found) : Optional.empty();
    } catch (StrictJson.Malformed
        | IllegalArgumentException
        | UnsupportedOperationException
        | ClassCastException
        | IndexOutOfBoundsException
        | DateTimeException
        | ArithmeticException e) {
      return Optional.empty();
    }
  }
}
