package org.justonce.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonValue;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AmountsTest {

  private final Amounts amounts = new Amounts();

  @ParameterizedTest
  @CsvSource({
    "5069, EUR, €50.69",
    "15000, JPY, '¥15,000'",
    "12345, KWD, KWD 12.345",
    "129000, CHF, 'CHF 1,290.00'",
    "9223372036854775807, USD, '$92,233,720,368,547,758.07'",
    "7, EUR, €0.07",
    "-490, EUR, -€4.90",
    "0, EUR, €0.00"
  })
  void anAmountIsShownWithTheDecimalsOfItsCurrency(long minor, String currency, String text) {
    assertThat(amounts.text(minor, currency)).isEqualTo(text);
    assertThat(Amounts.decimal(minor, currency).unscaledValue()).isEqualTo(minor);
  }

  @Test
  void whatIsNoAmountIsShownAsADash() {
    assertThat(amounts.text(null, "EUR")).isEqualTo("–");
    assertThat(amounts.text(JsonValue.NULL, "EUR")).isEqualTo("–");
    assertThat(amounts.text(1, null)).isEqualTo("–");
    assertThat(amounts.of(JsonValue.EMPTY_JSON_OBJECT, "amountMinor")).isEqualTo("–");
  }

  @ParameterizedTest
  @CsvSource({
    "12.90, EUR, 1290",
    "'12,90', EUR, 1290",
    "12.9, eur, 1290",
    "12, EUR, 1200",
    "' 0.07 ', EUR, 7",
    "15000, JPY, 15000",
    "12.345, KWD, 12345",
    "1, KWD, 1000"
  })
  void anAmountIsTypedWithAPointOrAComma(String typed, String currency, BigInteger minor) {
    assertThat(Amounts.minor(typed, currency)).contains(minor);
  }

  @ParameterizedTest
  @CsvSource({
    "12.905, EUR",
    "1.290, EUR",
    "'1,290', EUR",
    "'1.290,00', EUR",
    "1 290, EUR",
    "1'290, EUR",
    "15000.0, JPY",
    "-1, EUR",
    "12., EUR",
    ".90, EUR",
    "12.90 EUR, EUR",
    "1e3, EUR",
    "١٢, EUR",
    "'', EUR"
  })
  void anythingElseIsNoAmount(String typed, String currency) {
    assertThat(Amounts.minor(typed, currency)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"EUR, 12.90", "JPY, 1290", "KWD, 12.900", "nonsense, 12.90"})
  void theExampleIsAnAmountInTheCurrency(String currency, String example) {
    assertThat(amounts.example(currency)).isEqualTo(example);
    assertThat(Amounts.minor(example, currency)).isPresent();
    assertThat(Amounts.rule(currency)).endsWith(" " + example);
  }

  @Test
  void aSentenceOfTheApiIsShownWithoutMinorUnits() {
    assertThat(Amounts.inWords("The order's total is 5069 EUR in minor units."))
        .isEqualTo("The order's total is €50.69.");
    assertThat(Amounts.inWords("Of the order 500 JPY are due, in minor units."))
        .isEqualTo("Of the order ¥500 are due.");
    assertThat(Amounts.inWords("The total is 100 USD in minor units."))
        .isEqualTo("The total is $1.00.");
    assertThat(
            Amounts.inWords(
                "At most 30 EUR in minor units can be given back at once, and 60 in several refunds."))
        .isEqualTo("At most €0.30 can be given back at once, and €0.60 in several refunds.");
    assertThat(Amounts.inWords("Of 'A4' at most 1 can come back."))
        .isEqualTo("Of 'A4' at most 1 can come back.");
  }
}
