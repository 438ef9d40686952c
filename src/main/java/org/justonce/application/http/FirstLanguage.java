package org.justonce.application.http;

import java.util.List;
import java.util.Locale;

/** The language that a client wants most. */
public final class FirstLanguage {

  private FirstLanguage() {}

  /**
   * The first one of an {@code Accept-Language} header; English when none is said or it cannot be
   * read.
   *
   * @param wanted null for none
   */
  public static Locale of(String wanted) {
    try {
      List<Locale.LanguageRange> ranges =
          wanted == null ? List.of() : Locale.LanguageRange.parse(wanted);
      return ranges.isEmpty() ? Locale.ENGLISH : Locale.forLanguageTag(ranges.get(0).getRange());
    } catch (IllegalArgumentException e) {
      return Locale.ENGLISH;
    }
  }
}
