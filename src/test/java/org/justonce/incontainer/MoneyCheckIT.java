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
import org.justonce.application.BusinessTime;
import org.justonce.application.TenantScope;
import org.justonce.catalogue.Inventory;
import org.justonce.catalogue.StockLevels;
import org.justonce.order.OrderService;
import org.justonce.order.PaymentResolutionService;
import org.justonce.order.PaymentReversalService;
import org.justonce.order.PlaceResult;
import org.justonce.order.report.MoneyByDay;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.Door;
import org.justonce.order.value.DueResult;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.PlaceOrder;

/** Money is compared with the orders in the middle of another transaction: nobody deadlocks. */
@InContainer
class MoneyCheckIT {

  private static final String TENANT = "acme";

  @Inject private OrderService orders;
  @Inject private MoneyByDay money;
  @Inject private PaymentReversalService moneyBack;
  @Inject private PaymentResolutionService resolutions;
  @Inject private Inventory inventory;
  @Inject private StockLevels levels;
  @Inject private Bench bench;

  private final List<Future<?>> callers = new ArrayList<>();
  private Crowd crowd;
  private String sku;
  private String orderId;

  @Deployment
  static WebArchive archive() {
    return TestedArchive.create();
  }

  @BeforeEach
  void place() throws Exception {
    crowd = new Crowd();
    sku = bench.product(10);
    PlaceOrder order = new PlaceOrder("EUR", List.of(new PlaceOrder.Line(sku, 3)));
    orderId = ((PlaceResult.Placed) orders.place(TENANT, order)).order().id();
  }

  @AfterEach
  void sendHome() {
    crowd.close();
  }

  @Test
  void withinACancellationWhileItsProductIsRead() throws Exception {
    bench.commit(
        () -> {
          inventory.lock(List.of(sku));
          orders.lockDue(TenantScope.of(TENANT), orderId);
          queueUp(() -> money.check(BusinessTime.today()));
          queueUp(() -> bench.commit(() -> levels.of(List.of(sku))));
          return orders.cancel(TenantScope.of(TENANT), orderId, Arrival.byApi());
        });

    assertThat(callers).allSatisfy(Crowd::result);
    assertThat(bench.available(sku)).isEqualTo(10);
  }

  @Test
  void afterAnUnreadablePaymentOfAnOrder() throws Exception {
    checkAfter(() -> orders.keepUnreadable("bank", orderId, callback()));
  }

  @Test
  void afterAnUnreadablePaymentOfNoOrder() throws Exception {
    checkAfter(() -> orders.keepUnreadable("bank", null, callback()));
  }

  @Test
  void afterAPaymentOfWhatIsNoOrder() throws Exception {
    checkAfter(() -> orders.markPaid(TenantScope.ALL, payment("invoice 7"), callback()));
  }

  @Test
  void afterARefundOfNoOrder() throws Exception {
    PaymentReversalFact refund =
        new PaymentReversalFact(PaymentReversalFact.Change.REFUNDED, payment(null), sku, null);
    checkAfter(() -> moneyBack.take(refund, callback()));
  }

  @Test
  void afterADecisionAboutAPaymentOfNoOrder() throws Exception {
    String provider = orderId.replace("-", "");
    orders.keepUnreadable(provider, null, callback());
    String paymentId = bench.id("payment", "provider", provider);
    checkAfter(() -> resolutions.dismiss(paymentId, new Decision("ops", "no money")));
  }

  /** A check that holds the orders while it waits for the written money would stop its writer. */
  private void checkAfter(Runnable writing) throws Exception {
    DueResult due =
        bench.commit(
            () -> {
              writing.run();
              queueUp(() -> money.check(BusinessTime.today()));
              return orders.lockDue(TenantScope.of(TENANT), orderId);
            });

    assertThat(due).isInstanceOf(DueResult.Due.class);
    assertThat(callers).allSatisfy(Crowd::result);
  }

  private PaymentFact payment(String claimedOrderId) {
    return new PaymentFact("bank", sku, claimedOrderId, 300, "EUR");
  }

  private Arrival callback() {
    return new Arrival(Door.CALLBACK, sku, "{}");
  }

  /** Lets one more caller go as far as it can. */
  private void queueUp(Callable<?> call) throws Exception {
    callers.add(crowd.start(call));
    crowd.awaitEndedOrWaiting(callers, bench);
  }
}
