package org.justonce.console.orders;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OrderPageTest {

  @Test
  void theMessageForAPartialPaymentNamesTheAmountDue() {
    assertThat(OrderPage.paymentMessage(150, "EUR"))
        .isEqualTo("Partial payment recorded. €1.50 is still due.");
    assertThat(OrderPage.paymentMessage(0, "EUR")).isEqualTo("The order is paid.");
  }
}
