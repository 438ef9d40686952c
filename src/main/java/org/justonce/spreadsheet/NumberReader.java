package org.justonce.spreadsheet;

import static org.justonce.spreadsheet.TableProblem.quoted;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.regex.Pattern;
import org.justonce.spreadsheet.TableProblem.Code;

/**
 * Reads the numbers in a file. Some can mean two, like {@code 1.290}; they are understood if
 * another number of the file tells which mark is the decimal one. So read the file twice: give all
 * cells with numbers to {@link #learn} first, then ask for their values.
 *
 * <p>All methods that return a number throw a {@link TableException} if the cell has none that is
 * sure, is not negative, and fits.
 */
public final class NumberReader {

  private static final Pattern DATE =
      Pattern.compile(
          "[0-9]{1,2}([./-])[0-9]{1,2}\\1[0-9]{2,4}|[0-9]{4}([/-])[0-9]{1,2}\\2[0-9]{1,2}");

  /** Amounts in such currencies are written with all of them. */
  private static final int THREE_DIGITS = 3;

  private static final BigDecimal GREATEST = BigDecimal.valueOf(Long.MAX_VALUE);

  private boolean points;
  private boolean commas;

  /** Looks which decimal mark the cell shows; what is no number is ignored. */
  public void learn(Cell cell) {
    WrittenNumber number = cell.number() ? null : WrittenNumber.of(cell.text());
    if (number != null) {
      points |= number.evidence() == '.';
      commas |= number.evidence() == ',';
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
    return whole(cell, amount.movePointRight(digits));
  }

  /** The number of pieces. */
  public long pieces(Cell cell) {
    BigDecimal number = value(cell, null);
    if (number.stripTrailingZeros().scale() > 0) {
      throw cell.problem(Code.TOO_PRECISE, "%s is no whole number.".formatted(quoted(cell.text())));
    }
    return whole(cell, number);
  }

  private static long whole(Cell cell, BigDecimal number) {
    if (number.signum() < 0) {
      throw cell.problem(Code.NEGATIVE, "%s is less than zero.".formatted(quoted(cell.text())));
    }
    if (number.compareTo(GREATEST) > 0) {
      throw cell.problem(Code.TOO_LARGE, "%s is too large.".formatted(quoted(cell.text())));
    }
    return number.longValueExact();
  }

  /** The currency is null for a number without one. */
  private BigDecimal value(Cell cell, Currency currency) {
    if (cell.number()) {
      String unit = cell.unit().replaceAll("[.,]?\\p{Pd}+", "");
      if (currency == null ? !isUnitOfPieces(unit) : !CurrencySigns.name(unit, currency)) {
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
    WrittenNumber number = WrittenNumber.of(cell.text());
    if (number == null || (currency == null && !number.unit().isEmpty())) {
      throw cell.problem(
          Code.NOT_A_NUMBER,
          cell.isEmpty()
              ? "The cell is empty. Write a number."
              : "%s is no number.".formatted(quoted(cell.text())));
    }
    if (currency != null && !CurrencySigns.name(number.unit(), currency)) {
      throw cell.problem(
          Code.OTHER_CURRENCY,
          "%s is no amount in %s.".formatted(quoted(cell.text()), currency.getCurrencyCode()));
    }
    if (number.decimalMark() != WrittenNumber.UNCLEAR) {
      return number.value(number.decimalMark());
    }
    return number.value(mark(cell, number, currency));
  }

  private char mark(Cell cell, WrittenNumber number, Currency currency) {
    if (points != commas) {
      return points ? '.' : ',';
    }
    if (currency != null && currency.getDefaultFractionDigits() == 0) {
      return WrittenNumber.NONE;
    }
    if (currency != null && currency.getDefaultFractionDigits() == THREE_DIGITS) {
      return number.digits().indexOf('.') < 0 ? ',' : '.';
    }
    BigDecimal large = number.value(WrittenNumber.NONE);
    BigDecimal small = number.value(number.digits().indexOf('.') < 0 ? ',' : '.');
    throw cell.problem(
        Code.AMBIGUOUS_NUMBER,
        "%s can mean %s or %s. Write it without a mark for thousands, and decimals with two digits."
            .formatted(
                quoted(cell.text()),
                large.toPlainString(),
                small.stripTrailingZeros().toPlainString()));
  }

  /** Whether the text beside a number leaves it a count of single units. */
  public static boolean isUnitOfPieces(String text) {
    return text.isEmpty()
        || Column.plain(text).matches("pcs?|pieces|units|ea|stk?|stück|ks|szt|шт|個");
  }
}
