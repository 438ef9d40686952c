package org.justonce.node.json;

import java.text.Normalizer;
import java.util.List;

/** Normalizes strings to Unicode NFC, so that different encodings of an accent compare equal. */
public final class Nfc {

  /**
   * Longer text stays as it is, because normalizing a run of accents takes quadratic time. It is
   * too long to store in any form: at most four characters compose into one, and 255 are stored.
   */
  private static final int MAX_LENGTH = 4 * 255;

  private Nfc() {}

  /** The text as it is stored and compared; null for null. */
  public static String normalize(String text) {
    return text == null ? null : normalize(text, Normalizer.Form.NFC);
  }

  private static String normalize(String text, Normalizer.Form form) {
    return text.length() > MAX_LENGTH ? text : Normalizer.normalize(text, form);
  }

  /** The text's NFC and NFD forms, for finding values that earlier releases did not normalize. */
  public static List<String> storedForms(String text) {
    String composed = normalize(text, Normalizer.Form.NFC);
    String decomposed = normalize(text, Normalizer.Form.NFD);
    return composed.equals(decomposed) ? List.of(composed) : List.of(composed, decomposed);
  }
}
