package org.justonce.platform;

import java.util.regex.Pattern;

/**
 * The ASCII characters of a character class, as a table. For checks that each request passes: a
 * {@link Pattern} makes a call for each range of the class and each character.
 */
public final class AsciiClass {

  private final boolean[] members = new boolean[128];

  /**
   * @param regex matches one character, as {@code [a-z_]} does
   */
  public AsciiClass(String regex) {
    Pattern one = Pattern.compile(regex);
    for (char c = 0; c < members.length; c++) {
      members[c] = one.matcher(String.valueOf(c)).matches();
    }
  }

  /** Whether the text has no other characters; true for an empty one. */
  public boolean hasAll(String text) {
    return endOfRun(text, 0) == text.length();
  }

  /** The index of the first other character from this index on; the text's length if none is. */
  public int endOfRun(String text, int from) {
    int end = from;
    while (end < text.length() && has(text.charAt(end))) {
      end++;
    }
    return end;
  }

  private boolean has(char c) {
    return c < members.length && members[c];
  }
}
