package org.justonce.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.order.value.OrderStatus;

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
  void aLayerIsShownAsItsCheck() {
    assertThat(labels.ofLayer("api")).isEqualTo("Idempotency key");
    assertThat(labels.ofLayer("–")).isEqualTo("–");
  }
}
