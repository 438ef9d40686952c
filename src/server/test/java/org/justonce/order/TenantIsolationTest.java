package org.justonce.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.order.TestedOrders.TENANT;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.business.Refusal;
import org.justonce.business.TenantScope;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.OnEachDatabase.BeforeDatabase;
import org.justonce.fixture.TestDatabase;
import org.justonce.node.paging.TimeSlice;
import org.justonce.order.command.CapturePayment;
import org.justonce.order.command.ExtendOrder;
import org.justonce.order.command.PlaceOrder;
import org.justonce.payment.Arrival;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.hold.AuthorizationFact;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.RefundResult;
import org.justonce.refund.RefundView;

/**
 * Tests that the services hide an order from other tenants. Each call is then made for the order's
 * owner too, which shows that the tenant was the only reason for the rejection.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
class TenantIsolationTest {

  private static final TenantScope OWNER = TenantScope.of(TENANT);
  private static final TenantScope OTHER_TENANT = TenantScope.of("globex");
  private static final RefundOrder REFUND = new RefundOrder(50, null, "R-1", List.of());

  private TestedOrders shop;
  private String sku;
  private String orderId;

  @BeforeDatabase
  void createServices(TestDatabase database) {
    shop = new TestedOrders(database);
  }

  @BeforeEach
  void placeOrder() {
    sku = shop.createProduct(10);
    orderId = shop.placeOrder(sku, 2, false);
  }

  @Test
  void onlyTheOwnerMarksAnOrderPaid() {
    assertOnlyTheOwnerGets(PaymentResult.Applied.class, this::markPaid);
  }

  @Test
  void anotherTenantDoesNotLearnThatAPaymentWasApplied() {
    markPaid(OWNER);

    assertOnlyTheOwnerGets(PaymentResult.AlreadyPaid.class, this::markPaid);
  }

  @Test
  void onlyTheOwnerLearnsTheAmountDue() {
    assertThat(shop.orders.lockDue(OTHER_TENANT, orderId))
        .isEqualTo(new DueResult.Refused(OrderProblem.notFound(orderId)));
    assertThat(shop.orders.lockDue(OWNER, orderId)).isInstanceOf(DueResult.Due.class);
  }

  @Test
  void onlyTheOwnerCancelsAnOrder() {
    assertOnlyTheOwnerGets(
        ChangeResult.Changed.class, tenant -> shop.orders.cancel(tenant, orderId, Arrival.byApi()));
  }

  @Test
  void onlyTheOwnerExtendsAnOrder() {
    ExtendOrder command = new ExtendOrder(null, Instant.now().plus(Duration.ofDays(1)));

    assertOnlyTheOwnerGets(
        ChangeResult.Changed.class,
        tenant -> shop.deadlines.extend(tenant, orderId, command, Arrival.byApi()));
  }

  @Test
  void onlyTheOwnerCapturesAPayment() {
    orderId =
        shop.placeOrder(
            TENANT,
            "{'currency':'EUR','capture':'manual','lines':[{'sku':'%s','quantity':2}]}"
                .formatted(sku));
    shop.transactions.commit(
        () -> {
          shop.authorizations.recordHold(
              new AuthorizationFact(payment(), null, Instant.now().plus(Duration.ofDays(7))),
              null,
              new Arrival(Door.CALLBACK, "delivery", "{}"));
          return null;
        });

    assertOnlyTheOwnerGets(
        ChangeResult.Changed.class,
        tenant ->
            shop.captures.capture(tenant, orderId, new CapturePayment(null), Arrival.byApi()));
  }

  @Test
  void onlyTheOwnerRefundsAnOrderAndSeesItsRefunds() {
    markPaid(OWNER);

    assertOnlyTheOwnerGets(
        RefundResult.Accepted.class,
        tenant -> shop.refunds.request(tenant, orderId, REFUND, Arrival.byApi()));

    assertThat(shop.refunds.ofOrder(OTHER_TENANT, orderId)).isEmpty();
    assertThat(shop.refunds.ofOrder(OWNER, orderId).orElseThrow()).hasSize(1);
    assertThat(refundedOrders(OTHER_TENANT)).doesNotContain(orderId);
    assertThat(refundedOrders(OWNER)).contains(orderId);
  }

  @Test
  void onlyTheOwnersReplayIsRecordedInTheHistory() {
    shop.orders.recordReplay(OTHER_TENANT, orderId, Optional.of(payment()), Arrival.byApi());
    assertThat(historyOutcomes()).isEmpty();

    shop.orders.recordReplay(OWNER, orderId, Optional.of(payment()), Arrival.byApi());
    assertThat(historyOutcomes()).containsExactly("REPLAYED");
  }

  @Test
  void twoTenantsThatUseOneReferenceEachGetTheirOwnOrder() {
    PlaceOrder command = TestedOrders.placeOrderCommand(sku, 1, sku, false);

    assertThat(shop.orders.place(TENANT, command)).isInstanceOf(PlaceResult.Placed.class);
    assertThat(shop.orders.place("globex", command)).isInstanceOf(PlaceResult.Placed.class);
    assertThat(shop.orders.placeWithPostponedWrites("initech", command))
        .isInstanceOf(PlaceResult.Placed.class);

    assertThat(shop.queryStrings("SELECT tenant FROM customer_order WHERE reference = ?", sku))
        .containsExactlyInAnyOrder(TENANT, "globex", "initech");
  }

  private void assertOnlyTheOwnerGets(Class<?> success, Function<TenantScope, ?> command) {
    JsonObject orderBefore = shop.orderJson(orderId);
    List<String> historyBefore = historyOutcomes();

    Object otherTenantsResult = command.apply(OTHER_TENANT);

    assertThat(otherTenantsResult)
        .isInstanceOfSatisfying(
            Refusal.Result.class,
            rejected -> assertThat(rejected.refusal()).isEqualTo(OrderProblem.notFound(orderId)));
    assertThat(shop.orderJson(orderId)).isEqualTo(orderBefore);
    assertThat(historyOutcomes()).containsExactlyInAnyOrderElementsOf(historyBefore);
    Object ownersResult = command.apply(OWNER);
    assertThat(ownersResult).isInstanceOf(success);
  }

  private PaymentResult markPaid(TenantScope tenant) {
    return shop.orders.markPaid(tenant, payment(), Arrival.byApi());
  }

  private PaymentFact payment() {
    return new PaymentFact("demo", "pay-" + orderId, orderId, 200, "EUR");
  }

  private List<String> historyOutcomes() {
    return shop.queryStrings("SELECT outcome FROM order_history WHERE order_id = ?", orderId);
  }

  private List<String> refundedOrders(TenantScope tenant) {
    return shop.refunds.list(tenant, null, TimeSlice.oldestFirst(null), 10).stream()
        .map(RefundView::orderId)
        .toList();
  }
}
