package org.justonce.incontainer;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.inject.Inject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.application.TenantScope;
import org.justonce.catalogue.Inventory;
import org.justonce.order.OrderService;
import org.justonce.order.PlaceResult;
import org.justonce.order.RefundService;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.AskRefund;
import org.justonce.order.value.OrderDetails;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PlaceOrder;
import org.justonce.platform.CommonProblem;

/**
 * An order is placed again under its reference while others put its pieces back: nobody deadlocks.
 */
@InContainer
class RepeatedOrderIT {

  private static final String TENANT = "acme";

  @Inject private OrderService orders;
  @Inject private RefundService refunds;
  @Inject private Inventory inventory;
  @Inject private Bench bench;

  private Crowd crowd;
  private String sku;
  private PlaceOrder order;
  private String orderId;

  @Deployment
  static WebArchive archive() {
    return TestedArchive.create();
  }

  @BeforeEach
  void place() throws Exception {
    crowd = new Crowd();
    sku = bench.product(10);
    OrderDetails numbered =
        new OrderDetails(sku, JsonValue.EMPTY_JSON_OBJECT, List.of(), null, false, null, false);
    order = new PlaceOrder("EUR", List.of(new PlaceOrder.Line(sku, 3)), numbered);
    orderId = ((PlaceResult.Placed) orders.place(TENANT, order)).order().id();
  }

  @AfterEach
  void sendHome() {
    crowd.close();
  }

  @Test
  void besideTwoCancellations() throws Exception {
    PlaceResult repeat =
        repeatBesideTwo(
            () -> null, () -> orders.cancel(TenantScope.of(TENANT), orderId, Arrival.byApi()));

    assertThat(repeat).isInstanceOf(PlaceResult.PlacedBefore.class);
    assertThat(bench.events(orderId, "order.cancelled")).isOne();
    assertThat(bench.available(sku)).isEqualTo(10);
  }

  @Test
  void besideTwoExpiries() throws Exception {
    PlaceResult repeat =
        repeatBesideTwo(() -> bench.commit(this::endItsTime), () -> orders.expire(orderId));

    assertThat(((PlaceResult.Refused) repeat).refusal().problem()).isEqualTo(CommonProblem.BUSY);
    assertThat(bench.events(orderId, "order.expired")).isOne();
    assertThat(bench.available(sku)).isEqualTo(10);
  }

  @Test
  void besideTwoRefundsOfReturnedPieces() throws Exception {
    PaymentFact paid = new PaymentFact("bank", sku, orderId, 300, "EUR");
    AskRefund onePiece = new AskRefund(100, null, null, List.of(new PlaceOrder.Line(sku, 1)));

    PlaceResult repeat =
        repeatBesideTwo(
            () -> orders.markPaid(TenantScope.of(TENANT), paid, Arrival.byApi()),
            () -> refunds.ask(TenantScope.of(TENANT), orderId, onePiece, Arrival.byApi()));

    assertThat(repeat).isInstanceOf(PlaceResult.PlacedBefore.class);
    assertThat(bench.available(sku)).isEqualTo(9);
  }

  private int endItsTime() {
    return bench
        .entityManager()
        .createNativeQuery("UPDATE customer_order SET expires_at = created_at WHERE id = ?")
        .setParameter(1, orderId)
        .executeUpdate();
  }

  /** The repeat has the product first, and reads the order only when both rivals wait. */
  private PlaceResult repeatBesideTwo(Callable<?> beforeRivals, Callable<?> rival)
      throws Exception {
    List<Future<?>> rivals = new ArrayList<>();
    PlaceResult repeat =
        bench.commit(
            () -> {
              inventory.lock(List.of(sku));
              Crowd.result(crowd.start(beforeRivals));
              rivals.add(crowd.start(rival));
              rivals.add(crowd.start(rival));
              crowd.awaitWaiting(2, bench);
              return orders.place(TENANT, order);
            });
    for (Future<?> one : rivals) {
      Crowd.result(one);
    }
    return repeat;
  }
}
