package org.justonce.it.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Gate;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.WriteFault;

/** Tests orders whose product changes after their response was built, and before it is stored. */
class ChangedProductIT {

  private final String id = UUID.randomUUID().toString();
  private final TestBed bed;
  private final Site app;
  private final Site otherNode;
  private final SaleProduct product;

  ChangedProductIT(TestBed bed) {
    this.bed = bed;
    this.app = bed.onPostgres();
    this.otherNode = bed.secondNode();
    this.product = SaleProduct.create(app, 1);
  }

  private Call order(Site node) {
    return node.acme().post(Api.ORDERS, product.orderBody(id)).key(id);
  }

  private Answer orderDuring(Runnable change) {
    return startOrderDuring(change).join();
  }

  private CompletableFuture<Answer> startOrderDuring(Runnable change) {
    try (Gate gate = bed.gate()) {
      CompletableFuture<Answer> response =
          order(app).pausing("after-effect", gate.file()).sendAsync();
      await().until(() -> app.inside("after-effect", id) == 1);
      change.run();
      gate.open();
      return response;
    }
  }

  private void assertStored(Answer response) {
    assertThat(response.isReplay()).isFalse();
    for (Site node : List.of(app, otherNode)) {
      Answer replay = order(node).send();
      assertThat(replay.isReplay()).isTrue();
      assertThat(replay.status()).isEqualTo(response.status());
      assertThat(replay.text()).isEqualTo(response.text());
      for (String header : List.of("Content-Type", "Location", "ETag", "Cache-Control")) {
        assertThat(replay.headers(header)).as(header).isEqualTo(response.headers(header));
      }
    }
  }

  private void assertRejected(Answer response, String summary) {
    assertThat(response.summary()).isEqualTo(summary);
    assertThat(response.json().getString("keyAction")).isEqualTo("rotate");
    assertThat(response.header("Content-Type").orElseThrow())
        .startsWith("application/problem+json");
    assertThat(response.header("Location")).isEmpty();
    assertThat(response.header("ETag")).isEmpty();
    assertStored(response);
    assertThat(ordersWithTheReference()).isZero();
  }

  private long ordersWithTheReference() {
    return app.rows().count("SELECT COUNT(*) FROM order_reference WHERE reference = ?", id);
  }

  @Test
  void anOrderGetsTheNewPrice() {
    Answer response = orderDuring(() -> product.setPrice(250)).assertStatus(201);

    assertThat(response.json().getInt("totalMinor")).isEqualTo(250);
    Answer stored = app.acme().get(Api.ORDERS + "/" + response.orderId()).send();
    assertThat(stored.json()).isEqualTo(response.json());
    assertThat(response.header("ETag")).isEqualTo(stored.header("ETag"));
    assertThat(response.header("Location").orElseThrow()).endsWith(response.orderId());
    assertThat(response.header("Content-Type").orElseThrow()).startsWith("application/json");
    assertStored(response);
    assertThat(app.rows().events(response.orderId(), "order.placed")).isOne();
    assertThat(product.level()).containsExactly(0, 1, 0);
  }

  @Test
  void anOrderWhoseLastUnitHasGoneIsRejected() {
    Answer response =
        orderDuring(() -> otherNode.acme().order(product.sku(), 1).send().assertStatus(201));

    assertRejected(response, "409 insufficient-inventory");
    assertThat(product.level()).containsExactly(0, 1, 0);
  }

  @Test
  void anOrderForAWithdrawnProductIsRejected() {
    assertRejected(orderDuring(product::withdraw), "422 unknown-sku");
    assertThat(product.level()).containsExactly(1, 0, 0);
  }

  @Test
  void anOrderInTheFormerCurrencyIsRejected() {
    Call change = product.put(SaleProduct.terms("USD", Api.PRICE));

    assertRejected(orderDuring(() -> change.send().assertStatus(200)), "422 validation-failed");
    assertThat(product.level()).containsExactly(1, 0, 0);
  }

  @Test
  void anOrderReservesNothingOfAProductThatNoLongerTracksStock() {
    Call change = product.put(SaleProduct.terms("EUR", Api.PRICE) + ",\"trackStock\":false");

    assertStored(orderDuring(() -> change.send().assertStatus(200)).assertStatus(201));
    assertThat(product.level()).containsExactly(1, 0, 0);
  }

  @Test
  void aFailedSecondAttemptLeavesTheKeyFree() {
    String isAtNewPrice = "NEW.sku = '%s' AND NEW.unit_price_minor = 250".formatted(product.sku());
    try (WriteFault fault = WriteFault.forRows(app.rows(), "order_line", isAtNewPrice, "55P03")) {
      Answer response = orderDuring(() -> product.setPrice(250));

      assertThat(response.summary()).isEqualTo("503 busy");
      assertThat(response.json().getString("keyAction")).isEqualTo("reuse");
      assertThat(response.header("Location")).isEmpty();
      assertThat(fault.attempts()).isOne();
    }
    assertThat(ordersWithTheReference()).isZero();

    assertStored(order(app).send().assertStatus(201));
    assertThat(product.level()).containsExactly(0, 1, 0);
  }

  @Test
  void anOrderReplaysTheTwinThatFinishedBetweenItsAttempts() {
    try (SecondClaimPause pause = SecondClaimPause.forKey(app.rows(), id)) {
      CompletableFuture<Answer> first = startOrderDuring(() -> product.setPrice(250));
      await().until(pause::isReached);
      Answer twin = order(otherNode).send().assertStatus(201);
      pause.resume();

      assertThat(first.join().assertStatus(201).isReplay()).isTrue();
      assertThat(first.join().text()).isEqualTo(twin.text());
      assertThat(first.join().headers("ETag")).isEqualTo(twin.headers("ETag"));
      assertStored(twin);
    }
    assertThat(product.level()).containsExactly(0, 1, 0);
  }

  @Test
  void anOrderYieldsToTheTwinThatTookItsKeyBetweenItsAttempts() {
    try (SecondClaimPause pause = SecondClaimPause.forKey(app.rows(), id);
        Gate twinGate = bed.gate()) {
      CompletableFuture<Answer> first = startOrderDuring(() -> product.setPrice(250));
      await().until(pause::isReached);
      CompletableFuture<Answer> twin =
          order(otherNode).pausing("after-claim", twinGate.file()).sendAsync();
      await().until(() -> otherNode.inside("after-claim", id) == 1);
      pause.resume();

      assertThat(first.join().summary()).isEqualTo("409 idempotency-request-in-progress");
      assertThat(first.join().json().getString("keyAction")).isEqualTo("reuse");
      assertThat(first.join().header("Location")).isEmpty();
      twinGate.open();
      assertStored(twin.join().assertStatus(201));
    }
    assertThat(product.level()).containsExactly(0, 1, 0);
  }

  /** More orders wait than the product has turns, and each must then run again but one. */
  @Test
  void replaysAndRejectionsPassTheOrdersThatWaitForTheProduct() throws SQLException {
    product.operator().moveStock(product.sku(), 1, "second").send().assertStatus(201);
    order(otherNode).send().assertStatus(201);
    List<CompletableFuture<Answer>> waiting;
    try (Connection lockHolder = bed.sharedDatabase().dataSource().getConnection();
        Statement lock = lockHolder.createStatement()) {
      lockHolder.setAutoCommit(false);
      lock.execute("SELECT 1 FROM product WHERE sku = '" + product.sku() + "' FOR UPDATE");
      waiting =
          IntStream.range(0, 8)
              .mapToObj(i -> app.acme().order(product.sku(), 1).key(id + i).sendWhileBusyAsync())
              .toList();
      await().until(() -> app.waitingForLocks() >= 2);

      assertThat(order(app).send().isReplay()).isTrue();
      assertThat(app.acme().order(product.sku(), 2).key(id + "-two").send().summary())
          .isEqualTo("409 insufficient-inventory");
      lockHolder.rollback();
    }
    assertThat(waiting.stream().map(response -> response.join().summary()))
        .containsOnly("201", "409 insufficient-inventory")
        .containsOnlyOnce("201");
    assertThat(product.level()).containsExactly(0, 2, 0);
  }
}
