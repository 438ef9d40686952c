package org.justonce.spreadsheet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Currency;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.spreadsheet.TableProblem.Code;

/** Tests the parsing of prices and quantities in spreadsheet cells. */
class NumberReaderTest {

  private final NumberReader numbers = new NumberReader();

  private static Cell cell(String text) {
    return new Cell(2, "price", text, false);
  }

  private long amount(String text, String currency) {
    return numbers.minorUnits(cell(text), Currency.getInstance(currency));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1290 | EUR | 129000",
        "12.90 | EUR | 1290",
        "12,90 | EUR | 1290",
        "12,9 | EUR | 1290",
        "12,900000 | EUR | 1290",
        "1.290,00 | EUR | 129000",
        "1,290.00 | EUR | 129000",
        "1 290,00 | EUR | 129000",
        "1\u00A0290,00\u00A0€ | EUR | 129000",
        "1\u202F290 | EUR | 129000",
        "1'290.00 | CHF | 129000",
        "1’290.00 | CHF | 129000",
        "1.234.567 | EUR | 123456700",
        "€ 12,90 | EUR | 1290",
        "12.90 EUR | EUR | 1290",
        "eur12.90 | EUR | 1290",
        "$12.90 | USD | 1290",
        "12,- | EUR | 1200",
        "12,– € | EUR | 1200",
        "0,500 | EUR | 50",
        "¥1,290 | JPY | 1290",
        "￥１，２９０ | JPY | 1290",
        "1,290 | JPY | 1290",
        "0.500 | KWD | 500",
        "1290.125 | KWD | 1290125",
        "0 | EUR | 0",
        "4.90E+00 | EUR | 490",
        "4,90E+00 | EUR | 490",
        "4.90e0 | EUR | 490",
        "4.90E-01 | EUR | 49",
        "1.299E+01 | EUR | 1299",
        "0.00E+00 | EUR | 0",
        "1.290E+03 | JPY | 1290",
      })
  void anAmountIsReadAsPeopleWriteIt(String text, String currency, long minorUnits) {
    assertThat(amount(text, currency)).isEqualTo(minorUnits);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1.290 | EUR | AMBIGUOUS_NUMBER",
        "1,290 | EUR | AMBIGUOUS_NUMBER",
        "12.905 | EUR | AMBIGUOUS_NUMBER",
        "1290.125 | EUR | TOO_PRECISE",
        "12.5 | JPY | TOO_PRECISE",
        "-12.90 | EUR | NEGATIVE",
        "12.90- | EUR | NEGATIVE",
        "(12.90) | EUR | NEGATIVE",
        "−5 | EUR | NEGATIVE",
        "12.90 USD | EUR | OTHER_CURRENCY",
        "19% | EUR | OTHER_CURRENCY",
        "12. Sep | EUR | OTHER_CURRENCY",
        "from 12.90 to 15 | EUR | NOT_A_NUMBER",
        "on request | EUR | NOT_A_NUMBER",
        "'' | EUR | NOT_A_NUMBER",
        "1.2900.00 | EUR | NOT_A_NUMBER",
        "12 90 | EUR | NOT_A_NUMBER",
        "12.01.2026 | EUR | DATE",
        "2026-01-12 | EUR | DATE",
        "99999999999999999999 | EUR | TOO_LARGE",
        "1.25E+01 | EUR | LOST_DIGITS",
        "1.29E+03 | JPY | LOST_DIGITS",
        "1E+999 | EUR | LOST_DIGITS",
        "4.95E-01 | EUR | TOO_PRECISE",
        "-4.90E+00 | EUR | NEGATIVE",
        "1E-999999999 | EUR | NOT_A_NUMBER",
      })
  void anInvalidOrAmbiguousAmountIsRejected(String text, String currency, Code code) {
    assertThatThrownBy(() -> amount(text, currency))
        .isInstanceOfSatisfying(
            TableException.class,
            e -> {
              assertThat(e.problem().code()).isEqualTo(code);
              assertThat(e.problem().row()).isEqualTo(2);
              assertThat(e.problem().column()).isEqualTo("price");
            });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "12,90 | 1.290 | 129000",
        "12.90 | 1,290 | 129000",
        "12,90 | 1,290 | 129",
        "1.290,00 | 1.290 | 129000",
        "1.290.000 | 1.290 | 129000",
      })
  void anotherNumberInTheFileDeterminesTheDecimalMark(String other, String text, long minorUnits) {
    numbers.learnDecimalMark(cell(other));
    assertThat(amount(text, "EUR")).isEqualTo(minorUnits);
  }

  @Test
  void aNumberStaysAmbiguousIfTheFileUsesBothDecimalMarks() {
    numbers.learnDecimalMark(cell("12,90"));
    numbers.learnDecimalMark(cell("12.90"));
    assertThatThrownBy(() -> amount("1.290", "EUR")).hasMessageContaining("1290 or 1.29");
  }

  @Test
  void aNumericXlsxCellIsNeverAmbiguous() {
    Cell cell = new Cell(2, "price", "1.29", true);
    numbers.learnDecimalMark(cell);
    assertThat(numbers.minorUnits(cell, Currency.getInstance("EUR"))).isEqualTo(129);
  }

  @Test
  void aQuantityIsAWholeNumberWithoutAUnit() {
    assertThat(numbers.quantity(cell("12"))).isEqualTo(12);
    assertThat(numbers.quantity(cell("12,0"))).isEqualTo(12);
    assertThatThrownBy(() -> numbers.quantity(cell("1.000"))).hasMessageContaining("1000 or 1");
    assertThatThrownBy(() -> numbers.quantity(cell("1,5"))).hasMessageContaining("whole");
    assertThatThrownBy(() -> numbers.quantity(cell("5 kg"))).hasMessageContaining("no number");
    numbers.learnDecimalMark(cell("12,90"));
    assertThat(numbers.quantity(cell("1.000"))).isEqualTo(1000);
  }

  @Test
  void aCellFullOfDigitGroupsIsNoNumber() {
    assertThatThrownBy(() -> amount("1.".repeat(16_000) + "1", "EUR"))
        .isInstanceOfSatisfying(
            TableException.class, e -> assertThat(e.problem().code()).isEqualTo(Code.NOT_A_NUMBER));
  }
}
