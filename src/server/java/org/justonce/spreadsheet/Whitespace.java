package org.justonce.spreadsheet;

/** Strips whitespace, including control and zero-width characters, from the text of cells. */
final class Whitespace {

  private static final String INVISIBLE = "\uFEFF\u200B\u2060\u200E\u200F";

  private Whitespace() {}

  /** Strips the text and replaces its no-break spaces with ordinary spaces. */
  static String normalize(String text) {
    return strip(text).replace('\u00A0', ' ').replace('\u202F', ' ');
  }

  static String strip(String text) {
    int start = 0;
    int end = text.length();
    while (start < end && isBlank(text.charAt(start))) {
      start++;
    }
    while (start < end && isBlank(text.charAt(end - 1))) {
      end--;
    }
    return text.substring(start, end);
  }

  private static boolean isBlank(char character) {
    return character <= ' '
        || Character.isSpaceChar(character)
        || Character.isISOControl(character)
        || INVISIBLE.indexOf(character) >= 0;
  }
}
