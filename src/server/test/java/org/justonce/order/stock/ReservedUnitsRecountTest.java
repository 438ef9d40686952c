package org.justonce.order.stock;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.TestDatabase;
import org.justonce.order.TestedOrders;
import org.justonce.platform.Database;

/** Tests that the reserved units follow order lines that are changed outside the application. */
@OnEachDatabase
class ReservedUnitsRecountTest {

  @AutoClose private final Rivals threads = new Rivals();
  private TestDatabase database;
  private TestedOrders shop;
  private String sku;

  @BeforeEach
  void reserveFiveUnits(TestDatabase testDatabase) {
    database = testDatabase;
    shop = new TestedOrders(database);
    sku = shop.createProduct(100);
    shop.placeOrder(sku, 2, false);
    shop.placeOrder(sku, 3, false);
  }

  private List<String> recount() {
    return database.commit(entities -> new ReservedUnitsRecount(new Database(entities)).run());
  }

  private long reservedUnits() {
    return shop.transactions.commit(() -> shop.stockLevels.of(List.of(sku))).get(sku).reserved();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UPDATE order_line SET quantity = 10 WHERE quantity = 2 AND sku = | 13
          DELETE FROM order_line WHERE quantity = 2 AND sku =              | 3
          DELETE FROM order_line WHERE sku =                               | 0
          UPDATE product SET ordered = 2 * ordered WHERE sku =             | 5
          """)
  void aRecountCorrectsTheProductOnce(String change, long expectedUnits) {
    database.execute(change + "'" + sku + "'");

    recount();
    assertThat(reservedUnits()).isEqualTo(expectedUnits);
    assertThat(recount()).isEmpty();
  }

  @Test
  void theReservedUnitsAreNeverNegative() {
    String linesOfTheProduct = " WHERE sku = '" + sku + "'";
    database.execute("UPDATE order_line SET quantity = 8" + linesOfTheProduct);
    database.execute(
        "UPDATE customer_order SET status = 'PAID' WHERE id IN (SELECT order_id FROM order_line"
            + linesOfTheProduct
            + ")");

    assertThat(reservedUnits()).isZero();
  }

  @Test
  void anOrderAndASecondRecountDuringARecountAreCountedOnce() {
    database.execute("DELETE FROM order_line WHERE quantity = 2 AND sku = '" + sku + "'");

    database.run(
        entities -> {
          new ReservedUnitsRecount(new Database(entities)).run();
          Rivals.result(threads.start(() -> shop.placeOrder(sku, 40, false)));
          Rivals.result(threads.start(this::recount));
        });
    assertThat(reservedUnits()).isEqualTo(43);
  }
}
