package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Rivals;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.stripe.StripeApi.Fault;
import org.justonce.stripe.StripeApi.Response;

/** Tests the retries of work items: queued refunds, and status lookups of hosted checkout pages. */
class WorkItemsTest extends ShopFixture {

  private static final String PROVIDER = "pay";

  private GenericAccount provider;
  private String order;
  private String checkoutPageId;

  @BeforeEach
  void checkOut() {
    shop.reset(List.of(PROVIDER));
    provider = shop.genericAccounts.get(PROVIDER);
    order = shop.placeOrder();
    checkoutPageId = shop.openPaymentPage(order, PROVIDER).orElseThrow();
  }

  private String orderStatus() {
    return shop.services.orderJson(order).getString("status");
  }

  private long lookupCount(String id) {
    return provider.calls.stream().filter(("GET /payments/" + id)::equals).count();
  }

  @Test
  void aLookupThatAlwaysFailsDelaysNoOtherAndIsShownAsStuck() {
    provider.lookupOverrides.put(checkoutPageId, new Response(404, "", false));
    String stuckOrder = order;
    order = shop.placeOrder();
    provider.pay(shop.openPaymentPage(order, PROVIDER).orElseThrow());
    shop.advanceTime(1, Duration.ofMinutes(3));
    assertThat(orderStatus()).isEqualTo("PAID");
    assertThat(shop.workItems.backlog(PROVIDER).stuck()).isZero();

    shop.advanceMinutes(6);
    assertThat(shop.workItems.backlog(PROVIDER).stuck()).isOne();
    assertThat(shop.workItems.stuckItems(PROVIDER, 10))
        .singleElement()
        .returns(stuckOrder, WorkItem::targetId)
        .matches(item -> item.failure().contains("404"));
    assertThat(shop.accounts.findOrCreate(PROVIDER).failure()).isNull();
  }

  @Test
  void aLookupThatEndsInAnErrorIsShownAsStuckWithItsCause() {
    provider.injectFaults(
        () -> {
          throw new NoClassDefFoundError("org/example/Missing");
        });
    shop.advanceTime(1, Duration.ofMinutes(3));
    shop.advanceMinutes(6);
    assertThat(shop.workItems.stuckItems(PROVIDER, 10))
        .singleElement()
        .matches(item -> item.failure().contains("org/example/Missing"));
  }

  @Test
  void theBackoffOfAnItemGrowsUntilAnOperatorEndsIt() {
    provider.lookupOverrides.put(checkoutPageId, new Response(404, "", false));
    shop.clock.advance(Duration.ofMinutes(3));
    shop.advanceTime(16, Duration.ofSeconds(5));
    long attempts = lookupCount(checkoutPageId);
    assertThat(attempts).isBetween(4L, 7L);
    shop.onDemandLookups.checkNow(PROVIDER);
    shop.runJobs();
    assertThat(lookupCount(checkoutPageId)).isEqualTo(attempts + 1);
  }

  @Test
  void lookupsForAnExpiredOrderStopAfterThreeDaysOfFailure() {
    provider.lookupOverrides.put(checkoutPageId, new Response(404, "", false));
    shop.advanceTime(3, Duration.ofDays(1));
    assertThat(shop.workItems.backlog(PROVIDER).stuck()).isOne();
    shop.advanceTime(1, Duration.ofDays(2));
    assertThat(shop.workItems.backlog(PROVIDER).stuck()).isZero();
  }

  @Test
  void aPageIsStillPolledAfterDaysOfForbiddenLookups() {
    provider.pay(checkoutPageId);
    provider.injectFaults(() -> Fault.FORBIDDEN);
    shop.advanceTime(3, Duration.ofDays(2));
    assertThat(shop.workItems.stuckItems(PROVIDER, 10).get(0).failure())
        .contains("may not read payment pages");
    provider.injectFaults(() -> Fault.NONE);
    shop.advanceMinutes(2);
    assertThat(shop.services.queryStrings("SELECT amount_minor FROM payment"))
        .containsExactly("1300");
  }

  @Test
  void aProviderThatIsDownCountsAsFailingUntilALookupWorks() {
    provider.injectFaults(() -> Fault.ERROR_BEFORE_EFFECT);
    shop.advanceMinutes(7);
    assertThat(shop.accounts.findOrCreate(PROVIDER).failingFor())
        .isGreaterThan(Duration.ofMinutes(3));
    provider.injectFaults(() -> Fault.NONE);
    shop.advanceMinutes(2);
    assertThat(shop.accounts.findOrCreate(PROVIDER).failure()).isNull();
  }

  @Test
  void aProviderWithoutLookupsWorksAgainAfterARateLimit() {
    shop.reset(List.of("plain"));
    GenericAccount account = shop.genericAccounts.get("plain");
    order = shop.placeOrder();
    account.pay(shop.openPaymentPage(order, "plain").orElseThrow());
    shop.deliverWebhooks();
    shop.refund(order, 400, null, null);
    account.injectFaults(() -> account.calls.size() == 2 ? Fault.RATE_LIMITED : Fault.NONE);
    shop.runJobs();
    assertThat(shop.accounts.findOrCreate("plain").failure()).contains("429");
    shop.advanceMinutes(1);
    assertThat(shop.accounts.findOrCreate("plain").failure()).isNull();
  }

  @Test
  void aCheckoutPageIsNotLookedUpAfterItsPaymentWebhook() {
    provider.pay(checkoutPageId);
    shop.deliverWebhooks();
    shop.advanceTime(2, Duration.ofMinutes(20));
    assertThat(orderStatus()).isEqualTo("PAID");
    assertThat(provider.calls).containsExactly("POST /payments");
  }

  @Test
  void aPageIsStillPolledAfterAnotherPaymentOfTheSameAmount() {
    provider.receivePayment(new GenericAccount.Payment("transfer", order, TestedShop.ORDER_TOTAL));
    shop.deliverWebhooks();
    provider.pay(checkoutPageId);
    shop.runJobs();
    assertThat(shop.services.queryStrings("SELECT status FROM payment"))
        .containsExactlyInAnyOrder("APPLIED", "UNAPPLIED");
  }

  @Test
  void theBacklogHasTheAgeOfItsOldestItem() {
    shop.clock.advance(Duration.ofMinutes(3));
    shop.reconciliation.enqueueDue(PROVIDER);
    shop.clock.advance(Duration.ofMinutes(10));
    assertThat(shop.workItems.backlog(PROVIDER).oldestWait()).isGreaterThan(Duration.ofMinutes(9));
    shop.runJobs();
    assertThat(shop.workItems.backlog(PROVIDER))
        .isEqualTo(new WorkItemStore.Backlog(0, Duration.ZERO, 0, null));
  }

  @Test
  void concurrentNodesClaimEachItemOnce() {
    Stream.generate(shop::placeOrder).limit(6).forEach(id -> shop.openPaymentPage(id, PROVIDER));
    shop.clock.advance(Duration.ofMinutes(3));
    try (Rivals nodeThreads = new Rivals()) {
      nodeThreads.race(4, () -> shop.reconciliation.enqueueDue(PROVIDER));
      assertThat(
              nodeThreads.race(
                  8, () -> shop.workItems.claim(PROVIDER, true).map(WorkItem::targetId)))
          .doesNotContain(Optional.empty())
          .doesNotHaveDuplicates();
    }
  }

  private String payAndRefundWithoutARefundWebhook() {
    String ref = provider.pay(checkoutPageId);
    shop.deliverWebhooks();
    provider.refundByStaff(ref, 400);
    return ref;
  }

  @Test
  void aRefundWaitsForTheLookupOfEarlierRefundsEvenAfterA403() {
    payAndRefundWithoutARefundWebhook();
    shop.refund(order, TestedShop.ORDER_TOTAL, null, null);
    provider.injectFaults(() -> provider.calls.size() == 2 ? Fault.FORBIDDEN : Fault.NONE);
    shop.advanceMinutes(2);
    assertThat(provider.refunds).hasSize(1);
    assertThat(shop.refunds(order).get(0).getString("failure")).isEqualTo("refund-too-high");
    assertThat(shop.services.eventTypes(order)).endsWith("order.refunded", "order.refund-failed");
  }

  @Test
  void aSentRefundIsLeftToAnOperatorWhenTheRefundableAmountDrops() {
    String ref = provider.pay(checkoutPageId);
    shop.deliverWebhooks();
    shop.refund(order, TestedShop.ORDER_TOTAL, null, null);
    provider.injectFaults(
        () -> provider.calls.contains("POST /refunds") ? Fault.ERROR_BEFORE_EFFECT : Fault.NONE);
    shop.runJobs();
    provider.injectFaults(() -> Fault.NONE);
    provider.refundByStaff(ref, 400);
    shop.advanceMinutes(1);
    assertThat(provider.refunds).hasSize(1);
    assertThat(shop.refunds(order).get(0).getBoolean("needsOperator")).isTrue();
  }
}
