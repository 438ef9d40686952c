package org.justonce.application.json;

import java.text.Normalizer;
import java.util.List;

/** Normalizes strings to Unicode NFC, so that different encodings of an accent compare equal. */
public final class Nfc {

  private Nfc() {}

  /** The text as it is stored and compared; null for null. */
  public static String normalize(String text) {
    return text == null ? null : Normalizer.normalize(text, Normalizer.Form.NFC);
  }

  /**
   * The NFC and NFD forms of the text, for searching columns in which earlier releases stored
   * strings without normalizing them.
   */
  public static List<String> storedForms(String text) {
    String composed = Normalizer.normalize(text, Normalizer.Form.NFC);
    String decomposed = Normalizer.normalize(text, Normalizer.Form.NFD);
    return composed.equals(decomposed) ? List.of(composed) : List.of(composed, decomposed);
  }
}
