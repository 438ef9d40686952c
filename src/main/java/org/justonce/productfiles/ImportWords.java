package org.justonce.productfiles;

import java.util.ResourceBundle;

/** The titles and values that the import recognizes, from {@code words.properties}. */
final class ImportWords {
  private static final ResourceBundle WORDS =
      ResourceBundle.getBundle("org.justonce.productfiles.words");

  private ImportWords() {}

  static String[] list(String key) {
    return WORDS.getString(key).split(", *", -1);
  }
}
