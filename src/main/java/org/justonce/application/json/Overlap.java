package org.justonce.application.json;

import java.time.DateTimeException;
import java.time.Duration;

/** For how long a secret that is replaced stays valid: whole seconds, up to 7 days. */
public final class Overlap {

  private static final Duration LONGEST = Duration.ofDays(7);

  private Overlap() {}

  /** Reads the text of the member {@code overlap}; a wrong one is noted. */
  public static Duration read(RequestDocument document, String text) {
    try {
      Duration overlap = Duration.parse(text);
      if (overlap.isNegative() || overlap.compareTo(LONGEST) > 0) {
        document.note("overlap", "range", "must be from PT0S to P" + LONGEST.toDays() + "D");
      } else if (overlap.toNanosPart() != 0) {
        document.note("overlap", "form", "must be a whole number of seconds");
      }
      return overlap;
    } catch (DateTimeException e) {
      document.note(
          "overlap", "form", "must be an ISO 8601 duration in days or less, for example PT1H");
      return Duration.ZERO;
    }
  }
}
