package org.justonce.spreadsheet;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Detects Central European, Turkish or Baltic text that was decoded as Western European. The result
 * has common accented letters, but in positions where no Western language has them.
 */
final class WrongEncodingCheck {

  /**
   * Matches spellings that no Western language has: õ without e, è at the start of a word, ì and ù
   * within a word, ã before most letters, and (except in Icelandic) ð, þ and ý.
   */
  private static final Pattern OUT_OF_PLACE =
      Pattern.compile("õ(?!e)|(?<!\\p{L})è(?=\\p{L})|[ìù](?=\\p{L})|ã(?=\\p{L})(?![oesi])|[ðþý]");

  private static final Pattern HUNGARIAN = Pattern.compile("[öü]");
  private static final Pattern MISREAD_HUNGARIAN = Pattern.compile("û");
  private static final Pattern ICELANDIC = Pattern.compile("[ðþ]");
  private static final Pattern NOT_ICELANDIC = Pattern.compile("[çüèìøùëû]");

  /** The share of non-ASCII letters that may be out of place, to allow a few foreign names. */
  private static final double MAX_SUSPICIOUS_SHARE = 0.2;

  private static final char FIRST_ACCENTED_LETTER = 'À';
  private static final char LAST_ACCENTED_LETTER = 'ÿ';

  private static final int SAMPLE_SIZE = 100_000;

  private WrongEncodingCheck() {}

  /**
   * Whether the text, decoded as Windows-1252, cannot be Mac Roman. The accented letters of Mac
   * Roman would appear mostly as symbols.
   */
  static boolean isNotMacRoman(Reader text) throws IOException {
    BufferedReader reader = new BufferedReader(text);
    int letters = 0;
    int others = 0;
    for (int next = reader.read(); next >= 0 && others < SAMPLE_SIZE; next = reader.read()) {
      if (next >= FIRST_ACCENTED_LETTER && next <= LAST_ACCENTED_LETTER) {
        letters++;
      } else if (next >= 0x80) {
        others++;
      }
    }
    return letters > others;
  }

  /** Whether the text, read as Windows-1252, was written in another encoding. */
  static boolean isNotWestern(Reader text) throws IOException {
    BufferedReader reader = new BufferedReader(text);
    StringBuilder sample = new StringBuilder();
    String line = reader.readLine();
    while (line != null && sample.length() < SAMPLE_SIZE) {
      if (line.chars().anyMatch(letter -> letter >= 0x80)) {
        sample.append(line.toLowerCase(Locale.ROOT)).append('\n');
      }
      line = reader.readLine();
    }
    long letters =
        sample.chars().filter(letter -> letter >= 0x80 && Character.isLetter(letter)).count();
    boolean isIcelandic = ICELANDIC.matcher(sample).find() && !NOT_ICELANDIC.matcher(sample).find();
    long suspiciousLetters = isIcelandic ? 0 : OUT_OF_PLACE.matcher(sample).results().count();
    if (HUNGARIAN.matcher(sample).find()) {
      suspiciousLetters += MISREAD_HUNGARIAN.matcher(sample).results().count();
    }
    return suspiciousLetters > MAX_SUSPICIOUS_SHARE * letters;
  }
}
