package org.justonce.spreadsheet;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Escapes and parses CSV fields, allowing for the way that spreadsheet programs treat them. */
final class CsvText {

  /** Matches {@code ="00123"}, which exports write to keep a string from becoming a number. */
  private static final Pattern STRING_FORMULA = Pattern.compile("=\"([^\"]*)\"");

  private static final String SCIENTIFIC_REGEX = "-?[0-9]([.,][0-9]+)?E\\+[0-9]{2,3}";

  /** Matches formula errors in any language, such as {@code #REF!} and {@code #BEZUG!}. */
  private static final String ERROR_REGEX = "#[\\p{Lu}0-9/]+[!?]|#N/A|#NV|#{3,}";

  private static final Pattern SCIENTIFIC = Pattern.compile(SCIENTIFIC_REGEX);
  private static final Pattern ERROR = Pattern.compile(ERROR_REGEX);

  /**
   * Matches text that would be mistaken for a formula, a rounded number or an error. Leading
   * apostrophes match too, so that escaping is reversible.
   */
  private static final Pattern UNSAFE =
      Pattern.compile(
          "'*([=+\\-@\uFF1D\uFF0B\uFF0D\uFF20].*|" + SCIENTIFIC_REGEX + "|" + ERROR_REGEX + ")",
          Pattern.DOTALL);

  private CsvText() {}

  /** Prefixes unsafe text with an apostrophe, which {@link #parse} removes again. */
  static String escape(String text) {
    return UNSAFE.matcher(text).matches() ? "'" + text : text;
  }

  static boolean isFormulaError(String text) {
    return text.charAt(0) == '#' && ERROR.matcher(text).matches();
  }

  static RawCell parse(String field) {
    String text = Whitespace.normalize(field);
    if (text.isEmpty()) {
      return RawCell.EMPTY;
    }
    char first = text.charAt(0);
    if (first == '\'' && UNSAFE.matcher(text).matches()) {
      return new RawCell(text.substring(1), RawCell.Kind.TEXT);
    }
    if (first == '=') {
      Matcher formula = STRING_FORMULA.matcher(text);
      return formula.matches()
          ? RawCell.text(formula.group(1))
          : new RawCell(text, RawCell.Kind.TEXT);
    }
    if (isFormulaError(text)) {
      return new RawCell(text, RawCell.Kind.ERROR);
    }
    return new RawCell(
        text, SCIENTIFIC.matcher(text).matches() ? RawCell.Kind.SCIENTIFIC : RawCell.Kind.TEXT);
  }
}
