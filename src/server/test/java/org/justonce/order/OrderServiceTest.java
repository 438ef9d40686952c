package org.justonce.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.order.TestedOrders.TENANT;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.justonce.business.TenantScope;
import org.justonce.correction.ResolutionResult;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.OnEachDatabase.BeforeDatabase;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.TestDatabase;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;

/** Tests the life cycle of orders. An unapplied payment is recorded, but pays no order. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
class OrderServiceTest {

  private static final int CALLERS = 6;

  @AutoClose private final Rivals threads = new Rivals();
  private TestDatabase database;
  private TestedOrders shop;
  private String sku;
  private String order;

  @BeforeDatabase
  void createServices(TestDatabase testDatabase) {
    database = testDatabase;
    shop = new TestedOrders(testDatabase);
  }

  @BeforeEach
  void placeOrder() {
    sku = shop.createProduct(10);
    order = shop.placeOrder(sku, 2, false);
  }

  private String pay(Door channel, String orderId, String reference, long amountMinor) {
    PaymentFact fact = new PaymentFact("demo", sku + reference, orderId, amountMinor, "EUR");
    return switch (shop.orders.markPaid(
        TenantScope.ALL, fact, new Arrival(channel, "delivery", "{}"))) {
      case PaymentResult.Applied _ -> "applied";
      case PaymentResult.AlreadyPaid _ -> "already-paid";
      case PaymentResult.Refused rejected -> rejected.refusal().problem().code();
    };
  }

  private String place(int quantity, String reference) {
    PlaceResult result =
        shop.orders.place(TENANT, TestedOrders.placeOrderCommand(sku, quantity, reference, false));
    return result instanceof PlaceResult.Refused rejected
        ? rejected.refusal().problem().code()
        : result.getClass().getSimpleName();
  }

  private List<String> paymentStatuses() {
    return shop.queryStrings("SELECT status FROM payment WHERE provider_ref LIKE ?", sku + "%");
  }

  private void backdateExpiry() {
    database.execute(
        "UPDATE customer_order SET expires_at = '2020-01-01 00:00:00' WHERE id = '" + order + "'");
  }

  /**
   * The order costs 200. Before the attempt, "first" has paid it or another order, or it was
   * cancelled.
   */
  @ParameterizedTest
  @CsvSource({
    "open,      API,      first,  200, applied",
    "open,      API,      first,  199, amount-mismatch",
    "paid,      API,      first,  200, already-paid",
    "paid,      API,      first,  199, amount-mismatch",
    "paid,      CALLBACK, first,  199, already-paid",
    "paid,      API,      second, 200, order-state-conflict",
    "paid,      OPERATOR, second, 200, order-state-conflict",
    "cancelled, API,      first,  199, order-state-conflict",
    "other,     API,      first,  200, payment-reference-used",
    "other,     API,      first,  199, payment-reference-used"
  })
  void eachCaseOfAPaymentHasItsResult(
      String before, Door channel, String reference, long amountMinor, String result) {
    switch (before) {
      case "paid" -> pay(Door.API, order, "first", 200);
      case "other" -> pay(Door.API, shop.placeOrder(sku, 2, false), "first", 200);
      case "cancelled" -> shop.orders.cancel(TenantScope.ALL, order, Arrival.byApi());
      default -> {}
    }

    assertThat(pay(channel, order, reference, amountMinor)).isEqualTo(result);
  }

  @Test
  void brokenUnicodeThatGetsIntoAnEventDoesNotBlockThePayment() {
    PlaceResult placed =
        shop.orders.place(TENANT, TestedOrders.placeOrderCommand(sku, 1, sku + "\ud83d", false));
    String id = ((PlaceResult.Placed) placed).order().id();

    assertThat(pay(Door.CALLBACK, id, "\ud83d", 100)).isEqualTo("applied");

    assertThat(
            shop.queryStrings(
                "SELECT payload FROM outbox WHERE stream = ? AND type = 'order.paid'", id))
        .singleElement()
        .asString()
        .contains(sku + "?");
  }

  @Test
  void concurrentOrdersTakeNoMoreThanIsInStock() {
    assertThat(threads.race(CALLERS, () -> place(3, null)))
        .containsOnly("Placed", "insufficient-inventory")
        .filteredOn("Placed"::equals)
        .hasSize(2);
    assertThat(shop.availableUnits(sku)).isEqualTo(2);
  }

  @Test
  void anOrderWithAReferenceIsPlacedOnce() {
    assertThat(threads.race(CALLERS, () -> place(1, sku)))
        .containsOnly("Placed", "PlacedBefore")
        .containsOnlyOnce("Placed");
    assertThat(place(2, sku)).isEqualTo("order-reference-used");
    assertThat(shop.availableUnits(sku)).isEqualTo(7);
  }

  @Test
  void everyRepeatOfTheOrderThatTookTheLastUnitsFindsIt() {
    assertThat(threads.race(CALLERS, () -> place(8, sku)))
        .containsOnly("Placed", "PlacedBefore")
        .containsOnlyOnce("Placed");
  }

  @Test
  void aRejectionDoesNotWaitForATurnAtItsProduct() {
    Callable<PlaceResult> tooLargeOrder =
        () ->
            shop.transactions.commit(
                () -> {
                  shop.transactions.postponedChanges.expect();
                  return shop.orders.placeWithPostponedWrites(
                      TENANT, TestedOrders.placeOrderCommand(sku, 9, sku, false));
                });
    PlaceResult result =
        shop.transactions.commit(
            () -> {
              shop.stock.takeAllTurns(sku);
              return Rivals.result(threads.start(tooLargeOrder));
            });
    assertThat(result).isInstanceOf(PlaceResult.Refused.class);
  }

  @Test
  void rejectedOrdersLeaveTheirReferenceFree() {
    assertThat(threads.race(CALLERS, () -> place(9, sku))).containsOnly("insufficient-inventory");
    assertThat(shop.queryStrings("SELECT order_id FROM order_reference WHERE reference = ?", sku))
        .isEmpty();
    assertThat(place(8, sku)).isEqualTo("Placed");
  }

  @Test
  void theReferenceOfACancelledOrderGoesToOneNewOrder() {
    assertThat(place(1, sku)).isEqualTo("Placed");
    String cancelled =
        shop.queryStrings("SELECT order_id FROM order_reference WHERE reference = ?", sku).get(0);
    shop.orders.cancel(TenantScope.ALL, cancelled, Arrival.byApi());

    assertThat(place(9, sku)).isEqualTo("insufficient-inventory");
    assertThat(threads.race(CALLERS, () -> place(8, sku)))
        .containsOnly("Placed", "PlacedBefore")
        .containsOnlyOnce("Placed");
    assertThat(shop.availableUnits(sku)).isZero();
  }

  @ParameterizedTest
  @EnumSource(Door.class)
  void aPaymentThatIsReportedConcurrentlyIsAppliedOnce(Door channel) {
    assertThat(threads.race(CALLERS, () -> pay(channel, order, "a", 200)))
        .containsOnly("applied", "already-paid")
        .containsOnlyOnce("applied");
    assertThat(paymentStatuses()).containsExactly("APPLIED");
    assertThat(shop.eventTypes(order)).containsExactly("order.placed", "order.paid");
  }

  @ParameterizedTest
  @EnumSource(Door.class)
  void aPaymentWaitsForTheOrderLockAndSeesAConcurrentCancellation(Door channel) {
    Future<String> payment =
        shop.transactions.commit(
            () -> {
              shop.orders.lockDue(TenantScope.of(TENANT), order);
              Future<String> blockedPayment = threads.start(() -> pay(channel, order, "a", 200));
              await().until(() -> blockedPayment.isDone() || database.someoneWaitsForALock());
              shop.orders.cancel(TenantScope.of(TENANT), order, Arrival.byApi());
              return blockedPayment;
            });

    assertThat(Rivals.result(payment)).isEqualTo("order-state-conflict");
    assertThat(shop.eventTypes(order)).containsExactly("order.placed", "order.cancelled");
  }

  @Test
  void onePaymentSettlesOneOrder() {
    String other = shop.placeOrder(sku, 2, false);

    assertThat(pay(Door.API, order, "a", 200)).isEqualTo("applied");
    assertThat(pay(Door.QUEUE, other, "a", 200)).isEqualTo("payment-reference-used");
    assertThat(shop.orderJson(other).getInt("dueMinor")).isEqualTo(200);
  }

  @Test
  void anOrderRejectsTheSamePaymentReferenceFromASecondProvider() {
    order = shop.placeOrder(sku, 2, true);
    pay(Door.API, order, "a", 50);

    assertThat(
            shop.orders.markPaid(
                TenantScope.of(TENANT),
                new PaymentFact("other", sku + "a", order, 50, "EUR"),
                Arrival.byApi()))
        .isInstanceOf(PaymentResult.Refused.class);
    assertThat(shop.orderJson(order).getInt("paidMinor")).isEqualTo(50);
  }

  @ParameterizedTest
  @CsvSource({"API, 0", "OPERATOR, 0", "CALLBACK, 1", "QUEUE, 1"})
  void aWrongAmountIsKeptAsUnappliedOnlyIfAProviderReportsIt(Door channel, int unappliedCount) {
    assertThat(pay(channel, order, "a", 199)).isEqualTo("amount-mismatch");
    pay(channel, order, "a", 199);

    assertThat(paymentStatuses()).isEqualTo(Collections.nCopies(unappliedCount, "UNAPPLIED"));
    assertThat(shop.eventTypes(order)).containsExactly("order.placed");
  }

  @Test
  void partialPaymentsAddUpToTheTotalAndNoFurther() {
    order = shop.placeOrder(sku, 2, true);

    assertThat(pay(Door.API, order, "a", 50)).isEqualTo("applied");
    assertThat(pay(Door.QUEUE, order, "a", 50)).isEqualTo("already-paid");
    assertThat(pay(Door.API, order, "b", 151)).isEqualTo("amount-mismatch");
    assertThat(shop.eventTypes(order)).containsExactly("order.placed");
    assertThat(pay(Door.CALLBACK, order, "b", 150)).isEqualTo("applied");
    assertThat(shop.eventTypes(order)).containsExactly("order.placed", "order.paid");
  }

  @Test
  void aCancellationRestocksOnceAndMakesAPartialPaymentUnapplied() {
    order = shop.placeOrder(sku, 3, true);
    pay(Door.API, order, "a", 50);

    assertThat(
            threads.race(
                CALLERS, () -> shop.orders.cancel(TenantScope.of(TENANT), order, Arrival.byApi())))
        .hasOnlyElementsOfType(ChangeResult.Changed.class);
    assertThat(shop.availableUnits(sku)).isEqualTo(8);
    assertThat(paymentStatuses()).containsExactly("UNAPPLIED");
    assertThat(shop.eventTypes(order)).containsExactly("order.placed", "order.cancelled");
  }

  @Test
  void anOrderExpiresOnceAndOnlyAfterItsDeadline() {
    assertThat(shop.orders.expire(order)).isFalse();
    backdateExpiry();

    assertThat(threads.race(CALLERS, () -> shop.orders.expire(order))).containsOnlyOnce(true);
    assertThat(shop.availableUnits(sku)).isEqualTo(10);
    assertThat(pay(Door.CALLBACK, order, "a", 200)).isEqualTo("order-state-conflict");
    assertThat(paymentStatuses()).containsExactly("UNAPPLIED");
  }

  @Test
  void anOverdueOrderThatIsPaidNeitherExpiresNorIsCancelled() {
    backdateExpiry();

    assertThat(pay(Door.QUEUE, order, "a", 200)).isEqualTo("applied");
    assertThat(shop.orders.expire(order)).isFalse();
    assertThat(shop.orders.cancel(TenantScope.of(TENANT), order, Arrival.byApi()))
        .isInstanceOf(ChangeResult.Refused.class);
    assertThat(shop.availableUnits(sku)).isEqualTo(8);
  }

  @Test
  void aPaymentFromAnotherTenantsProviderStaysUnapplied() {
    shop.orders.markPaid(
        TenantScope.ALL,
        new PaymentFact("of-globex", sku, order, 200, "EUR"),
        new Arrival(Door.CALLBACK, "delivery", "{}"));
    String unappliedId =
        shop.queryStrings(
                "SELECT id FROM payment WHERE provider_ref = ? AND reason = 'provider-not-allowed'",
                sku)
            .get(0);

    assertThat(shop.ungated.apply(unappliedId, order, null, false, new Decision("ann", "fits")))
        .isInstanceOf(ResolutionResult.Refused.class);
    assertThat(shop.queryStrings("SELECT status FROM payment WHERE id = ?", unappliedId))
        .containsExactly("UNAPPLIED");
    shop.orders.recordUnreadable("of-globex", order, new Arrival(Door.CALLBACK, "other", "{}"));
    assertThat(shop.queryStrings("SELECT id FROM payment WHERE claimed_order_id = ?", order))
        .as("payments that the order's tenant can see and refund")
        .isEmpty();
  }
}
