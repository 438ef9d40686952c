package org.justonce.node.json;

import java.util.Locale;
import org.justonce.text.AsciiClass;

/** Reads currency codes from requests, ignoring case: {@code eur} means {@code EUR}. */
public final class Currencies {

  private static final AsciiClass LETTERS = new AsciiClass("[A-Za-z]");

  private Currencies() {}

  /** Reads a required currency field. {@link CurrencyCode} validates that the code exists. */
  public static String read(RequestDocument document, String name) {
    String text = document.text(name);
    return text != null && text.length() == 3 && LETTERS.hasAll(text)
        ? text.toUpperCase(Locale.ROOT)
        : text;
  }
}
