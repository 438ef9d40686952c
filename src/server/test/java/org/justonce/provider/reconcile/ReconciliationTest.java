package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.business.TenantScope;
import org.justonce.fixture.LoggedLines;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentFact;
import org.justonce.platform.ProblemException;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.PaymentProviders;
import org.justonce.refund.RefundResult;
import org.justonce.stripe.StripeApi.Fault;

/** Tests payments and hosted checkout pages at Stripe when webhooks or calls fail. */
class ReconciliationTest extends StripeShopFixture {

  @Test
  void withoutAnyWebhookEveryPaidOrderIsPaidWithinFiveMinutes() {
    stripe.pay(sessionId);
    IntStream.range(0, 9)
        .forEach(i -> stripe.pay(shop.openPaymentPage(shop.placeOrder()).orElseThrow()));
    shop.advanceMinutes(4);

    assertThat(shop.services.queryStrings("SELECT status FROM customer_order"))
        .hasSize(10)
        .containsOnly("PAID");
    assertThat(shop.providerEventReasons()).hasSize(10).containsOnly("webhook-missed");
  }

  @Test
  void aPaymentReportedByWebhookRaisesNoAlertAndEndsItsAttempt() {
    pay();
    shop.refund(order, 400, null, null);
    shop.runJobs();
    shop.deliverWebhooks();
    shop.advanceMinutes(4);

    assertThat(shop.providerEventReasons()).isEmpty();
    assertThat(shop.services.queryStrings("SELECT end_reason FROM payment_attempt"))
        .containsExactly("paid");
    assertThat(shop.services.eventTypes(order))
        .containsExactly("order.placed", "order.paid", "order.refunded");
  }

  @Test
  void theCompletedSessionAlonePaysTheOrder() {
    String intent = stripe.pay(sessionId);
    shop.deliver(stripe.all("event", "type", "checkout.session.completed").get(0));

    assertThat(order().getJsonObject("payment").getString("providerRef")).isEqualTo(intent);
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT70S", "P40D"})
  void aPageIsLookedUpBeforeItsOrderExpiresHoweverLongNoNodeRan(Duration downtime) {
    shop.advanceTime(1, Duration.ofMinutes(29));
    stripe.pay(sessionId);
    shop.advanceTime(1, downtime);

    assertThat(orderStatus()).isEqualTo("PAID");
  }

  @ParameterizedTest
  @ValueSource(strings = {"cancelled", "expired", "1300", "500"})
  void closingAPageIsRetriedAfterItsOrderEndsOrTheAmountDueChanges(String change) {
    shop.advanceMinutes(1);
    assertThat(stripe.isOpen(sessionId)).isTrue();
    switch (change) {
      case "cancelled" -> shop.cancel(order);
      case "expired" -> shop.clock.advance(Duration.ofMinutes(29));
      default -> payByGiftCard(Long.parseLong(change));
    }
    shop.stripeApi.injectFaults(
        call -> call.endsWith("/expire") ? Fault.ERROR_BEFORE_EFFECT : Fault.NONE);
    shop.runJobs();
    shop.stripeApi.injectFaults(call -> Fault.NONE);
    shop.advanceTime(2, Duration.ofSeconds(5));

    assertThat(stripe.isOpen(sessionId)).isFalse();
    assertThat(orderStatus().equals("EXPIRED")).isEqualTo(change.equals("expired"));
  }

  private void payByGiftCard(long amountMinor) {
    shop.services.orders.markPaid(
        TenantScope.ALL,
        new PaymentFact("gift", "card-1", order, amountMinor, "EUR"),
        Arrival.byApi());
  }

  @Test
  void aPaymentMadeWhileTheCheckoutPageIsBeingClosedPaysTheOrder() {
    shop.stripeApi.injectFaults(
        call -> {
          if (call.endsWith("/expire")) {
            stripe.pay(sessionId);
          }
          return Fault.NONE;
        });
    shop.advanceTime(1, Duration.ofMinutes(31));

    assertThat(orderStatus()).isEqualTo("PAID");
  }

  @Test
  void aProviderThatIsDownDelaysOnlyItsOwnOrdersAndNotForEver() {
    String orderWithoutPage = shop.placeOrder();
    shop.stripeApi.injectFaults(call -> Fault.ERROR_BEFORE_EFFECT);
    shop.advanceTime(3, Duration.ofMinutes(11));
    shop.advanceTime(1, Duration.ofMinutes(14));

    assertThat(shop.services.orderJson(orderWithoutPage).getString("status")).isEqualTo("EXPIRED");
    assertThat(orderStatus()).isEqualTo("INVENTORY_RESERVED");
    assertThat(shop.accounts.findOrCreate("stripe").failure()).contains("500");
    shop.advanceMinutes(2);
    assertThat(orderStatus()).isEqualTo("EXPIRED");
  }

  @ParameterizedTest
  @CsvSource({"true, PAID", "false, EXPIRED"})
  void aPendingDirectDebitDelaysExpiryAndBlocksNewPages(boolean succeeds, String finalStatus) {
    String intent = stripe.startDebit(sessionId);
    shop.advanceTime(3, Duration.ofDays(2));

    assertThat(order().getBoolean("paymentProcessing")).isTrue();
    assertThat(shop.openPaymentPage(order)).isEmpty();
    stripe.completeDebit(intent, succeeds);
    shop.advanceTime(2, Duration.ofMinutes(17));
    assertThat(orderStatus()).isEqualTo(finalStatus);
  }

  @Test
  void aPendingDirectDebitDelaysExpiryByAtMostFourteenDays() {
    stripe.startDebit(sessionId);
    shop.advanceTime(2, Duration.ofHours(167));
    assertThat(orderStatus()).isEqualTo("INVENTORY_RESERVED");

    shop.advanceTime(1, Duration.ofHours(3));
    assertThat(orderStatus()).isEqualTo("EXPIRED");
  }

  @Test
  void anIdleShopStaysWithinStripesReadQuotaAndStillFindsARefund() {
    String intent = pay();
    stripe.refund(intent, 400, "succeeded", Map.of());
    shop.advanceTime(24, Duration.ofSeconds(150));
    assertThat(shop.stripeApi.calls().stream().filter(call -> call.startsWith("GET")))
        .as("GET calls in an hour; Stripe's quota of 10,000 a month allows 13")
        .hasSizeBetween(2, 5);
    assertThat(order().getInt("refundedMinor")).isEqualTo(400);
  }

  @Test
  void rateLimitedCallsAreRetriedWithGrowingBackoff() {
    shop.clock.advance(Duration.ofMinutes(31));
    int callsBefore = shop.stripeApi.calls().size();
    shop.stripeApi.injectFaults(call -> Fault.RATE_LIMITED);
    shop.advanceTime(16, Duration.ofSeconds(5));

    assertThat(shop.stripeApi.calls().size() - callsBefore).isBetween(3, 6);
  }

  @Test
  void oneNodeClaimsAWorkItemAtATimeAndAnExpiredClaimChangesNothing() {
    stripe.pay(sessionId);
    shop.clock.advance(Duration.ofMinutes(3));
    shop.reconciliation.enqueueDue("stripe");
    WorkItem staleClaim = shop.workItems.claim("stripe", true).orElseThrow();
    shop.advanceTime(1, Duration.ofSeconds(30));
    assertThat(orderStatus()).isEqualTo("INVENTORY_RESERVED");

    shop.clock.advance(Duration.ofSeconds(40));
    WorkItem newClaim = shop.workItems.claim("stripe", true).orElseThrow();
    shop.workItems.complete(staleClaim);
    shop.workItems.fail(staleClaim, "late");
    assertThat(shop.services.queryStrings("SELECT owner FROM work_item"))
        .containsExactly(newClaim.claimToken());
    shop.reconciliation.attempt(newClaim);
    assertThat(orderStatus()).isEqualTo("PAID");
  }

  @Test
  void paymentsRefundsAndExpiryWorkWithAnApiKeyThatMayNotRead() {
    shop.stripeApi.injectFaults(call -> call.startsWith("GET") ? Fault.FORBIDDEN : Fault.NONE);
    String unpaidOrder = shop.placeOrder();
    shop.openPaymentPage(unpaidOrder);
    pay();
    shop.refund(order, 400, null, null);
    shop.advanceTime(3, Duration.ofMinutes(16));

    assertThat(order().getInt("refundedMinor")).isEqualTo(400);
    assertThat(shop.services.orderJson(unpaidOrder).getString("status")).isEqualTo("EXPIRED");
    assertThat(shop.accounts.findOrCreate("stripe").missingPermissions()).contains("read events");
    assertThat(shop.accounts.findOrCreate("stripe").failure()).isNull();
  }

  @Test
  void aPaymentRequestWorksMinutesAfterARateLimit() {
    String otherOrder = shop.placeOrder();
    shop.stripeApi.failNext(Fault.RATE_LIMITED);
    assertThatThrownBy(() -> shop.openPaymentPage(otherOrder)).isInstanceOf(ProblemException.class);
    shop.clock.advance(Duration.ofMinutes(6));

    assertThat(stripe.isOpen(shop.openPaymentPage(otherOrder).orElseThrow())).isTrue();
  }

  @Test
  void aRejectionByStripeIsNotRetryableAndIncludesTheReason() {
    payByGiftCard(TestedShop.ORDER_TOTAL - 1);

    assertThatThrownBy(() -> shop.openPaymentPage(order))
        .isInstanceOfSatisfying(
            ProblemException.class,
            e -> {
              assertThat(e.problem().type().retryable()).isFalse();
              assertThat(e.problem().detail()).contains("amount too small");
            });
  }

  @Test
  void anEventOfAnotherModeOrAccountIsKeptWithoutEffect() {
    stripe.pay(sessionId);
    List<JsonObject> events = stripe.takeWebhooks();
    shop.deliver(Json.createObjectBuilder(events.get(0)).add("livemode", true).build());
    shop.deliver(Json.createObjectBuilder(events.get(1)).add("account", "acct_other").build());

    assertThat(orderStatus()).isEqualTo("INVENTORY_RESERVED");
    assertThat(shop.providerEventReasons()).containsExactly("other-account", "other-account");
  }

  @Test
  void aPaymentForAnOrderLostInARestoreIsNotMistakenForAnotherApplications() {
    shop.backUpDatabase();
    stripe.pay(shop.openPaymentPage(shop.placeOrder()).orElseThrow());
    shop.restoreDatabase();
    stripe.refund(stripe.payAnotherApplication(700, Map.of()), 100, "succeeded", Map.of());
    stripe.payAnotherApplication(
        800, Map.of("orderId", UUID.randomUUID().toString(), "justonceInstallation", "another"));
    shop.deliverWebhooks();

    assertThat(shop.services.queryStrings("SELECT reason FROM payment ORDER BY amount_minor"))
        .containsExactly("other-application", "other-application", "order-not-found");
    assertThat(shop.providerEventReasons()).isEmpty();
    String foreignPayment =
        shop.services.queryStrings("SELECT id FROM payment WHERE amount_minor = 800").get(0);
    assertThat(
            shop.services.ungated.refundUnapplied(
                foreignPayment, new Decision("operator", "unknown")))
        .isInstanceOf(RefundResult.Refused.class);
  }

  @Test
  void anApiKeyThatMayNotReadCausesOneWarning() {
    shop.stripeApi.injectFaults(call -> Fault.FORBIDDEN);
    try (LoggedLines log = new LoggedLines(PaymentProvider.class)) {
      shop.advanceTime(4, Duration.ofMinutes(10));
      assertThat(log.messages()).singleElement().asString().contains("stripe may not read events");
    }
  }

  @Test
  void testModeIsLoggedAtStartup() {
    try (LoggedLines log = new LoggedLines(PaymentProviders.class)) {
      shop.reset();
      assertThat(log.messages()).anyMatch(line -> line.contains("stripe is in test mode"));
    }
  }

  @Test
  void anOperatorsLookupBooksPaymentAndRefundsWithoutAPoll() {
    stripe.refund(stripe.pay(sessionId), 400, "succeeded", Map.of());

    assertThat(shop.onDemandLookups.reconcileOrder(order)).isEmpty();

    assertThat(orderStatus()).isEqualTo("PAID");
    assertThat(order().getInt("refundedMinor")).isEqualTo(400);
  }
}
