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
import org.justonce.catalogue.Product;
import org.justonce.catalogue.StockLevel;
import org.justonce.order.stock.StockLevelQueries;
import org.justonce.order.value.OrderDetails;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.OnEachDatabase;
import org.justonce.platform.Rivals;
import org.justonce.platform.TestDatabase;

/** Where pieces are that nobody has counted when they came, on any database. */
@OnEachDatabase
class StockLevelQueriesTest {

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private final String sku = UUID.randomUUID().toString();
  private TestDatabase database;
  private String reserved;

  /** As an earlier release has left it: 10 on the shelf, 3 reserved, 2 sold, 4 given back. */
  @BeforeEach
  void sell(TestDatabase itsDatabase) {
    database = itsDatabase;
    database.run(em -> em.persist(new Product(sku, "EUR", 100, 10)));
    reserved = order(3, "INVENTORY_RESERVED");
    order(2, "PAID");
    order(4, "CANCELLED");
  }

  private String order(int quantity, String status) {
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

  private StockLevel level() {
    return database
        .commit(em -> new StockLevelQueries(em).of(List.of(sku, "no-such-sku")))
        .get(sku);
  }

  private void count() {
    Map<String, Long> uncounted = database.commit(em -> new StockLevelQueries(em).uncounted());
    uncounted.forEach(this::open);
  }

  private void open(String product, long pieces) {
    database.run(em -> new StockLevelQueries(em).open(product, pieces));
  }

  /** What was sold before is not known. */
  @Test
  void whatIsSoldIsCountedFromTheFirstCountOn() {
    assertThat(level()).isEqualTo(new StockLevel(10, 3, 0));
    count();
    assertThat(level()).isEqualTo(new StockLevel(10, 3, 0));
    database.execute(
        "UPDATE customer_order SET status = 'PAID' WHERE status = 'INVENTORY_RESERVED' AND id IN"
            + " (SELECT order_id FROM order_line WHERE sku = '"
            + sku
            + "')");
    assertThat(level()).isEqualTo(new StockLevel(10, 0, 3));
    Map<String, Long> uncounted = database.commit(em -> new StockLevelQueries(em).uncounted());
    assertThat(uncounted).doesNotContainKey(sku);
  }

  @Test
  void whoeverFillsTheShelfBySqlGetsNoNumberBelowNothing() {
    count();
    database.execute("UPDATE product SET available = 60 WHERE sku = '" + sku + "'");
    assertThat(level()).isEqualTo(new StockLevel(60, 3, 0));
  }

  /**
   * A payment may need a lock on another order than its own: Derby locks an index key's neighbour.
   */
  @Test
  void whileTheCountWaitsForOneOrderItHoldsNoOther() {
    List<String> orders = Stream.generate(() -> order(1, "INVENTORY_RESERVED")).limit(3).toList();
    String pay = "UPDATE customer_order SET status = 'PAID' WHERE id = ?";
    try (Rivals rivals = new Rivals()) {
      Future<Map<String, Long>> count =
          database.commit(
              em -> {
                Database payments = new Database(em);
                payments.execute(
                    "UPDATE customer_order SET version = version + 1 WHERE id = ?", orders.get(1));
                Future<Map<String, Long>> begun =
                    rivals.start(
                        () -> database.commit(other -> new StockLevelQueries(other).uncounted()));
                await().until(() -> begun.isDone() || database.someoneWaitsForALock());
                orders.forEach(order -> payments.execute(pay, order));
                return begun;
              });
      assertThat(Rivals.result(count).get(sku))
          .as("each was paid before the count or after it")
          .isBetween(13L, 16L);
    }
  }

  @Test
  void aCancellationGetsItsProductWhileItIsCounted() {
    besideACancellation(callable(this::count));
    count();
    assertThat(opening()).isEqualTo(13);
  }

  @Test
  void aCancellationGetsItsProductWhileItsLevelIsRead() {
    assertThat(besideACancellation(this::level))
        .isIn(new StockLevel(10, 3, 0), new StockLevel(13, 0, 0));
    assertThat(level()).isEqualTo(new StockLevel(13, 0, 0));
  }

  @Test
  void aLevelIsOfOneMomentWhileOrdersComeAndGo() {
    count();
    try (Rivals rivals = new Rivals()) {
      Future<?> orders =
          rivals.start(
              () -> {
                for (int i = 0; i < 200; i++) {
                  database.run(em -> cancel(new Database(em)));
                  database.run(em -> change(new Database(em), -3, "INVENTORY_RESERVED"));
                }
                return null;
              });
      do {
        assertThat(level()).isIn(new StockLevel(10, 3, 0), new StockLevel(13, 0, 0));
      } while (!orders.isDone());
      Rivals.result(orders);
    }
  }

  @Test
  void whoeverHasReadALevelHoldsNeitherProductNorOrder() {
    try (Rivals rivals = new Rivals()) {
      database.run(
          em -> {
            new StockLevelQueries(em).of(List.of(sku));
            Rivals.result(
                rivals.start(callable(() -> database.run(other -> cancel(new Database(other))))));
          });
    }
    assertThat(level()).isEqualTo(new StockLevel(13, 0, 0));
  }

  @Test
  void aPaymentThatIsRolledBackDoesNotFalsifyTheCount() {
    long pieces = database.commit(em -> new StockLevelQueries(em).uncounted()).get(sku);
    try (Rivals rivals = new Rivals()) {
      database.rollBack(
          em -> {
            new Database(em)
                .execute("UPDATE customer_order SET status = 'PAID' WHERE id = ?", reserved);
            return Rivals.result(rivals.start(callable(() -> open(sku, pieces))));
          });
    }
    count();
    assertThat(opening()).isEqualTo(13);
  }

  /** The look begins when the cancellation has its order, and not yet its product. */
  private <T> T besideACancellation(Callable<T> look) {
    try (Rivals rivals = new Rivals()) {
      return Rivals.result(
          database.commit(
              em -> {
                Database cancellation = new Database(em);
                cancellation.execute(
                    "UPDATE customer_order SET version = version + 1 WHERE id = ?", reserved);
                Future<T> begun = rivals.start(look);
                await().until(() -> begun.isDone() || database.someoneWaitsForALock());
                cancel(cancellation);
                return begun;
              }));
    }
  }

  private void cancel(Database transaction) {
    change(transaction, 3, "CANCELLED");
  }

  private void change(Database transaction, int pieces, String status) {
    transaction.execute("UPDATE product SET available = available + ? WHERE sku = ?", pieces, sku);
    transaction.execute("UPDATE customer_order SET status = ? WHERE id = ?", status, reserved);
  }

  private long opening() {
    return database.number("SELECT opening FROM product WHERE sku = '" + sku + "'");
  }

  @Test
  void noProductHasNoLevel() {
    Map<String, StockLevel> none = database.commit(em -> new StockLevelQueries(em).of(List.of()));
    assertThat(none).isEmpty();
  }
}
