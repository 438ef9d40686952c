package org.justonce.incontainer;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.inject.Inject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.business.TenantScope;
import org.justonce.catalogue.Inventory;
import org.justonce.order.OrderService;
import org.justonce.order.PlaceResult;
import org.justonce.order.command.OrderDetails;
import org.justonce.order.command.PlaceOrder;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.platform.CommonProblem;
import org.justonce.refund.RefundKey;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.request.RefundService;

/** Tests that placing a duplicate order cannot deadlock with calls that restock the original. */
@InContainer
class RepeatedOrderIT {

  private static final String TENANT = "acme";

  @Inject private OrderService orders;
  @Inject private RefundService refunds;
  @Inject private Inventory inventory;
  @Inject private Bench fixture;

  private Crowd threads;
  private String sku;
  private PlaceOrder order;
  private String orderId;

  @Deployment
  static WebArchive archive() {
    return TestedArchive.create();
  }

  @BeforeEach
  void placeOrder() throws Exception {
    threads = new Crowd();
    sku = fixture.product(10);
    OrderDetails details =
        new OrderDetails(sku, JsonValue.EMPTY_JSON_OBJECT, List.of(), null, false, null, false);
    order = new PlaceOrder("EUR", List.of(new PlaceOrder.Line(sku, 3)), details);
    orderId = ((PlaceResult.Placed) orders.place(TENANT, order)).order().id();
  }

  @AfterEach
  void stopThreads() {
    threads.close();
  }

  @Test
  void doesNotDeadlockWithTwoCancellations() throws Exception {
    PlaceResult result =
        repeatDuringTwoCalls(
            () -> null, () -> orders.cancel(TenantScope.of(TENANT), orderId, Arrival.byApi()));

    assertThat(result).isInstanceOf(PlaceResult.PlacedBefore.class);
    assertThat(fixture.events(orderId, "order.cancelled")).isOne();
    assertThat(fixture.available(sku)).isEqualTo(10);
  }

  @Test
  void doesNotDeadlockWithTwoExpiries() throws Exception {
    PlaceResult result =
        repeatDuringTwoCalls(
            () -> fixture.commit(this::makeOrderOverdue), () -> orders.expire(orderId));

    assertThat(((PlaceResult.Refused) result).refusal().problem()).isEqualTo(CommonProblem.BUSY);
    assertThat(fixture.events(orderId, "order.expired")).isOne();
    assertThat(fixture.available(sku)).isEqualTo(10);
  }

  @Test
  void doesNotDeadlockWithTwoRefundsOfReturnedUnits() throws Exception {
    PaymentFact payment = new PaymentFact("bank", sku, orderId, 300, "EUR");
    RefundOrder oneUnit = new RefundOrder(100, null, null, List.of(new PlaceOrder.Line(sku, 1)));

    PlaceResult result =
        repeatDuringTwoCalls(
            () -> orders.markPaid(TenantScope.of(TENANT), payment, Arrival.byApi()),
            () ->
                refunds.request(
                    TenantScope.of(TENANT),
                    orderId,
                    oneUnit.withKey(new RefundKey(TENANT, UUID.randomUUID().toString())),
                    Arrival.byApi()));

    assertThat(result).isInstanceOf(PlaceResult.PlacedBefore.class);
    assertThat(fixture.available(sku)).isEqualTo(9);
  }

  private int makeOrderOverdue() {
    return fixture
        .entityManager()
        .createNativeQuery("UPDATE customer_order SET expires_at = created_at WHERE id = ?")
        .setParameter(1, orderId)
        .executeUpdate();
  }

  /**
   * Locks the product, runs the preparation, and starts the concurrent call twice. Repeats the
   * order once both calls are blocked on a lock.
   */
  private PlaceResult repeatDuringTwoCalls(Callable<?> preparation, Callable<?> concurrentCall)
      throws Exception {
    List<Future<?>> calls = new ArrayList<>();
    PlaceResult result =
        fixture.commit(
            () -> {
              inventory.lock(List.of(sku));
              Crowd.result(threads.start(preparation));
              calls.add(threads.start(concurrentCall));
              calls.add(threads.start(concurrentCall));
              threads.awaitWaiting(2, fixture);
              return orders.place(TENANT, order);
            });
    for (Future<?> call : calls) {
      Crowd.result(call);
    }
    return result;
  }
}
