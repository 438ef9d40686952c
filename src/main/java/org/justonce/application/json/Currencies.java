package org.justonce.application.json;

import java.util.Locale;
import org.justonce.platform.AsciiClass;

/** Reads currencies from outside: {@code eur} means nothing else than {@code EUR}. */
public final class Currencies {

  private static final AsciiClass LETTERS = new AsciiClass("[A-Za-z]");

  private Currencies() {}

  /** A required currency; {@link CurrencyCode} says whether there is such a one. */
  public static String read(RequestDocument document, String name) {
    String text = document.text(name);
    return text != null && text.length() == 3 && LETTERS.hasAll(text)
        ? text.toUpperCase(Locale.ROOT)
        : text;
  }
}
