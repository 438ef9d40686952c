package org.justonce.it.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Gate;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.WriteFault;

/** Tests that claiming an idempotency key neither waits for a product lock nor changes stock. */
class KeysAndStockIT {

  private static final long STOCK = 10;

  private final String id = UUID.randomUUID().toString();
  private final String firstSku = "a-" + id;
  private final String secondSku = "b-" + id;
  private final TestBed bed;
  private final Site app;

  KeysAndStockIT(TestBed bed) {
    this.bed = bed;
    this.app = bed.onPostgres();
    // set the opening stock; otherwise a node would lock these rows to compute it
    for (String sku : List.of(firstSku, secondSku)) {
      app.rows()
          .run(
              """
              INSERT INTO product (sku, currency, price_minor, available, opening)
              VALUES (?, 'EUR', 100, %1$d, %1$d)"""
                  .formatted(STOCK),
              sku);
    }
  }

  @Test
  void noProductIsLockedBeforeTheOperationRuns() {
    try (Gate gate = bed.gate()) {
      CompletableFuture<Answer> response =
          orderOfBoth(2, 3).key(id).pausing("after-claim", gate.file()).sendAsync();
      await().until(() -> app.inside("after-claim", id) == 1); // the request is now paused
      assertThat(unlockedSkus()).containsExactlyInAnyOrder(firstSku, secondSku);

      gate.open();
      assertThat(response.join().status()).isEqualTo(201);
    }
    assertThat(availableStock()).containsExactly(STOCK - 2, STOCK - 3);
  }

  @Test
  void keyReuseIsDetectedWhileTheFirstOrderWaitsForAProductLock() throws SQLException {
    CompletableFuture<Answer> response;
    try (Connection lockHolder = bed.sharedDatabase().dataSource().getConnection();
        Statement lock = lockHolder.createStatement()) {
      lockHolder.setAutoCommit(false);
      lock.execute("UPDATE product SET available = available - 1 WHERE sku = '" + firstSku + "'");
      response = app.acme().order(firstSku, 2).key(id).sendAsync();
      await().until(() -> productLockWaiters() == 1);

      assertThat(app.acme().order(firstSku, 3).key(id).send().summary())
          .isEqualTo("409 idempotency-key-reused");
      lockHolder.commit();
    }
    assertThat(response.join().status()).isEqualTo(201);
    assertThat(availableStock()).containsExactly(STOCK - 1 - 2, STOCK);
  }

  @Test
  void aResponseStoredWithoutRunningTheOperationReservesNoStock() {
    Call rejectedOrder = app.acme().order(firstSku, 2).key(id).header("X-Test-Refuse", "true");

    assertThat(rejectedOrder.send().status()).isEqualTo(409);
    assertThat(rejectedOrder.send().isReplay()).as("the rejection was stored").isTrue();
    assertThat(availableStock()).containsExactly(STOCK, STOCK);
  }

  @Test
  void anOrderRejectedForEitherProductReservesNoStock() {
    assertThat(orderOfBoth(1, STOCK + 1).key(id + "-second").send().summary())
        .isEqualTo("409 insufficient-inventory");
    assertThat(orderOfBoth(STOCK + 1, 1).key(id + "-first").send().summary())
        .isEqualTo("409 insufficient-inventory");
    assertThat(availableStock()).containsExactly(STOCK, STOCK);
  }

  @Test
  void anOrderDeduplicatedByReferenceReservesNoMoreStock() {
    String body =
        """
        {"currency":"EUR","reference":"%s","lines":[{"sku":"%s","quantity":2}]}"""
            .formatted(id, firstSku);

    assertThat(app.acme().post(Api.ORDERS, body).key(id).send().status()).isEqualTo(201);
    assertThat(app.acme().post(Api.ORDERS, body).key(id + "-2").send().status()).isEqualTo(200);
    assertThat(availableStock()).containsExactly(STOCK - 2, STOCK);
  }

  @Test
  void aReplayOnAnotherNodeDoesNotLockTheProduct() {
    assertThat(app.acme().order(firstSku, 2).key(id).send().status()).isEqualTo(201);
    String lastLockerSql = "SELECT xmax::text FROM product WHERE sku = ?";
    List<String> before = app.rows().run(lastLockerSql, firstSku);

    assertThat(bed.secondNode().acme().order(firstSku, 2).key(id).send().isReplay()).isTrue();
    assertThat(app.rows().run(lastLockerSql, firstSku)).isEqualTo(before);
  }

  @Test
  void anOrderThatReusesAnExpiredKeyReservesItsStockOnce() {
    assertThat(app.acme().order(firstSku, 2).key(id).send().status()).isEqualTo(201);
    app.rows()
        .run("UPDATE idempotency_record SET expires_at = created_at WHERE idempotency_key = ?", id);

    Answer response = bed.secondNode().acme().order(firstSku, 3).key(id).send();
    assertThat(response.status()).isEqualTo(201);
    assertThat(availableStock()).containsExactly(STOCK - 2 - 3, STOCK);
  }

  /** Takes the table lock that building an index takes. */
  @Test
  void whileTheProductTableIsLockedReplaysSucceedAndNewOrdersWait() throws SQLException {
    assertThat(app.acme().order(firstSku, 2).key(id).send().status()).isEqualTo(201);
    Api otherNode = bed.secondNode().acme();
    CompletableFuture<Answer> blockedOrder;
    try (Connection lockHolder = bed.sharedDatabase().dataSource().getConnection();
        Statement lock = lockHolder.createStatement()) {
      lockHolder.setAutoCommit(false);
      lock.execute("LOCK TABLE product IN SHARE MODE");
      assertThat(otherNode.order(firstSku, 2).key(id).send().isReplay()).isTrue();

      blockedOrder = otherNode.order(firstSku, 3).key(id + "-2").sendWhileBusyAsync();
      await().until(() -> productLockWaiters() == 1);
      lockHolder.rollback();
    }
    assertThat(blockedOrder.join().status()).isEqualTo(201);
    assertThat(availableStock()).containsExactly(STOCK - 2 - 3, STOCK);
  }

  /** The trigger simulates an unavoidable lock wait, such as the wait for a newer row version. */
  @Test
  void aProductLockWaitIsNotMistakenForAConcurrentRetry() throws SQLException {
    app.rows()
        .run(
            """
            CREATE FUNCTION wait_for_another() RETURNS trigger LANGUAGE plpgsql AS $$
            BEGIN PERFORM FROM product WHERE sku = '%s' FOR UPDATE; RETURN NEW; END $$"""
                .formatted(secondSku));
    app.rows()
        .run(
            """
            CREATE TRIGGER wait_for_another BEFORE UPDATE ON product FOR EACH ROW
            WHEN (NEW.sku = '%s') EXECUTE FUNCTION wait_for_another()"""
                .formatted(firstSku));
    try (Connection lockHolder = bed.sharedDatabase().dataSource().getConnection();
        Statement lock = lockHolder.createStatement()) {
      lockHolder.setAutoCommit(false);
      lock.execute("SELECT sku FROM product WHERE sku = '" + secondSku + "' FOR UPDATE");
      CompletableFuture<Answer> response = app.acme().order(firstSku, 2).key(id).sendAsync();
      await().until(() -> response.isDone() || productLockWaiters() == 1);
      lockHolder.rollback();

      assertThat(response.join().status()).isEqualTo(201);
    } finally {
      app.rows().run("DROP FUNCTION wait_for_another CASCADE");
    }
    assertThat(availableStock()).containsExactly(STOCK - 2, STOCK);
  }

  private long productLockWaiters() {
    return app.rows()
        .count(
            """
            SELECT COUNT(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'
            AND datname = current_database()
            AND query ~ '(FROM|UPDATE) product' AND query !~ 'SET opening'""");
  }

  @ParameterizedTest
  @CsvSource({
    "22012, 500 internal-error",
    "53100, 503 store-unavailable",
    "53200, 503 store-unavailable",
    "55000, 503 store-unavailable",
    "58030, 503 store-unavailable",
    "57014, 503 store-unavailable"
  })
  void aFailedProductUpdateIsAttemptedOnceAndLeavesTheKeyFree(String sqlState, String summary) {
    Call order = app.acme().order(firstSku, 2).key(id);
    try (WriteFault writeFault =
        WriteFault.forRows(app.rows(), "product", "NEW.sku = '" + firstSku + "'", sqlState)) {
      assertThat(order.send().summary()).isEqualTo(summary);
      assertThat(writeFault.attempts()).as("attempts to update the product").isOne();
    }

    assertThat(order.send().status()).isEqualTo(201);
    assertThat(availableStock()).containsExactly(STOCK - 2, STOCK);
  }

  /** Returns an order for both products, with its lines deliberately not sorted by SKU. */
  private Call orderOfBoth(long firstQuantity, long secondQuantity) {
    String body =
        """
        {"currency":"EUR","lines":[{"sku":"%s","quantity":%d},{"sku":"%s","quantity":%d}]}"""
            .formatted(secondSku, secondQuantity, firstSku, firstQuantity);
    return app.acme().post(Api.ORDERS, body);
  }

  private List<String> unlockedSkus() {
    return app.rows()
        .run(
            "SELECT sku FROM product WHERE sku IN (?, ?) FOR UPDATE SKIP LOCKED",
            firstSku,
            secondSku);
  }

  private List<Long> availableStock() {
    return app
        .rows()
        .run("SELECT available FROM product WHERE sku IN (?, ?) ORDER BY sku", firstSku, secondSku)
        .stream()
        .map(Long::valueOf)
        .toList();
  }
}
