package org.justonce.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.order.OrderStatus;

/** Tests the console's display labels for codes, ids and deduplication layers. */
class LabelsTest {

  private final Labels labels = new Labels();

  @ParameterizedTest
  @CsvSource({
    "ALREADY_PAID, Already paid",
    "outcome_unknown, Outcome unknown",
    "payment-attempt, Payment attempt",
    "API, API",
    "DEAD_LETTER_REDRIVEN, Dead letter sent again",
    "–, –",
    "'', ''"
  })
  void aNameIsShownAsWords(String name, String words) {
    assertThat(labels.of(name)).isEqualTo(words);
  }

  @Test
  void anOrderWithReservedStockIsShownAsAwaitingPayment() {
    assertThat(labels.of(OrderStatus.INVENTORY_RESERVED)).isEqualTo("Awaiting payment");
  }

  @Test
  void aDeduplicationLayerIsLabelledWithItsNameAndTheWordLayer() {
    assertThat(labels.ofLayer("api")).isEqualTo("API layer");
    assertThat(labels.ofLayer("message")).isEqualTo("Message layer");
  }

  @Test
  void aUuidIsShortenedButAProvidersIdIsNot() {
    assertThat(labels.shortId("01a22de3-c260-7cf1-8c2c-5849bda900df")).isEqualTo("…bda900df");
    assertThat(labels.shortId("pi_3NxLongerThanEight")).isEqualTo("pi_3NxLongerThanEight");
  }
}
