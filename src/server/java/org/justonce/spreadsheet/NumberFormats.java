package org.justonce.spreadsheet;

import java.math.BigDecimal;
import java.math.MathContext;
import java.text.Normalizer;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.spreadsheet.RawCell.Kind;

/** Interprets a numeric xlsx cell by its format: as a date, percentage, padded code or number. */
final class NumberFormats {

  /** Spreadsheets calculate with 15 digits; further digits are rounding errors. */
  private static final MathContext PRECISION = new MathContext(15);

  private static final BigDecimal MIN_ROUNDED_NUMBER = BigDecimal.TEN.pow(PRECISION.getPrecision());

  /** Matches the literals, colours and currencies in a format, whose letters do not mean a date. */
  private static final Pattern DECORATIONS =
      Pattern.compile("\"[^\"]*\"|[\\\\_*].|\\[(?![hms]+])[^]]*]", Pattern.CASE_INSENSITIVE);

  private static final Pattern DATE = Pattern.compile("[ymdhs]", Pattern.CASE_INSENSITIVE);

  private static final Pattern LITERAL = Pattern.compile("\"([^\"]*)\"|\\\\(.)");

  /** Matches formats with leading zeros and optional literals, such as {@code "A-"0000}. */
  private static final Pattern ZERO_PADDED =
      Pattern.compile("((?:\"[^\"]*\"|\\\\.|-)*)(00+)((?:\"[^\"]*\"|\\\\.|-)*)");

  /** Captures literals and currencies. Colours, spacing and digits match without a group. */
  private static final Pattern FORMAT_TOKEN =
      Pattern.compile(
          "\"([^\"]*)\"|\\\\(.)|\\[\\$([^]-]*)[^]]*]|\\[[^]]*]|[_*].|(?i:general|E[+-])|[0#?.,@]");

  /** Built-in currency formats, which mean dollars unless the file defines them. */
  private static final Set<Integer> DOLLAR_FORMAT_IDS = Set.of(5, 6, 7, 8, 42, 44);

  private NumberFormats() {}

  /**
   * Converts a stored number to a cell.
   *
   * @param value the number as written in the XML, such as {@code 1.2E11}
   * @param id the id of the cell's format, or null
   * @param formatCode the pattern of the cell's format, or null
   */
  static RawCell cell(String value, Integer id, String formatCode) {
    int formatId = id == null ? 0 : id;
    String code = formatCode == null ? "" : formatCode;
    BigDecimal number = parseNumber(value);
    if (isDate(formatId, code)) {
      return new RawCell(toPlainString(number), Kind.DATE);
    }
    if (number.abs().compareTo(MIN_ROUNDED_NUMBER) >= 0) {
      return new RawCell(number.toString(), Kind.LOST_DIGITS);
    }
    if (formatId == 9 || formatId == 10 || DECORATIONS.matcher(code).replaceAll("").contains("%")) {
      return new RawCell(toPlainString(number.movePointRight(2)) + "%", Kind.TEXT);
    }
    Matcher padded = ZERO_PADDED.matcher(code.split(";", 2)[0]);
    if (padded.matches() && number.signum() >= 0 && toPlainString(number).indexOf('.') < 0) {
      String digits = toPlainString(number);
      String zeros = "0".repeat(Math.max(0, padded.group(2).length() - digits.length()));
      return RawCell.text(literal(padded.group(1)) + zeros + digits + literal(padded.group(3)));
    }
    return new RawCell(
        toPlainString(number),
        Kind.NUMBER,
        code.isEmpty() && DOLLAR_FORMAT_IDS.contains(formatId) ? "$" : unit(code));
  }

  private static String unit(String code) {
    String shown = FORMAT_TOKEN.matcher(code.split(";", 2)[0]).replaceAll("$1$2$3");
    return Normalizer.normalize(shown, Normalizer.Form.NFKC).replaceAll("[\\s()+']", "");
  }

  private static BigDecimal parseNumber(String value) {
    try {
      BigDecimal number = new BigDecimal(value.strip()).round(PRECISION);
      if (Math.abs((long) number.scale()) > 1000) {
        throw XlsxCheck.damagedFileError();
      }
      return number;
    } catch (NumberFormatException e) {
      throw XlsxCheck.damagedFileError();
    }
  }

  private static String toPlainString(BigDecimal number) {
    return number.signum() == 0 ? "0" : number.stripTrailingZeros().toPlainString();
  }

  private static String literal(String code) {
    return LITERAL
        .matcher(code)
        .replaceAll(
            text ->
                Matcher.quoteReplacement(text.group(1) == null ? text.group(2) : text.group(1)));
  }

  /** Ids up to 58 are built-in formats, whose code the file may omit. */
  private static boolean isDate(int formatId, String code) {
    if (!code.isEmpty()) {
      return DATE.matcher(DECORATIONS.matcher(code).replaceAll("")).find();
    }
    return (formatId >= 14 && formatId <= 22)
        || (formatId >= 27 && formatId <= 36)
        || (formatId >= 45 && formatId <= 47)
        || (formatId >= 50 && formatId <= 58);
  }
}
