package org.justonce.spreadsheet;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.lang.Character.UnicodeScript;

/**
 * Scores how much decoded text resembles natural language, in order to choose an encoding. The
 * wrong encoding produces symbols and capitals in the middle of words.
 */
final class TextPlausibility {

  /** An encoding is accepted only with a higher score than this. */
  static final double THRESHOLD = 1;

  private static final int SAMPLE_SIZE = 10_000;
  private static final int GOOD_SCORE = 4;
  private static final int FAIR_SCORE = 1;
  private static final int BAD_SCORE = -4;
  private static final int IMPOSSIBLE_SCORE = -20;

  private static final String COMMON_LETTERS = "àáâãäåæçèéêëìíîïñòóôõöøùúûüýßœ";
  private static final String WORDS_OF_ONE_LETTER = "àáâèéìíòóôöåøØ";
  private static final String COMMON_SYMBOLS = "€£¥°®™©²³½¼¾×·•–—…«»„“”‚‘’µ±§\u00A0";
  private static final String SYMBOLS_WITHIN_WORDS = "’‘·–\u00A0";
  private static final String PUNCTUATION = "’‘“”„«»–—…\u00A0";

  private TextPlausibility() {}

  /** Returns the mean score of the first 10,000 non-ASCII characters, or 0 if there are none. */
  static double meanScore(Reader text) throws IOException {
    BufferedReader reader = new BufferedReader(text);
    long sum = 0;
    int count = 0;
    int previous = ' ';
    int current = reader.read();
    while (current >= 0 && count < SAMPLE_SIZE) {
      int next = reader.read();
      if (current >= 0x80) {
        sum += score(previous, current, next < 0 ? ' ' : next);
        count++;
      }
      previous = current;
      current = next;
    }
    return count == 0 ? 0 : (double) sum / count;
  }

  private static int score(int previous, int current, int next) {
    if (current == 0xFFFD || Character.isISOControl(current)) {
      return IMPOSSIBLE_SCORE;
    }
    if (isEastAsian(current)) {
      return scoreEastAsian(previous, current, next);
    }
    if (!Character.isLetter(current)) {
      return scoreSymbol(previous, current, next);
    }
    if (isCyrillicOrGreek(current)) {
      return scoreCyrillicOrGreek(previous, current, next);
    }
    if (!Character.isLetter(previous) && !Character.isLetter(next)) {
      return WORDS_OF_ONE_LETTER.indexOf(current) >= 0 ? FAIR_SCORE : BAD_SCORE / 2;
    }
    if (breaksCase(previous, current, next)
        || (isSuspiciousNeighbour(previous) && isSuspiciousNeighbour(next))) {
      return BAD_SCORE;
    }
    if (isSuspiciousNeighbour(previous) || isSuspiciousNeighbour(next)) {
      return Character.isLowerCase(current) ? GOOD_SCORE / 2 : BAD_SCORE;
    }
    return COMMON_LETTERS.indexOf(Character.toLowerCase(current)) >= 0 ? GOOD_SCORE : FAIR_SCORE;
  }

  private static int scoreSymbol(int previous, int current, int next) {
    boolean inWord = Character.isLetter(previous) && Character.isLetter(next);
    if ((inWord && SYMBOLS_WITHIN_WORDS.indexOf(current) < 0)
        || (PUNCTUATION.indexOf(current) < 0
            && (isSuspiciousNeighbour(previous) || isSuspiciousNeighbour(next)))) {
      return BAD_SCORE;
    }
    return COMMON_SYMBOLS.indexOf(current) >= 0 ? GOOD_SCORE : BAD_SCORE / 2;
  }

  /** In Latin script, non-ASCII characters other than punctuation are rarely adjacent. */
  private static boolean isSuspiciousNeighbour(int character) {
    return character >= 0x80 && PUNCTUATION.indexOf(character) < 0;
  }

  /** Whether the case changes in the middle of a word, as in "aÄ", "AÄb" or "äB". */
  private static boolean breaksCase(int previous, int current, int next) {
    return Character.isUpperCase(current)
        ? Character.isLowerCase(previous)
            || (Character.isUpperCase(previous) && Character.isLowerCase(next))
        : current != 'ß' && Character.isUpperCase(next);
  }

  private static boolean isCyrillicOrGreek(int character) {
    UnicodeScript script = UnicodeScript.of(character);
    return script == UnicodeScript.CYRILLIC || script == UnicodeScript.GREEK;
  }

  private static int scoreCyrillicOrGreek(int previous, int current, int next) {
    boolean isMixed =
        (Character.isLetter(previous) && !isCyrillicOrGreek(previous))
            || (Character.isLetter(next) && !isCyrillicOrGreek(next));
    return isMixed || breaksCase(previous, current, next) ? BAD_SCORE : GOOD_SCORE;
  }

  private static boolean isEastAsian(int character) {
    return switch (UnicodeScript.of(character)) {
      case HIRAGANA, KATAKANA, HAN -> true;
      default -> false;
    };
  }

  /** Misread Latin text yields isolated East Asian characters; misread Cyrillic yields rare Han. */
  private static int scoreEastAsian(int previous, int current, int next) {
    if (!isEastAsian(previous) && !isEastAsian(next)) {
      return BAD_SCORE;
    }
    boolean isHalfWidth = current >= 0xFF61;
    return UnicodeScript.of(current) == UnicodeScript.HAN
        ? FAIR_SCORE
        : isHalfWidth ? 0 : GOOD_SCORE;
  }
}
