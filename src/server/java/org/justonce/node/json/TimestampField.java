package org.justonce.node.json;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import org.justonce.sql.StoredInstant;

/** Reads a timestamp field of a JSON request. */
public final class TimestampField {

  private TimestampField() {}

  /** Reads the time to the microsecond; null if absent, or if invalid, which adds an error. */
  public static Instant readOptional(RequestDocument document, String name) {
    String text = document.optionalText(name);
    if (text == null) {
      return null;
    }
    try {
      Instant instant = Instant.parse(text).truncatedTo(ChronoUnit.MICROS);
      if (StoredInstant.isStorable(instant)) {
        return instant;
      }
    } catch (DateTimeParseException e) {
      // The error is recorded below.
    }
    document.note(name, "form", "must be a UTC time such as 2030-12-31T23:59:59Z");
    return null;
  }
}
