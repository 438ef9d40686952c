package org.justonce.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class ProductTest {

  private final Product product = new Product("beans", "EUR", 1290, 10);

  @Test
  void itHasAsManyPiecesAsAreAvailable() {
    assertThat(product.has(10)).isTrue();
    assertThat(product.has(11)).isFalse();
  }

  @Test
  void itNamesItsPrice() {
    assertThat(product.currency()).isEqualTo("EUR");
    assertThat(product.priceMinor()).isEqualTo(1290);
  }

  @Test
  void piecesComeAndGoOtherwiseThanByOrders() {
    product.move(5);
    assertThat(product.available()).isEqualTo(15);
    product.move(-15);
    assertThatThrownBy(() -> product.move(-1)).isInstanceOf(IllegalStateException.class);
    assertThat(product.available()).isZero();
  }

  @Test
  void aWithdrawnProductIsSoldAgainWhenItIsChanged() {
    product.withdraw(Instant.EPOCH);
    assertThat(product.isWithdrawn()).isTrue();
    product.change(new PutProduct("beans", "Beans", "USD", 1300, null));
    assertThat(product.isWithdrawn()).isFalse();
    assertThat(product.currency()).isEqualTo("USD");
    assertThat(product.priceMinor()).isEqualTo(1300);
  }
}
