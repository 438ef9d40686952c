package org.justonce.inquiry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AmountParserTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "25.80|[25.80]",
        "1290,- €|[1290]",
        "￥１２９００|[12900]",
        "25,80 €|[25.80]",
        "€25.80|[25.80]",
        "eur 25|[25]",
        "CA$1,290.50|[1290.50]",
        "1.290,00 EUR|[1290.00]",
        "CHF 1’290.00|[1290.00]",
        "1 290,00|[1290.00]",
        "1,290,000|[1290000]",
        "1.290|[1290, 1.290]",
        "W-10406|[]",
        "INV10406|[]",
        "1.2.3|[]",
        "1,290,00|[]",
        "25.|[]",
        "€|[]"
      })
  void anAmountIsReadAsCustomersQuoteIt(String input, String possibleAmounts) {
    assertThat(AmountParser.parse(input)).hasToString(possibleAmounts);
  }
}
