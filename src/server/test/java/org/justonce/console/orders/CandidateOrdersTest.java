package org.justonce.console.orders;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when a transfer's text counts as a mention of an invoice. */
class CandidateOrdersTest {

  @ParameterizedTest
  @CsvSource({
    "'Rechnung inv-311, danke', INV-311, true",
    "SEPA/INV-311/2027, INV-311, true",
    "'bestellung über (a.1)', ÜBER (A.1), true",
    "INV-3110, INV-311, false",
    "ÄINV-311, INV-311, false",
    "INVx311, INV.311, false",
    "2027-01-12, 12, false",
    ", INV-311, false",
    "INV-311, , false"
  })
  void onlyAWholeReferenceOfSomeLengthIsMentioned(String text, String reference, boolean expected) {
    assertThat(CandidateOrders.mentions(text, reference)).isEqualTo(expected);
  }
}
