package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.platform.OnEachDatabase;
import org.justonce.platform.OnEachDatabase.AfterDatabase;
import org.justonce.platform.OnEachDatabase.BeforeDatabase;
import org.justonce.platform.Rivals;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.stripe.StripeApi.Fault;
import org.justonce.stripe.StripeApi.Response;

/** Tests that page lookups and refunds at a generic provider are retried independently. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
class WorkItemsTest {

  private static final String NAME = "pay";

  private TestedShop shop;
  private GenericAccount provider;
  private String order;
  private String page;

  @BeforeDatabase
  void wire(DataSource empty) {
    shop = new TestedShop(empty);
  }

  @BeforeEach
  void checkOut() {
    shop.reset(List.of(NAME));
    provider = shop.generic.get(NAME);
    order = shop.place();
    page = shop.open(order, NAME).orElseThrow();
  }

  @AfterDatabase
  void close() {
    shop.close();
  }

  private String status() {
    return shop.books.order(order).getString("status");
  }

  private long lookupsOf(String id) {
    return provider.calls.stream().filter(("GET /payments/" + id)::equals).count();
  }

  @Test
  void aLookupThatAlwaysFailsDelaysNoOtherAndIsShownAsStuck() {
    provider.lookupOverrides.put(page, new Response(404, "", false));
    String stuck = order;
    order = shop.place();
    provider.pay(shop.open(order, NAME).orElseThrow());
    shop.pass(1, Duration.ofMinutes(3));
    assertThat(status()).isEqualTo("PAID");
    assertThat(shop.items.backlog(NAME).stuck()).isZero();

    shop.passMinutes(6);
    assertThat(shop.items.backlog(NAME).stuck()).isOne();
    assertThat(shop.items.stuck(NAME, 10))
        .singleElement()
        .returns(stuck, WorkItem::subject)
        .matches(item -> item.failure().contains("404"));
    assertThat(shop.accounts.of(NAME).failure()).isNull();
  }

  @Test
  void theBackoffOfAnItemGrowsUntilAnOperatorEndsIt() {
    provider.lookupOverrides.put(page, new Response(404, "", false));
    shop.clock.advance(Duration.ofMinutes(3));
    shop.pass(16, Duration.ofSeconds(5));
    long attempts = lookupsOf(page);
    assertThat(attempts).isBetween(4L, 7L);
    shop.operator.checkNow(NAME);
    shop.work();
    assertThat(lookupsOf(page)).isEqualTo(attempts + 1);
  }

  @Test
  void thePageOfAnEndedOrderIsGivenUpAfterThreeDaysOfFailure() {
    provider.lookupOverrides.put(page, new Response(404, "", false));
    shop.pass(3, Duration.ofDays(1));
    assertThat(shop.items.backlog(NAME).stuck()).isOne();
    shop.pass(1, Duration.ofDays(2));
    assertThat(shop.items.backlog(NAME).stuck()).isZero();
  }

  @Test
  void aPageIsStillWatchedAfterDaysOfForbiddenLookups() {
    provider.pay(page);
    provider.behave(() -> Fault.FORBIDDEN);
    shop.pass(3, Duration.ofDays(2));
    assertThat(shop.items.stuck(NAME, 10).get(0).failure()).contains("may not read payment pages");
    provider.behave(() -> Fault.NONE);
    shop.passMinutes(2);
    assertThat(shop.books.strings("SELECT amount_minor FROM payment")).containsExactly("1300");
  }

  @Test
  void aProviderThatIsDownCountsAsFailingUntilALookupWorks() {
    provider.behave(() -> Fault.FAILED_BEFORE);
    shop.passMinutes(7);
    assertThat(shop.accounts.of(NAME).failingFor()).isGreaterThan(Duration.ofMinutes(3));
    provider.behave(() -> Fault.NONE);
    shop.passMinutes(2);
    assertThat(shop.accounts.of(NAME).failure()).isNull();
  }

  @Test
  void aProviderWithoutLookupsWorksAgainAfterARateLimit() {
    shop.reset(List.of("plain"));
    GenericAccount plain = shop.generic.get("plain");
    order = shop.place();
    plain.pay(shop.open(order, "plain").orElseThrow());
    shop.deliverAll();
    shop.refund(order, 400, null, null);
    plain.behave(() -> plain.calls.size() == 2 ? Fault.RATE_LIMITED : Fault.NONE);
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
    assertThat(status()).isEqualTo("PAID");
    assertThat(provider.calls).containsExactly("POST /payments");
  }

  @Test
  void otherMoneyOfTheSameAmountLeavesThePageWatched() {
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
    shop.reconciliation.enqueueDue(NAME);
    shop.clock.advance(Duration.ofMinutes(10));
    assertThat(shop.items.backlog(NAME).oldestWait()).isGreaterThan(Duration.ofMinutes(9));
    shop.work();
    assertThat(shop.items.backlog(NAME))
        .isEqualTo(new WorkItemStore.Backlog(0, Duration.ZERO, 0, null));
  }

  @Test
  void nodesThatWorkAtOnceClaimEachItemOnce() {
    Stream.generate(shop::place).limit(6).forEach(one -> shop.open(one, NAME));
    shop.clock.advance(Duration.ofMinutes(3));
    try (Rivals nodes = new Rivals()) {
      nodes.race(4, () -> shop.reconciliation.enqueueDue(NAME));
      assertThat(nodes.race(8, () -> shop.items.claim(NAME, true).map(WorkItem::subject)))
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
  void aRefundIsDecidedAfterTheLookupEvenIfThatIsForbiddenOnce() {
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
