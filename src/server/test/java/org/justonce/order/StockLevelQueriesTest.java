package org.justonce.order;

import static java.util.concurrent.Executors.callable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.business.TenantScope;
import org.justonce.catalogue.Product;
import org.justonce.catalogue.StockLevel;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.TestDatabase;
import org.justonce.order.command.OrderDetails;
import org.justonce.order.stock.StockLevelQueries;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.platform.Database;
import org.justonce.sql.Identifiers;

/** Tests stock levels, and the count of the opening stock from which units sold are derived. */
@OnEachDatabase
class StockLevelQueriesTest {

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private final String sku = UUID.randomUUID().toString();
  private TestDatabase database;
  private String unpaidOrder;

  /** A product from an earlier release: 10 units available, 3 reserved, 2 sold, 4 cancelled. */
  @BeforeEach
  void createProductWithOrders(TestDatabase testDatabase) {
    database = testDatabase;
    database.run(em -> em.persist(new Product(sku, "EUR", 100, 10)));
    unpaidOrder = insertOrder(3, "INVENTORY_RESERVED");
    insertOrder(2, "PAID");
    insertOrder(4, "CANCELLED");
  }

  private String insertOrder(int quantity, String status) {
    String id = Identifiers.next();
    database.run(
        em -> {
          em.persist(
              new Order(
                  id,
                  "acme",
                  "EUR",
                  List.of(new OrderLine(1, sku, quantity, 100)),
                  OrderDetails.NONE,
                  NOW,
                  NOW));
          em.flush();
          em.createNativeQuery("UPDATE customer_order SET status = ? WHERE id = ?")
              .setParameter(1, status)
              .setParameter(2, id)
              .executeUpdate();
        });
    return id;
  }

  private StockLevel stockLevel() {
    return database
        .commit(em -> new StockLevelQueries(em).of(List.of(sku, "no-such-sku")))
        .get(sku);
  }

  private void countOpeningStock() {
    Map<String, Long> uncounted =
        database.commit(em -> new StockLevelQueries(em).computeMissingOpeningStock());
    uncounted.forEach(this::storeOpeningStock);
  }

  private void storeOpeningStock(String product, long units) {
    database.run(em -> new StockLevelQueries(em).storeOpeningStock(product, units));
  }

  @Test
  void onlySalesAfterTheOpeningCountAreCounted() {
    assertThat(stockLevel()).isEqualTo(new StockLevel(10, 3, 0));
    countOpeningStock();
    assertThat(stockLevel()).isEqualTo(new StockLevel(10, 3, 0));
    database.execute(
        "UPDATE customer_order SET status = 'PAID' WHERE status = 'INVENTORY_RESERVED' AND id IN"
            + " (SELECT order_id FROM order_line WHERE sku = '"
            + sku
            + "')");
    assertThat(stockLevel()).isEqualTo(new StockLevel(10, 0, 3));
    Map<String, Long> uncounted =
        database.commit(em -> new StockLevelQueries(em).computeMissingOpeningStock());
    assertThat(uncounted).doesNotContainKey(sku);
  }

  @Test
  void restockingBySqlDoesNotMakeSoldUnitsNegative() {
    countOpeningStock();
    database.execute("UPDATE product SET available = 60 WHERE sku = '" + sku + "'");
    assertThat(stockLevel()).isEqualTo(new StockLevel(60, 3, 0));
  }

  @Test
  void reservedUnitsFollowPlacedFreePaidAndCancelledOrders() {
    TestedOrders shop = new TestedOrders(database);
    countOpeningStock();
    String paid = shop.placeOrder(sku, 1, false);
    String cancelled = shop.placeOrder(sku, 2, false);
    shop.placeOrder(
        TestedOrders.TENANT,
        "{'currency':'EUR','lines':[{'sku':'%s','quantity':4}],'adjustments':[{'label':'gift','amountMinor':-400}]}"
            .formatted(sku));
    assertThat(stockLevel()).isEqualTo(new StockLevel(3, 6, 4));

    shop.orders.markPaid(
        TenantScope.ALL, new PaymentFact("demo", sku, paid, 100, "EUR"), Arrival.byApi());
    shop.orders.cancel(TenantScope.ALL, cancelled, Arrival.byApi());
    assertThat(stockLevel()).isEqualTo(new StockLevel(5, 3, 5));
  }

  /** A payment may also need another order's lock, since Derby locks an index key's neighbour. */
  @Test
  void whileTheCountWaitsForOneOrderItLocksNoOther() {
    List<String> orders =
        Stream.generate(() -> insertOrder(1, "INVENTORY_RESERVED")).limit(3).toList();
    String markPaidSql = "UPDATE customer_order SET status = 'PAID' WHERE id = ?";
    try (Rivals threads = new Rivals()) {
      Future<Map<String, Long>> count =
          database.commit(
              em -> {
                Database paymentTx = new Database(em);
                paymentTx.execute(
                    "UPDATE customer_order SET version = version + 1 WHERE id = ?", orders.get(1));
                Future<Map<String, Long>> runningQuery =
                    threads.start(
                        () ->
                            database.commit(
                                other ->
                                    new StockLevelQueries(other).computeMissingOpeningStock()));
                await().until(() -> runningQuery.isDone() || database.someoneWaitsForALock());
                orders.forEach(order -> paymentTx.execute(markPaidSql, order));
                return runningQuery;
              });
      assertThat(Rivals.result(count).get(sku))
          .as("opening stock, where each order was paid either before or after the count")
          .isBetween(13L, 16L);
    }
  }

  @Test
  void aCancellationDoesNotDeadlockWithTheOpeningCount() {
    duringACancellation(callable(this::countOpeningStock));
    countOpeningStock();
    assertThat(openingStock()).isEqualTo(13);
  }

  @Test
  void aCancellationDoesNotDeadlockWithReadingALevel() {
    assertThat(duringACancellation(this::stockLevel))
        .isIn(new StockLevel(10, 3, 0), new StockLevel(13, 0, 0));
    assertThat(stockLevel()).isEqualTo(new StockLevel(13, 0, 0));
  }

  @Test
  void aLevelIsConsistentWhileOrdersChangeConcurrently() {
    countOpeningStock();
    try (Rivals threads = new Rivals()) {
      Future<?> orders =
          threads.start(
              () -> {
                for (int i = 0; i < 200; i++) {
                  database.run(em -> cancel(new Database(em)));
                  database.run(
                      em -> changeStockAndStatus(new Database(em), -3, "INVENTORY_RESERVED"));
                }
                return null;
              });
      do {
        assertThat(stockLevel()).isIn(new StockLevel(10, 3, 0), new StockLevel(13, 0, 0));
      } while (!orders.isDone());
      Rivals.result(orders);
    }
  }

  @Test
  void readingALevelLeavesNoProductOrOrderLocked() {
    try (Rivals threads = new Rivals()) {
      database.run(
          em -> {
            new StockLevelQueries(em).of(List.of(sku));
            Rivals.result(
                threads.start(callable(() -> database.run(other -> cancel(new Database(other))))));
          });
    }
    assertThat(stockLevel()).isEqualTo(new StockLevel(13, 0, 0));
  }

  @Test
  void aPaymentThatIsRolledBackDoesNotChangeTheOpeningStock() {
    long units =
        database.commit(em -> new StockLevelQueries(em).computeMissingOpeningStock()).get(sku);
    try (Rivals threads = new Rivals()) {
      database.rollBack(
          em -> {
            new Database(em)
                .execute("UPDATE customer_order SET status = 'PAID' WHERE id = ?", unpaidOrder);
            return Rivals.result(threads.start(callable(() -> storeOpeningStock(sku, units))));
          });
    }
    countOpeningStock();
    assertThat(openingStock()).isEqualTo(13);
  }

  /** Starts the query when a cancellation has locked its order, but not yet its product. */
  private <T> T duringACancellation(Callable<T> query) {
    try (Rivals threads = new Rivals()) {
      return Rivals.result(
          database.commit(
              em -> {
                Database cancellation = new Database(em);
                cancellation.execute(
                    "UPDATE customer_order SET version = version + 1 WHERE id = ?", unpaidOrder);
                Future<T> runningQuery = threads.start(query);
                await().until(() -> runningQuery.isDone() || database.someoneWaitsForALock());
                cancel(cancellation);
                return runningQuery;
              }));
    }
  }

  private void cancel(Database transaction) {
    changeStockAndStatus(transaction, 3, "CANCELLED");
  }

  private void changeStockAndStatus(Database transaction, int units, String status) {
    transaction.execute("UPDATE product SET available = available + ? WHERE sku = ?", units, sku);
    transaction.execute("UPDATE customer_order SET status = ? WHERE id = ?", status, unpaidOrder);
  }

  private long openingStock() {
    return database.number("SELECT opening FROM product WHERE sku = '" + sku + "'");
  }

  @Test
  void anEmptyListOfSkusYieldsNoLevels() {
    Map<String, StockLevel> levels = database.commit(em -> new StockLevelQueries(em).of(List.of()));
    assertThat(levels).isEmpty();
  }
}
