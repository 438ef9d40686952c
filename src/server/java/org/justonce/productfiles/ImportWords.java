package org.justonce.productfiles;

import java.util.ResourceBundle;

/** The titles and values that the import recognizes, from {@code words.properties}. */
final class ImportWords {
  private static final ResourceBundle WORDS =
      ResourceBundle.getBundle("org.justonce.productfiles.words");

  private ImportWords() {}

  static String text(String key) {
    return WORDS.getString(key);
  }

  static String[] list(String key) {
    return text(key).split(", *", -1);
  }
}
