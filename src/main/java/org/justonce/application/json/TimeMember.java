package org.justonce.application.json;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import org.justonce.platform.StoredInstant;

/** Reads a member of a request that is an instant. */
public final class TimeMember {

  private TimeMember() {}

  /** In whole microseconds; null when it is absent, or wrong and noted. */
  public static Instant optional(RequestDocument document, String name) {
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
      // said below
    }
    document.note(name, "form", "must be a UTC time such as 2030-12-31T23:59:59Z");
    return null;
  }
}
