package org.justonce.incontainer;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.accounting.report.ReconciliationReport;
import org.justonce.business.BusinessTime;
import org.justonce.business.TenantScope;
import org.justonce.catalogue.Inventory;
import org.justonce.catalogue.StockLevels;
import org.justonce.order.DueResult;
import org.justonce.order.OrderService;
import org.justonce.order.PlaceResult;
import org.justonce.order.UngatedCommands;
import org.justonce.order.command.PlaceOrder;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.refund.booking.PaymentReversalService;

/** Tests that reconciling payments with orders does not deadlock with a concurrent transaction. */
@InContainer
class MoneyCheckIT {

  private static final String TENANT = "acme";

  @Inject private OrderService orders;
  @Inject private ReconciliationReport reconciliation;
  @Inject private PaymentReversalService reversals;
  @Inject private UngatedCommands resolutions;
  @Inject private Inventory inventory;
  @Inject private StockLevels stockLevels;
  @Inject private Bench fixture;

  private final List<Future<?>> concurrentCalls = new ArrayList<>();
  private Crowd threads;
  private String sku;
  private String orderId;

  @Deployment
  static WebArchive archive() {
    return TestedArchive.create();
  }

  @BeforeEach
  void placeOrder() throws Exception {
    threads = new Crowd();
    sku = fixture.product(10);
    PlaceOrder order = new PlaceOrder("EUR", List.of(new PlaceOrder.Line(sku, 3)));
    orderId = ((PlaceResult.Placed) orders.place(TENANT, order)).order().id();
  }

  @AfterEach
  void stopThreads() {
    threads.close();
  }

  @Test
  void doesNotDeadlockWithACancellationWhoseProductIsBeingRead() throws Exception {
    fixture.commit(
        () -> {
          inventory.lock(List.of(sku));
          orders.lockDue(TenantScope.of(TENANT), orderId);
          startConcurrently(() -> reconciliation.check(BusinessTime.today()));
          startConcurrently(() -> fixture.commit(() -> stockLevels.of(List.of(sku))));
          return orders.cancel(TenantScope.of(TENANT), orderId, Arrival.byApi());
        });

    assertThat(concurrentCalls).allSatisfy(Crowd::result);
    assertThat(fixture.available(sku)).isEqualTo(10);
  }

  @Test
  void doesNotDeadlockWithAnUnreadablePaymentOfAnOrder() throws Exception {
    assertNoDeadlockAfter(() -> orders.recordUnreadable("bank", orderId, byWebhook()));
  }

  @Test
  void doesNotDeadlockWithAnUnreadablePaymentWithoutAnOrder() throws Exception {
    assertNoDeadlockAfter(() -> orders.recordUnreadable("bank", null, byWebhook()));
  }

  @Test
  void doesNotDeadlockWithAPaymentOfAnUnknownOrder() throws Exception {
    assertNoDeadlockAfter(
        () -> orders.markPaid(TenantScope.ALL, payment("invoice 7"), byWebhook()));
  }

  @Test
  void doesNotDeadlockWithARefundWithoutAnOrder() throws Exception {
    PaymentReversalFact refund =
        new PaymentReversalFact(PaymentReversalFact.Change.REFUNDED, payment(null), sku, null);
    assertNoDeadlockAfter(() -> reversals.record(refund, byWebhook()));
  }

  @Test
  void doesNotDeadlockWithTheDismissalOfAPaymentWithoutAnOrder() throws Exception {
    String provider = orderId.replace("-", "");
    orders.recordUnreadable(provider, null, byWebhook());
    String paymentId = fixture.id("payment", "provider", provider);
    assertNoDeadlockAfter(() -> resolutions.dismiss(paymentId, new Decision("ops", "no money")));
  }

  /**
   * Starts a reconciliation after the write, then locks the order in the writer's transaction. This
   * would deadlock if the reconciliation locked orders while it waited for the uncommitted write.
   */
  private void assertNoDeadlockAfter(Runnable write) throws Exception {
    DueResult amountDue =
        fixture.commit(
            () -> {
              write.run();
              startConcurrently(() -> reconciliation.check(BusinessTime.today()));
              return orders.lockDue(TenantScope.of(TENANT), orderId);
            });

    assertThat(amountDue).isInstanceOf(DueResult.Due.class);
    assertThat(concurrentCalls).allSatisfy(Crowd::result);
  }

  private PaymentFact payment(String claimedOrderId) {
    return new PaymentFact("bank", sku, claimedOrderId, 300, "EUR");
  }

  private Arrival byWebhook() {
    return new Arrival(Door.CALLBACK, sku, "{}");
  }

  /** Starts a concurrent call, and waits until every call has finished or is blocked on a lock. */
  private void startConcurrently(Callable<?> call) throws Exception {
    concurrentCalls.add(threads.start(call));
    threads.awaitEndedOrWaiting(concurrentCalls, fixture);
  }
}
