package org.justonce.text;

import java.util.regex.Pattern;

/**
 * A regex character class as a lookup table of ASCII characters. It serves checks that run on every
 * request, where a {@link Pattern} would cost a call for each range and each character.
 */
public final class AsciiClass {

  private final boolean[] isInClass = new boolean[128];

  /** Builds the table from a regex that matches one character, such as {@code [a-z_]}. */
  public AsciiClass(String regex) {
    Pattern pattern = Pattern.compile(regex);
    for (char c = 0; c < isInClass.length; c++) {
      isInClass[c] = pattern.matcher(String.valueOf(c)).matches();
    }
  }

  /** Whether all characters of the text are in the class; true for an empty text. */
  public boolean hasAll(String text) {
    return endOfRun(text, 0) == text.length();
  }

  /** The first index at or after {@code from} that is not in the class, or the text's length. */
  public int endOfRun(String text, int from) {
    int end = from;
    while (end < text.length() && has(text.charAt(end))) {
      end++;
    }
    return end;
  }

  private boolean has(char c) {
    return c < isInClass.length && isInClass[c];
  }
}
