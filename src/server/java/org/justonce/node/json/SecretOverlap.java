package org.justonce.node.json;

import java.time.DateTimeException;
import java.time.Duration;

/** Parses how long a replaced secret stays valid: whole seconds, up to 7 days. */
public final class SecretOverlap {

  private static final Duration MAX = Duration.ofDays(7);

  private SecretOverlap() {}

  /** Parses the field {@code overlap}, and records an error in the document if it is invalid. */
  public static Duration read(RequestDocument document, String text) {
    try {
      Duration overlap = Duration.parse(text);
      if (overlap.isNegative() || overlap.compareTo(MAX) > 0) {
        document.note("overlap", "range", "must be from PT0S to P" + MAX.toDays() + "D");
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
