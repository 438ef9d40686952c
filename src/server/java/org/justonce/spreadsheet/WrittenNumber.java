package org.justonce.spreadsheet;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of a number that was typed as text in any locale, such as {@code 1.290,50 EUR}.
 *
 * @param digits the digits with their points and commas, but without spaces and apostrophes
 * @param negative whether the number has a leading or trailing minus sign, or is in parentheses
 * @param unit the other text before or after the digits, such as {@code EUR}; empty if none
 * @param decimalMark a point, a comma, or {@link #NONE}; {@link #UNCLEAR} if the only mark could
 *     also be a thousands separator
 * @param groupMark the thousands separator: a point, a comma, or {@link #NONE}
 */
record WrittenNumber(
    String digits, boolean negative, String unit, char decimalMark, char groupMark) {

  static final char NONE = ' ';
  static final char UNCLEAR = '?';

  private static final Pattern NUMBER =
      Pattern.compile("([^0-9]*)([0-9]+(?:[.,' ][0-9]+)*)(?:[.,]-+)?([^0-9]*)");

  private static final Pattern SPACE_GROUPED =
      Pattern.compile("[0-9]{1,3}(([ '])[0-9]{3}(\\2[0-9]{3})*)?([.,][0-9]+)?");

  private static final Pattern SIGNS = Pattern.compile("[-+() ]");

  /** Parses the text, or returns null if it is not a number. */
  static WrittenNumber of(String text) {
    if (text.length() > Limits.MAX_TITLE_OR_NUMBER_LENGTH) {
      return null;
    }
    String normalizedText =
        Normalizer.normalize(text, Normalizer.Form.NFKC)
            .replaceAll("[\\p{Pd}\u2212]", "-")
            .replace('’', '\'');
    Matcher match = NUMBER.matcher(normalizedText);
    if (!match.matches()) {
      return null;
    }
    String digits = match.group(2);
    if (digits.matches(".*[ '].*")) {
      if (!SPACE_GROUPED.matcher(digits).matches()) {
        return null;
      }
      digits = digits.replaceAll("[ ']", "");
      return create(digits, match, lastMark(digits), NONE);
    }
    char last = lastMark(digits);
    char otherMark = last == ',' ? '.' : ',';
    if (digits.indexOf(otherMark) >= 0) {
      String integerPart = digits.substring(0, digits.lastIndexOf(last));
      return isGrouped(integerPart, otherMark) ? create(digits, match, last, otherMark) : null;
    }
    if (last == NONE) {
      return create(digits, match, NONE, NONE);
    }
    boolean grouped = isGrouped(digits, last);
    if (digits.indexOf(last) != digits.lastIndexOf(last)) {
      return grouped ? create(digits, match, NONE, last) : null;
    }
    return create(digits, match, grouped ? UNCLEAR : last, NONE);
  }

  private static WrittenNumber create(String digits, Matcher match, char decimal, char group) {
    String affixes = match.group(1) + match.group(3);
    boolean negative = affixes.contains("-") || affixes.contains("(");
    return new WrittenNumber(
        digits, negative, SIGNS.matcher(affixes).replaceAll(""), decimal, group);
  }

  private static char lastMark(String digits) {
    int last = Math.max(digits.lastIndexOf('.'), digits.lastIndexOf(','));
    return last < 0 ? NONE : digits.charAt(last);
  }

  private static boolean isGrouped(String digits, char mark) {
    return digits.matches("[1-9][0-9]{0,2}(\\" + mark + "[0-9]{3})+");
  }

  /** The decimal mark that this number proves the file to use, or {@link #NONE}. */
  char impliedDecimalMark() {
    if (groupMark != NONE) {
      return groupMark == '.' ? ',' : '.';
    }
    return decimalMark == UNCLEAR ? NONE : decimalMark;
  }

  /** The value with the given decimal mark. With {@link #NONE}, all marks separate thousands. */
  BigDecimal value(char decimal) {
    String number = digits.replaceAll("[^0-9" + decimal + "]", "").replace(decimal, '.');
    return new BigDecimal(negative ? "-" + number : number);
  }
}
