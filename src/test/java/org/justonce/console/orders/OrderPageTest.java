package org.justonce.console.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.platform.SharedJson.JSON;

import org.junit.jupiter.api.Test;
import org.justonce.order.OrderView;

class OrderPageTest {

  @Test
  void aPartPaymentSaysWhatIsStillDue() {
    assertThat(OrderPage.paid(due(150))).isEqualTo("Partial payment recorded. €1.50 is still due.");
    assertThat(OrderPage.paid(due(0))).isEqualTo("The order is paid.");
  }

  private static OrderView due(long minor) {
    return new OrderView(
        "id",
        "acme",
        JSON.createObjectBuilder().add("dueMinor", minor).add("currency", "EUR").build(),
        "1",
        null);
  }
}
