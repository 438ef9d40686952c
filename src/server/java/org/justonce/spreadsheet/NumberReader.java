package org.justonce.spreadsheet;

import static org.justonce.spreadsheet.TableProblem.quoted;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.regex.Pattern;
import org.justonce.spreadsheet.TableProblem.Code;

/**
 * Parses the amounts and quantities in one file. An ambiguous number such as {@code 1.290} is
 * resolved by the decimal mark of the file's other numbers. The caller therefore reads the file
 * twice, and passes all numeric cells to {@link #learnDecimalMark} in the first pass.
 *
 * <p>Parsing throws {@link TableException} if the number is missing, ambiguous, negative or too
 * large.
 */
public final class NumberReader {

  private static final Pattern DATE =
      Pattern.compile(
          "[0-9]{1,2}([./-])[0-9]{1,2}\\1[0-9]{2,4}|[0-9]{4}([/-])[0-9]{1,2}\\2[0-9]{1,2}");

  private static final Pattern SCIENTIFIC =
      Pattern.compile("-?[0-9]([.,][0-9]{1,30})?[Ee][+-]?[0-9]{1,3}");

  /** Amounts in a currency with three decimals are assumed to be written with all three. */
  private static final int THREE_DECIMALS = 3;

  private static final BigDecimal MAX_VALUE = BigDecimal.valueOf(Long.MAX_VALUE);

  private boolean sawDecimalPoint;
  private boolean sawDecimalComma;

  /** Records the decimal mark that the cell uses, if the cell holds an unambiguous number. */
  public void learnDecimalMark(Cell cell) {
    WrittenNumber number = cell.isNumeric() ? null : WrittenNumber.of(cell.text());
    if (number != null) {
      sawDecimalPoint |= number.impliedDecimalMark() == '.';
      sawDecimalComma |= number.impliedDecimalMark() == ',';
    }
  }

  /** The amount in the minor unit of the currency, for example cents. */
  public long minorUnits(Cell cell, Currency currency) {
    int digits = Math.max(0, currency.getDefaultFractionDigits());
    BigDecimal amount = value(cell, currency);
    if (amount.stripTrailingZeros().scale() > digits) {
      throw cell.problem(
          Code.TOO_PRECISE,
          "%s has more than %d digits behind the decimal mark. Round the amount."
              .formatted(quoted(cell.text()), digits));
    }
    return toNonNegativeLong(cell, amount.movePointRight(digits));
  }

  /** Parses a whole number of units. */
  public long quantity(Cell cell) {
    BigDecimal number = value(cell, null);
    if (number.stripTrailingZeros().scale() > 0) {
      throw cell.problem(Code.TOO_PRECISE, "%s is no whole number.".formatted(quoted(cell.text())));
    }
    return toNonNegativeLong(cell, number);
  }

  private static long toNonNegativeLong(Cell cell, BigDecimal number) {
    if (number.signum() < 0) {
      throw cell.problem(Code.NEGATIVE, "%s is less than zero.".formatted(quoted(cell.text())));
    }
    if (number.compareTo(MAX_VALUE) > 0) {
      throw cell.problem(Code.TOO_LARGE, "%s is too large.".formatted(quoted(cell.text())));
    }
    return number.longValueExact();
  }

  /** Parses an amount, or a quantity if the currency is null. */
  private BigDecimal value(Cell cell, Currency currency) {
    if (cell.isNumeric()) {
      String unit = cell.unit().replaceAll("[.,]?\\p{Pd}+", "");
      if (currency == null ? !isQuantityUnit(unit) : !CurrencySigns.matches(unit, currency)) {
        throw cell.problem(
            currency == null ? Code.NOT_A_NUMBER : Code.OTHER_CURRENCY,
            "The format of the cell shows %s, but it must be %s. Correct the number or its format."
                .formatted(
                    quoted(unit), currency == null ? "a count" : "an amount in " + currency));
      }
      return new BigDecimal(cell.text());
    }
    if (DATE.matcher(cell.text()).matches()) {
      throw cell.problem(Code.DATE, "%s is a date, not a number.".formatted(quoted(cell.text())));
    }
    if (SCIENTIFIC.matcher(cell.text()).matches()) {
      return scientific(cell, currency == null ? 0 : currency.getDefaultFractionDigits());
    }
    WrittenNumber number = WrittenNumber.of(cell.text());
    if (number == null || (currency == null && !number.unit().isEmpty())) {
      throw cell.problem(
          Code.NOT_A_NUMBER,
          cell.isEmpty()
              ? "The cell is empty. Write a number."
              : "%s is no number.".formatted(quoted(cell.text())));
    }
    if (currency != null && !CurrencySigns.matches(number.unit(), currency)) {
      throw cell.problem(
          Code.OTHER_CURRENCY,
          "%s is no amount in %s.".formatted(quoted(cell.text()), currency.getCurrencyCode()));
    }
    if (number.decimalMark() != WrittenNumber.UNCLEAR) {
      return number.value(number.decimalMark());
    }
    return number.value(resolveDecimalMark(cell, number, currency));
  }

  /**
   * A spreadsheet saves a number as it displays it, so the number must show each digit that counts.
   * As a price in euros, {@code 4.90E+00} does, but {@code 1.25E+01} may have been 12.49.
   */
  private static BigDecimal scientific(Cell cell, int decimals) {
    BigDecimal number = new BigDecimal(cell.text().replace(',', '.'));
    if (number.scale() < Math.max(0, decimals)) {
      throw cell.problem(
          Code.LOST_DIGITS,
          "%s may have been rounded by the spreadsheet. Format the cell as a number, and save the file again."
              .formatted(quoted(cell.text())));
    }
    return number;
  }

  private char resolveDecimalMark(Cell cell, WrittenNumber number, Currency currency) {
    if (sawDecimalPoint != sawDecimalComma) {
      return sawDecimalPoint ? '.' : ',';
    }
    if (currency != null && currency.getDefaultFractionDigits() == 0) {
      return WrittenNumber.NONE;
    }
    if (currency != null && currency.getDefaultFractionDigits() == THREE_DECIMALS) {
      return number.digits().indexOf('.') < 0 ? ',' : '.';
    }
    BigDecimal asThousands = number.value(WrittenNumber.NONE);
    BigDecimal asDecimal = number.value(number.digits().indexOf('.') < 0 ? ',' : '.');
    throw cell.problem(
        Code.AMBIGUOUS_NUMBER,
        "%s can mean %s or %s. Write it without a mark for thousands, and decimals with two digits."
            .formatted(
                quoted(cell.text()),
                asThousands.toPlainString(),
                asDecimal.stripTrailingZeros().toPlainString()));
  }

  /** Whether the text is empty or a word for single units, such as "pcs". */
  public static boolean isQuantityUnit(String text) {
    return text.isEmpty()
        || Column.normalize(text).matches("pcs?|pieces|units|ea|stk?|stück|ks|szt|шт|個");
  }
}
