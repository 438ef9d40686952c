package org.justonce.order.search;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.justonce.text.Sha256;

/**
 * What the metadata index holds of a value, or of one of its words. The hashes are stored, so their
 * rules must never change.
 *
 * @param key a value's metadata key. An order has each key once, so a word has a comma and its hash
 *     instead, which no searchable key can be.
 */
record IndexEntry(String key, String hash) {

  private static final int HASH_DIGITS = 32;
  private static final int MAX_WORDS = 16;
  private static final Pattern ACCENTS = Pattern.compile("\\p{InCombiningDiacriticalMarks}");
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{M}\\p{N}]+");

  /** The entry of a whole value, whose case and spaces are ignored. */
  static IndexEntry ofValue(String key, String value) {
    String normalized = Normalizer.normalize(value, Normalizer.Form.NFKC).replaceAll("\\s", "");
    return new IndexEntry(key, hash(normalized.toLowerCase(Locale.ROOT)));
  }

  static IndexEntry ofWord(String key, String word) {
    // A value is hashed in lower case, so the capitals keep a word from matching a whole value.
    String hash = hash("WORD " + key + "," + word);
    return new IndexEntry("," + hash, hash);
  }

  /**
   * The first distinct words of a text, in capitals and without accents. An e-mail address has
   * none, and neither has a number, which the console's search would mistake for an amount.
   */
  static List<String> words(String text) {
    if (text.contains("@") || text.codePoints().noneMatch(Character::isLetter)) {
      return List.of();
    }
    String folded =
        ACCENTS
            .matcher(Normalizer.normalize(text, Normalizer.Form.NFKD))
            .replaceAll("")
            .toLowerCase(Locale.ROOT) // Only the small ß becomes SS.
            .toUpperCase(Locale.ROOT);
    return WORD.matcher(folded)
        .results()
        .map(MatchResult::group)
        .distinct()
        .limit(MAX_WORDS)
        .toList();
  }

  private static String hash(String text) {
    return Sha256.hex(text).substring(0, HASH_DIGITS);
  }
}
