package org.justonce.text;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonValue;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/** A text of an answer that may be absent: its member is there, and null. */
public final class NullableText {

  private NullableText() {}

  /** The text, or JSON's null. */
  public static JsonValue of(String text) {
    return text == null ? JsonValue.NULL : JSON.createValue(text);
  }

  /** The text, or JSON's null. */
  public static JsonValue of(Optional<String> text) {
    return of(text.orElse(null));
  }

  /** The time in RFC 3339, or JSON's null. */
  public static JsonValue of(Instant time) {
    return of(Objects.toString(time, null));
  }
}
