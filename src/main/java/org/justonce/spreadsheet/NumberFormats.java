package org.justonce.spreadsheet;

import java.math.BigDecimal;
import java.math.MathContext;
import java.text.Normalizer;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.spreadsheet.RawCell.Kind;

/** What the number in a cell of an xlsx file is to the person who sees it. */
final class NumberFormats {

  /** Spreadsheets reckon with so many digits; what is behind them is an error of rounding. */
  private static final MathContext DIGITS = new MathContext(15);

  private static final BigDecimal LONGEST = BigDecimal.TEN.pow(DIGITS.getPrecision());

  /** What does not tell a date: quoted and escaped texts, colours and currencies. */
  private static final Pattern TEXTS =
      Pattern.compile("\"[^\"]*\"|[\\\\_*].|\\[(?![hms]+])[^]]*]", Pattern.CASE_INSENSITIVE);

  private static final Pattern DATE = Pattern.compile("[ymdhs]", Pattern.CASE_INSENSITIVE);

  private static final Pattern LITERAL = Pattern.compile("\"([^\"]*)\"|\\\\(.)");

  /** Zeros in front of a number, also with texts around it, as in {@code "A-"0000}. */
  private static final Pattern PADDED =
      Pattern.compile("((?:\"[^\"]*\"|\\\\.|-)*)(00+)((?:\"[^\"]*\"|\\\\.|-)*)");

  /** Groups have what is shown: texts and currencies. The rest are colours, spacing and digits. */
  private static final Pattern PART =
      Pattern.compile(
          "\"([^\"]*)\"|\\\\(.)|\\[\\$([^]-]*)[^]]*]|\\[[^]]*]|[_*].|(?i:general|E[+-])|[0#?.,@]");

  /** Formats of money; a file spells them out unless they have this sign. */
  private static final Set<Integer> DOLLARS = Set.of(5, 6, 7, 8, 42, 44);

  private NumberFormats() {}

  /**
   * The cell with this number.
   *
   * @param value as XML has it, for example {@code 1.2E11}
   * @param id of the format; null for none
   * @param given the format; null for none
   */
  static RawCell cell(String value, Integer id, String given) {
    int format = id == null ? 0 : id;
    String code = given == null ? "" : given;
    BigDecimal number = number(value);
    if (isDate(format, code)) {
      return new RawCell(plain(number), Kind.DATE);
    }
    if (number.abs().compareTo(LONGEST) >= 0) {
      return new RawCell(number.toString(), Kind.LOST_DIGITS);
    }
    if (format == 9 || format == 10 || TEXTS.matcher(code).replaceAll("").contains("%")) {
      return new RawCell(plain(number.movePointRight(2)) + "%", Kind.TEXT);
    }
    Matcher padded = PADDED.matcher(code.split(";", 2)[0]);
    if (padded.matches() && number.signum() >= 0 && plain(number).indexOf('.') < 0) {
      String digits = plain(number);
      String zeros = "0".repeat(Math.max(0, padded.group(2).length() - digits.length()));
      return RawCell.text(literal(padded.group(1)) + zeros + digits + literal(padded.group(3)));
    }
    return new RawCell(
        plain(number), Kind.NUMBER, code.isEmpty() && DOLLARS.contains(format) ? "$" : unit(code));
  }

  private static String unit(String code) {
    String shown = PART.matcher(code.split(";", 2)[0]).replaceAll("$1$2$3");
    return Normalizer.normalize(shown, Normalizer.Form.NFKC).replaceAll("[\\s()+']", "");
  }

  private static BigDecimal number(String value) {
    try {
      BigDecimal number = new BigDecimal(value.strip()).round(DIGITS);
      if (Math.abs((long) number.scale()) > 1000) {
        throw XlsxCheck.damaged();
      }
      return number;
    } catch (NumberFormatException e) {
      throw XlsxCheck.damaged();
    }
  }

  private static String plain(BigDecimal number) {
    return number.signum() == 0 ? "0" : number.stripTrailingZeros().toPlainString();
  }

  private static String literal(String code) {
    return LITERAL
        .matcher(code)
        .replaceAll(
            text ->
                Matcher.quoteReplacement(text.group(1) == null ? text.group(2) : text.group(1)));
  }

  /** The numbers up to 58 stand for formats that a file does not spell out. */
  private static boolean isDate(int format, String code) {
    if (!code.isEmpty()) {
      return DATE.matcher(TEXTS.matcher(code).replaceAll("")).find();
    }
    return (format >= 14 && format <= 22)
        || (format >= 27 && format <= 36)
        || (format >= 45 && format <= 47)
        || (format >= 50 && format <= 58);
  }
}
