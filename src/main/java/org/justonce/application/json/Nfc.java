package org.justonce.application.json;

import java.text.Normalizer;
import java.util.List;

/** Texts that look alike are one text, whichever program has written them: Unicode's form NFC. */
public final class Nfc {

  private Nfc() {}

  /** The text as it is stored and compared; null for null. */
  public static String of(String text) {
    return text == null ? null : Normalizer.normalize(text, Normalizer.Form.NFC);
  }

  /**
   * The forms in which a column may hold the text, for texts that earlier releases have stored as
   * they came.
   */
  public static List<String> stored(String text) {
    String composed = Normalizer.normalize(text, Normalizer.Form.NFC);
    String decomposed = Normalizer.normalize(text, Normalizer.Form.NFD);
    return composed.equals(decomposed) ? List.of(composed) : List.of(composed, decomposed);
  }
}
