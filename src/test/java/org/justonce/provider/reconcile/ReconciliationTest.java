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
import org.justonce.application.TenantScope;
import org.justonce.order.RefundResult;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.PaymentFact;
import org.justonce.platform.LoggedLines;
import org.justonce.platform.ProblemException;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.PaymentProviders;
import org.justonce.stripe.StripeApi.Fault;

/** Tests payments and payment pages at Stripe when webhooks or calls fail. */
class ReconciliationTest extends StripeShopContract {

  @Test
  void withoutAnyWebhookEveryPaidOrderIsPaidWithinFiveMinutes() {
    stripe.pay(session);
    IntStream.range(0, 9).forEach(i -> stripe.pay(shop.open(shop.place()).orElseThrow()));
    shop.passMinutes(4);

    assertThat(shop.books.strings("SELECT status FROM customer_order"))
        .hasSize(10)
        .containsOnly("PAID");
    assertThat(shop.kept()).hasSize(10).containsOnly("webhook-missed");
  }

  @Test
  void aPaymentReportedByWebhookRaisesNoAlertAndEndsItsAttempt() {
    pay();
    shop.refund(order, 400, null, null);
    shop.work();
    shop.deliverAll();
    shop.passMinutes(4);

    assertThat(shop.kept()).isEmpty();
    assertThat(shop.books.strings("SELECT end_reason FROM payment_attempt"))
        .containsExactly("paid");
    assertThat(shop.books.events(order))
        .containsExactly("order.placed", "order.paid", "order.refunded");
  }

  @Test
  void theCompletedSessionAlonePaysTheOrder() {
    String intent = stripe.pay(session);
    shop.deliver(stripe.all("event", "type", "checkout.session.completed").get(0));

    assertThat(order().getJsonObject("payment").getString("providerRef")).isEqualTo(intent);
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT70S", "P40D"})
  void aPageIsLookedUpBeforeItsOrderExpiresHoweverLongNoNodeRan(Duration downtime) {
    shop.pass(1, Duration.ofMinutes(29));
    stripe.pay(session);
    shop.pass(1, downtime);

    assertThat(status()).isEqualTo("PAID");
  }

  @ParameterizedTest
  @ValueSource(strings = {"cancelled", "expired", "1300", "500"})
  void closingAPageIsRetriedAfterItsOrderEndsOrTheAmountDueChanges(String change) {
    shop.passMinutes(1);
    assertThat(stripe.isOpen(session)).isTrue();
    switch (change) {
      case "cancelled" -> shop.cancel(order);
      case "expired" -> shop.clock.advance(Duration.ofMinutes(29));
      default -> payByGiftCard(Long.parseLong(change));
    }
    shop.api.behave(call -> call.endsWith("/expire") ? Fault.FAILED_BEFORE : Fault.NONE);
    shop.work();
    shop.api.behave(call -> Fault.NONE);
    shop.pass(2, Duration.ofSeconds(5));

    assertThat(stripe.isOpen(session)).isFalse();
    assertThat(status().equals("EXPIRED")).isEqualTo(change.equals("expired"));
  }

  private void payByGiftCard(long amountMinor) {
    shop.books.orders.markPaid(
        TenantScope.ALL,
        new PaymentFact("gift", "card-1", order, amountMinor, "EUR"),
        Arrival.byApi());
  }

  @Test
  void aCustomerWhoPaysWhileThePageIsBeingEndedGetsTheOrder() {
    shop.api.behave(
        call -> {
          if (call.endsWith("/expire")) {
            stripe.pay(session);
          }
          return Fault.NONE;
        });
    shop.pass(1, Duration.ofMinutes(31));

    assertThat(status()).isEqualTo("PAID");
  }

  @Test
  void aProviderThatIsDownDelaysOnlyItsOwnOrdersAndNotForEver() {
    String orderWithoutPage = shop.place();
    shop.api.behave(call -> Fault.FAILED_BEFORE);
    shop.pass(3, Duration.ofMinutes(11));
    shop.pass(1, Duration.ofMinutes(14));

    assertThat(shop.books.order(orderWithoutPage).getString("status")).isEqualTo("EXPIRED");
    assertThat(status()).isEqualTo("INVENTORY_RESERVED");
    assertThat(shop.accounts.of("stripe").failure()).contains("500");
    shop.passMinutes(2);
    assertThat(status()).isEqualTo("EXPIRED");
  }

  @ParameterizedTest
  @CsvSource({"true, PAID", "false, EXPIRED"})
  void anOrderWaitsForADebitAndHandsOutNoLinkMeanwhile(boolean succeeds, String finalStatus) {
    String intent = stripe.debit(session);
    shop.pass(3, Duration.ofDays(2));

    assertThat(order().getBoolean("paymentProcessing")).isTrue();
    assertThat(shop.open(order)).isEmpty();
    stripe.endDebit(intent, succeeds);
    shop.pass(2, Duration.ofMinutes(17));
    assertThat(status()).isEqualTo(finalStatus);
  }

  @Test
  void aDebitIsWaitedForUpToTheLongestReservation() {
    stripe.debit(session);
    shop.pass(2, Duration.ofHours(167));
    assertThat(status()).isEqualTo("INVENTORY_RESERVED");

    shop.pass(1, Duration.ofHours(3));
    assertThat(status()).isEqualTo("EXPIRED");
  }

  @Test
  void anIdleShopStaysWithinStripesReadQuotaAndStillFindsARefund() {
    String intent = pay();
    stripe.refund(intent, 400, "succeeded", Map.of());
    shop.pass(24, Duration.ofSeconds(150));
    assertThat(shop.api.calls().stream().filter(call -> call.startsWith("GET")))
        .as("reads in an hour; 13 would use up 10,000 a month")
        .hasSizeBetween(2, 5);
    assertThat(order().getInt("refundedMinor")).isEqualTo(400);
  }

  @Test
  void aRateLimitIsMetWithGrowingBackoff() {
    shop.clock.advance(Duration.ofMinutes(31));
    int callsBefore = shop.api.calls().size();
    shop.api.behave(call -> Fault.RATE_LIMITED);
    shop.pass(16, Duration.ofSeconds(5));

    assertThat(shop.api.calls().size() - callsBefore).isBetween(3, 6);
  }

  @Test
  void oneNodeClaimsAWorkItemAtATimeAndAnExpiredClaimChangesNothing() {
    stripe.pay(session);
    shop.clock.advance(Duration.ofMinutes(3));
    shop.reconciliation.enqueueDue("stripe");
    WorkItem staleClaim = shop.items.claim("stripe", true).orElseThrow();
    shop.pass(1, Duration.ofSeconds(30));
    assertThat(status()).isEqualTo("INVENTORY_RESERVED");

    shop.clock.advance(Duration.ofSeconds(40));
    WorkItem newClaim = shop.items.claim("stripe", true).orElseThrow();
    shop.items.complete(staleClaim);
    shop.items.fail(staleClaim, "late");
    assertThat(shop.books.strings("SELECT owner FROM work_item")).containsExactly(newClaim.owner());
    shop.reconciliation.attempt(newClaim);
    assertThat(status()).isEqualTo("PAID");
  }

  @Test
  void paymentsRefundsAndExpiryWorkWithAnApiKeyThatMayNotRead() {
    shop.api.behave(call -> call.startsWith("GET") ? Fault.FORBIDDEN : Fault.NONE);
    String unpaidOrder = shop.place();
    shop.open(unpaidOrder);
    pay();
    shop.refund(order, 400, null, null);
    shop.pass(3, Duration.ofMinutes(16));

    assertThat(order().getInt("refundedMinor")).isEqualTo(400);
    assertThat(shop.books.order(unpaidOrder).getString("status")).isEqualTo("EXPIRED");
    assertThat(shop.accounts.of("stripe").denied()).contains("read events");
    assertThat(shop.accounts.of("stripe").failure()).isNull();
  }

  @Test
  void aPaymentRequestWorksMinutesAfterARateLimit() {
    String otherOrder = shop.place();
    shop.api.failNext(Fault.RATE_LIMITED);
    assertThatThrownBy(() -> shop.open(otherOrder)).isInstanceOf(ProblemException.class);
    shop.clock.advance(Duration.ofMinutes(6));

    assertThat(stripe.isOpen(shop.open(otherOrder).orElseThrow())).isTrue();
  }

  @Test
  void aRejectionByStripeIsNotRetryableAndIncludesTheReason() {
    payByGiftCard(TestedShop.TOTAL - 1);

    assertThatThrownBy(() -> shop.open(order))
        .isInstanceOfSatisfying(
            ProblemException.class,
            e -> {
              assertThat(e.problem().type().retryable()).isFalse();
              assertThat(e.problem().detail()).contains("amount too small");
            });
  }

  @Test
  void anEventOfAnotherModeOrAccountIsKeptWithoutEffect() {
    stripe.pay(session);
    List<JsonObject> events = stripe.takeWebhooks();
    shop.deliver(Json.createObjectBuilder(events.get(0)).add("livemode", true).build());
    shop.deliver(Json.createObjectBuilder(events.get(1)).add("account", "acct_other").build());

    assertThat(status()).isEqualTo("INVENTORY_RESERVED");
    assertThat(shop.kept()).containsExactly("other-account", "other-account");
  }

  @Test
  void aPaymentForAnOrderLostInARestoreIsNotMistakenForAnotherApplications() {
    shop.dump();
    stripe.pay(shop.open(shop.place()).orElseThrow());
    shop.restore();
    stripe.refund(stripe.payElsewhere(700, Map.of()), 100, "succeeded", Map.of());
    stripe.payElsewhere(
        800, Map.of("orderId", UUID.randomUUID().toString(), "justonceInstallation", "another"));
    shop.deliverAll();

    assertThat(shop.books.strings("SELECT reason FROM payment ORDER BY amount_minor"))
        .containsExactly("other-application", "other-application", "order-not-found");
    assertThat(shop.kept()).isEmpty();
    String foreignPayment =
        shop.books.strings("SELECT id FROM payment WHERE amount_minor = 800").get(0);
    assertThat(shop.books.unapplied.refund(foreignPayment, new Decision("operator", "unknown")))
        .isInstanceOf(RefundResult.Refused.class);
  }

  @Test
  void anApiKeyThatMayNotReadCausesOneWarning() {
    shop.api.behave(call -> Fault.FORBIDDEN);
    try (LoggedLines log = new LoggedLines(PaymentProvider.class)) {
      shop.pass(4, Duration.ofMinutes(10));
      assertThat(log.all()).singleElement().asString().contains("stripe may not read events");
    }
  }

  @Test
  void testModeIsLoggedAtStartup() {
    try (LoggedLines log = new LoggedLines(PaymentProviders.class)) {
      shop.reset();
      assertThat(log.all()).anyMatch(line -> line.contains("stripe is in test mode"));
    }
  }

  @Test
  void anOperatorsLookupBooksPaymentAndRefundsWithoutAPoll() {
    stripe.refund(stripe.pay(session), 400, "succeeded", Map.of());

    assertThat(shop.operator.reconcileOrder(order)).isEmpty();

    assertThat(status()).isEqualTo("PAID");
    assertThat(order().getInt("refundedMinor")).isEqualTo(400);
  }
}
