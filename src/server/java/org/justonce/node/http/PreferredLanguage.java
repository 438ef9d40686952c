package org.justonce.node.http;

import java.util.List;
import java.util.Locale;

/** Finds the language that a client prefers. */
public final class PreferredLanguage {

  private PreferredLanguage() {}

  /** Returns the top language of an {@code Accept-Language} header; English if null or invalid. */
  public static Locale of(String header) {
    try {
      List<Locale.LanguageRange> ranges =
          header == null ? List.of() : Locale.LanguageRange.parse(header);
      return ranges.isEmpty() ? Locale.ENGLISH : Locale.forLanguageTag(ranges.get(0).getRange());
    } catch (IllegalArgumentException e) {
      return Locale.ENGLISH;
    }
  }
}
