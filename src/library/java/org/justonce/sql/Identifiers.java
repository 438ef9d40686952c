package org.justonce.sql;

import com.fasterxml.uuid.Generators;
import com.fasterxml.uuid.impl.TimeBasedEpochGenerator;
import java.time.Instant;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;

/** Identifiers that the application assigns: UUID version 7 (RFC 9562, section 5.7). */
public final class Identifiers {

  private static final TimeBasedEpochGenerator GENERATOR = Generators.timeBasedEpochGenerator();
  private static final Pattern FORM = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

  private static final Pattern IN_ANY_LETTERS =
      Pattern.compile("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}");

  private Identifiers() {}

  /** A new identifier, 36 characters; later ones sort after earlier ones of the same node. */
  public static String next() {
    return GENERATOR.generate().toString();
  }

  /**
   * Sorts before all identifiers that are made from then on, by a clock that goes like this one.
   */
  public static String before(Instant time) {
    String millis = "%012x".formatted(time.toEpochMilli());
    return millis.substring(0, 8) + "-" + millis.substring(8) + "-7000-8000-000000000000";
  }

  /** The time with which a well-formed identifier begins, or now if that is in the future. */
  public static Instant timeOf(String id) {
    long millis = UUID.fromString(id).getMostSignificantBits() >>> 16;
    return Instant.ofEpochMilli(Math.min(millis, System.currentTimeMillis()));
  }

  /** Whether the text has the form of an identifier; nothing else is worth a look-up. */
  public static boolean isWellFormed(String text) {
    return text != null && FORM.matcher(text).matches();
  }

  /** An identifier as it is stored, if the text is one in capitals; else the text (RFC 9562, 4). */
  public static String inSmallLetters(String text) {
    return text != null && IN_ANY_LETTERS.matcher(text).matches()
        ? text.toLowerCase(Locale.ROOT)
        : text;
  }
}
