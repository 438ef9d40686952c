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

  /** The text's NFC and NFD forms, for finding values that earlier releases did not normalize. */
  public static List<String> storedForms(String text) {
    String composed = Normalizer.normalize(text, Normalizer.Form.NFC);
    String decomposed = Normalizer.normalize(text, Normalizer.Form.NFD);
    return composed.equals(decomposed) ? List.of(composed) : List.of(composed, decomposed);
  }
}
