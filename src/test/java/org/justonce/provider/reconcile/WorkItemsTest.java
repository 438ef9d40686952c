package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.platform.Rivals;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.stripe.StripeApi.Fault;
import org.justonce.stripe.StripeApi.Response;

/** Tests that page lookups and refunds at a generic provider are retried independently. */
class WorkItemsTest extends ShopFixture {

  private static final String PROVIDER = "pay";

  private GenericAccount provider;
  private String order;
  private String page;

  @BeforeEach
  void checkOut() {
    shop.reset(List.of(PROVIDER));
    provider = shop.generic.get(PROVIDER);
    order = shop.place();
    page = shop.open(order, PROVIDER).orElseThrow();
  }

  private String orderStatus() {
    return shop.books.order(order).getString("status");
  }

  private long lookupCount(String id) {
    return provider.calls.stream().filter(("GET /payments/" + id)::equals).count();
  }

  @Test
  void aLookupThatAlwaysFailsDelaysNoOtherAndIsShownAsStuck() {
    provider.lookupOverrides.put(page, new Response(404, "", false));
    String stuckOrder = order;
    order = shop.place();
    provider.pay(shop.open(order, PROVIDER).orElseThrow());
    shop.pass(1, Duration.ofMinutes(3));
    assertThat(orderStatus()).isEqualTo("PAID");
    assertThat(shop.items.backlog(PROVIDER).stuck()).isZero();

    shop.passMinutes(6);
    assertThat(shop.items.backlog(PROVIDER).stuck()).isOne();
    assertThat(shop.items.stuck(PROVIDER, 10))
        .singleElement()
        .returns(stuckOrder, WorkItem::subject)
        .matches(item -> item.failure().contains("404"));
    assertThat(shop.accounts.of(PROVIDER).failure()).isNull();
  }

  @Test
  void theBackoffOfAnItemGrowsUntilAnOperatorEndsIt() {
    provider.lookupOverrides.put(page, new Response(404, "", false));
    shop.clock.advance(Duration.ofMinutes(3));
    shop.pass(16, Duration.ofSeconds(5));
    long attempts = lookupCount(page);
    assertThat(attempts).isBetween(4L, 7L);
    shop.operator.checkNow(PROVIDER);
    shop.work();
    assertThat(lookupCount(page)).isEqualTo(attempts + 1);
  }

  @Test
  void thePageOfAnEndedOrderIsGivenUpAfterThreeDaysOfFailure() {
    provider.lookupOverrides.put(page, new Response(404, "", false));
    shop.pass(3, Duration.ofDays(1));
    assertThat(shop.items.backlog(PROVIDER).stuck()).isOne();
    shop.pass(1, Duration.ofDays(2));
    assertThat(shop.items.backlog(PROVIDER).stuck()).isZero();
  }

  @Test
  void aPageIsStillPolledAfterDaysOfForbiddenLookups() {
    provider.pay(page);
    provider.behave(() -> Fault.FORBIDDEN);
    shop.pass(3, Duration.ofDays(2));
    assertThat(shop.items.stuck(PROVIDER, 10).get(0).failure())
        .contains("may not read payment pages");
    provider.behave(() -> Fault.NONE);
    shop.passMinutes(2);
    assertThat(shop.books.strings("SELECT amount_minor FROM payment")).containsExactly("1300");
  }

  @Test
  void aProviderThatIsDownCountsAsFailingUntilALookupWorks() {
    provider.behave(() -> Fault.FAILED_BEFORE);
    shop.passMinutes(7);
    assertThat(shop.accounts.of(PROVIDER).failingFor()).isGreaterThan(Duration.ofMinutes(3));
    provider.behave(() -> Fault.NONE);
    shop.passMinutes(2);
    assertThat(shop.accounts.of(PROVIDER).failure()).isNull();
  }

  @Test
  void aProviderWithoutLookupsWorksAgainAfterARateLimit() {
    shop.reset(List.of("plain"));
    GenericAccount account = shop.generic.get("plain");
    order = shop.place();
    account.pay(shop.open(order, "plain").orElseThrow());
    shop.deliverAll();
    shop.refund(order, 400, null, null);
    account.behave(() -> account.calls.size() == 2 ? Fault.RATE_LIMITED : Fault.NONE);
    shop.work();
    assertThat(shop.accounts.of("plain").failure()).contains("429");
    shop.passMinutes(1);
    assertThat(shop.accounts.of("plain").failure()).isNull();
  }

  @Test
  void aPageWhoseWebhookHasComeCostsNoLookup() {
    provider.pay(page);
    shop.deliverAll();
    shop.pass(2, Duration.ofMinutes(20));
    assertThat(orderStatus()).isEqualTo("PAID");
    assertThat(provider.calls).containsExactly("POST /payments");
  }

  @Test
  void aPageIsStillPolledAfterAnotherPaymentOfTheSameAmount() {
    provider.report(new GenericAccount.Payment("transfer", order, TestedShop.TOTAL));
    shop.deliverAll();
    provider.pay(page);
    shop.work();
    assertThat(shop.books.strings("SELECT status FROM payment"))
        .containsExactlyInAnyOrder("APPLIED", "UNAPPLIED");
  }

  @Test
  void theBacklogHasTheAgeOfItsOldestItem() {
    shop.clock.advance(Duration.ofMinutes(3));
    shop.reconciliation.enqueueDue(PROVIDER);
    shop.clock.advance(Duration.ofMinutes(10));
    assertThat(shop.items.backlog(PROVIDER).oldestWait()).isGreaterThan(Duration.ofMinutes(9));
    shop.work();
    assertThat(shop.items.backlog(PROVIDER))
        .isEqualTo(new WorkItemStore.Backlog(0, Duration.ZERO, 0, null));
  }

  @Test
  void nodesThatWorkAtOnceClaimEachItemOnce() {
    Stream.generate(shop::place).limit(6).forEach(id -> shop.open(id, PROVIDER));
    shop.clock.advance(Duration.ofMinutes(3));
    try (Rivals nodes = new Rivals()) {
      nodes.race(4, () -> shop.reconciliation.enqueueDue(PROVIDER));
      assertThat(nodes.race(8, () -> shop.items.claim(PROVIDER, true).map(WorkItem::subject)))
          .doesNotContain(Optional.empty())
          .doesNotHaveDuplicates();
    }
  }

  private String payAndRefundWithoutARefundWebhook() {
    String ref = provider.pay(page);
    shop.deliverAll();
    provider.refundByStaff(ref, 400);
    return ref;
  }

  @Test
  void aRefundWaitsForTheLookupOfEarlierRefundsEvenAfterA403() {
    payAndRefundWithoutARefundWebhook();
    shop.refund(order, TestedShop.TOTAL, null, null);
    provider.behave(() -> provider.calls.size() == 2 ? Fault.FORBIDDEN : Fault.NONE);
    shop.passMinutes(2);
    assertThat(provider.refunds).hasSize(1);
    assertThat(shop.refunds(order).get(0).getString("failure")).isEqualTo("refund-too-high");
    assertThat(shop.books.events(order)).endsWith("order.refunded", "order.refund-failed");
  }

  @Test
  void aSentRefundIsLeftToAnOperatorWhenTheRefundableAmountDrops() {
    String ref = provider.pay(page);
    shop.deliverAll();
    shop.refund(order, TestedShop.TOTAL, null, null);
    provider.behave(
        () -> provider.calls.contains("POST /refunds") ? Fault.FAILED_BEFORE : Fault.NONE);
    shop.work();
    provider.behave(() -> Fault.NONE);
    provider.refundByStaff(ref, 400);
    shop.passMinutes(1);
    assertThat(provider.refunds).hasSize(1);
    assertThat(shop.refunds(order).get(0).getBoolean("needsOperator")).isTrue();
  }
}
