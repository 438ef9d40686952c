package org.justonce.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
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
  void aMissingAmountOrCurrencyIsShownAsADash() {
    assertThat(amounts.text(null, "EUR")).isEqualTo("–");
    assertThat(amounts.text(1, null)).isEqualTo("–");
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
  void anAmountIsTypedWithAPointOrAComma(String input, String currency, BigInteger minor) {
    assertThat(Amounts.parseMinor(input, currency)).contains(minor);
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
  void malformedAmountsAreRejected(String input, String currency) {
    assertThat(Amounts.parseMinor(input, currency)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"EUR, 12.90", "JPY, 1290", "KWD, 12.900", "nonsense, 12.90"})
  void theExampleIsAnAmountInTheCurrency(String currency, String example) {
    assertThat(amounts.example(currency)).isEqualTo(example);
    assertThat(Amounts.parseMinor(example, currency)).isPresent();
    assertThat(Amounts.invalidAmountMessage(currency)).endsWith(" " + example);
  }

  @Test
  void sumsAreKeptApartByCurrencyAndUnreadableAmountsAreCounted() {
    record Money(String currency, Long minor) {}
    List<Money> items =
        List.of(
            new Money("USD", 500L),
            new Money("EUR", Long.MAX_VALUE),
            new Money(null, null),
            new Money("EUR", 3L));

    assertThat(Amounts.formatSums(items, Money::currency, Money::minor))
        .isEqualTo("€92,233,720,368,547,758.10, $5.00, 1 with an unreadable amount");
  }
}
