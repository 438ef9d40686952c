package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.business.TenantScope;
import org.justonce.fixture.Rivals;
import org.justonce.order.PaymentResult;
import org.justonce.order.TestedOrders;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.stripe.StripeApi.Fault;

/**
 * Tests card authorization holds at Stripe and at two providers with Justonce's generic protocol:
 * "asked" supports status lookups, and "plain" does not. A page is a hosted checkout page. An order
 * totals 1300 cents; its summary is its status, its hold's status and the amount paid.
 */
class AuthorizationsTest extends HeldOrderFixture {

  @Test
  void aCaptureRequiresAHoldAndCannotExceedIt() {
    authorize("plain");
    assertThat(outcome(shop.capture(order, null))).isEqualTo("capture-conflict");
    assertThat(outcome(shop.capture(shop.placeOrder(false), null))).isEqualTo("capture-conflict");
    shop.deliverWebhooks();

    assertThat(outcome(shop.capture(order, 1301L))).isEqualTo("capture-too-high");
    assertThat(orderSummary()).isEqualTo("INVENTORY_RESERVED HELD 0");
  }

  @Test
  void ofConcurrentCapturesAndACancellationOneWins() {
    placeAuthorizedOrder("asked");
    AtomicLong amounts = new AtomicLong(100);
    try (Rivals threads = new Rivals()) {
      assertThat(
              threads.race(
                  4,
                  () -> {
                    long amount = amounts.incrementAndGet();
                    return outcome(
                        amount == 103 ? shop.cancel(order) : shop.capture(order, amount));
                  }))
          .containsOnlyOnce("done");
    }
  }

  @ParameterizedTest
  @CsvSource({"stripe,40,amount_too_small", "asked,300,failed", "plain,300,failed"})
  void aHoldCanBeCapturedAgainAfterARejectedCapture(
      String providerName, long amount, String reason) {
    placeAuthorizedOrder(providerName);
    shop.genericAccounts.values().forEach(generic -> generic.rejectedAmounts.add(300));
    shop.capture(order, amount);
    runJobs();
    assertThat(orderSummary()).isEqualTo("INVENTORY_RESERVED HELD 0");
    assertThat(authorization().getString("reason")).isEqualTo(reason);

    shop.capture(order, null);
    runJobs();

    assertThat(events()).containsExactly("authorized", "capture-failed", "paid");
    assertThat(capturedAmounts()).containsExactly(1300L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "asked"})
  void afterACancellationInTheDashboardTheCustomerCanPayAgain(String providerName) {
    placeAuthorizedOrder(providerName);
    cancelByStaff();
    shop.advanceMinutes(4);
    assertThat(orderSummary()).isEqualTo("INVENTORY_RESERVED RELEASED 0");

    authorizeCurrentOrder();
    shop.deliverWebhooks();

    assertThat(authorization().getString("providerRef")).isEqualTo(paymentRef);
    assertThat(events()).containsExactly("authorized", "authorization-ended", "authorized");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "asked"})
  void aCaptureOfAHoldThatHasJustEndedFails(String providerName) {
    placeAuthorizedOrder(providerName);
    cancelByStaff();

    shop.capture(order, null);
    runJobs();

    assertThat(events()).containsExactly("authorized", "capture-failed", "authorization-ended");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSecondHoldIsReleasedUnlessTheFirstHasEnded(boolean hasEnded) {
    shop.reset(List.of("asked", "plain"));
    order = shop.placeManualCaptureOrder();
    String firstPage = shop.openPaymentPage(order, "asked").orElseThrow();
    pageId = shop.openPaymentPage(order, "plain").orElseThrow();
    genericAccount = shop.genericAccounts.get("plain");
    shop.genericAccounts.get("asked").pay(firstPage);
    genericAccount.pay(pageId);
    shop.deliverWebhooks();
    if (hasEnded) {
      shop.genericAccounts.get("asked").cancelByStaff(firstPage);
    }

    shop.advanceTime(2, Duration.ofSeconds(5));

    assertThat(isHeldAtProvider()).isEqualTo(hasEnded);
    assertThat(orderSummary()).isEqualTo("INVENTORY_RESERVED HELD 0");
    assertThat(authorization().getString("provider")).isEqualTo(hasEnded ? "plain" : "asked");
  }

  @ParameterizedTest
  @CsvSource({"1300,PAID RELEASED 1300", "900,INVENTORY_RESERVED HELD 0"})
  void anotherPaymentReleasesTheHoldOnlyIfItPaysTheTotal(long amount, String state) {
    placeAuthorizedOrder("plain");

    genericAccount.receivePayment(new GenericAccount.Payment("transfer", order, amount));
    shop.deliverWebhooks();
    runJobs();

    assertThat(orderSummary()).isEqualTo(state);
  }

  @Test
  void aHoldCannotBeMarkedPaidButACaptureWithAnUnknownOutcomeCan() {
    placeAuthorizedOrder("plain");
    PaymentFact payment = new PaymentFact("plain", paymentRef, order, 1300, "EUR");
    assertThat(
            Stream.of(Arrival.byApi(), Arrival.byOperator("ann"))
                .map(arrival -> shop.services.orders.markPaid(TenantScope.ALL, payment, arrival)))
        .hasOnlyElementsOfType(PaymentResult.Refused.class);
    failCaptures(Fault.RESPONSE_LOST, Fault.RESPONSE_LOST);
    shop.capture(order, null);
    runJobs();

    shop.services.orders.markPaid(TenantScope.ALL, payment, Arrival.byOperator("ann"));

    assertThat(orderSummary()).isEqualTo("PAID CAPTURED 1300");
  }

  @ParameterizedTest
  @CsvSource({"plain,RESPONSE_LOST,CAPTURED", "asked,ERROR_BEFORE_EFFECT,RELEASED"})
  void anOperatorsCancellationDoesNotLoseACaptureThatWasSent(
      String providerName, Fault fault, String finalStatus) {
    placeAuthorizedOrder(providerName);
    failCaptures(fault);
    shop.capture(order, null);
    runJobs();

    shop.services.orders.cancel(TenantScope.ALL, order, Arrival.byOperator("ann"));
    shop.advanceMinutes(2);

    assertThat(orderSummary()).isEqualTo("CANCELLED " + finalStatus + " 0");
    assertThat(shop.services.queryStrings("SELECT status FROM payment WHERE status = 'UNAPPLIED'"))
        .hasSameSizeAs(capturedAmounts());
  }

  @Test
  void aCustomerMayPayAgainOnThePageOfAHoldThatHasEnded() {
    placeAuthorizedOrder("plain");
    cancelByStaff();
    shop.deliverWebhooks();
    String event =
        "{'type':'payment.authorized','data':{'orderId':'%s','providerRef':'again','paymentId':'%s','amountMinor':1300,'currency':'EUR'}}";

    shop.deliver(
        "plain",
        new GenericAccount.Event("again", TestedOrders.json(event.formatted(order, pageId))));

    assertThat(orderSummary()).isEqualTo("INVENTORY_RESERVED HELD 0");
  }

  @Test
  void aFailingReleaseIsAbandonedSomeDaysAfterTheHoldExpires() {
    placeAuthorizedOrder("asked");
    genericAccount.injectFaults(() -> Fault.ERROR_BEFORE_EFFECT);
    shop.cancel(order);

    shop.advanceTime(9, Duration.ofDays(1));
    assertThat(orderSummary()).isEqualTo("CANCELLED RELEASING 0");
    shop.advanceTime(2, Duration.ofDays(1));

    assertThat(orderSummary()).isEqualTo("CANCELLED RELEASED 0");
  }

  /** Half is captured, and refunded a day later. Both are reported only after the refund. */
  @ParameterizedTest
  @CsvSource({"true,true", "true,false", "false,true", "false,false"})
  void stripesTimestampsDistinguishARefundFromAReleaseOfTheSameAmount(
      boolean reportsReleasesAsRefunds, boolean isLookedUp) {
    placeAuthorizedOrder("stripe");
    shop.stripe.holds.reportReleasesAsRefunds(reportsReleasesAsRefunds);
    shop.clock.advance(Duration.ofHours(1));
    captureByStaff(650);
    shop.clock.advance(Duration.ofDays(1));
    String refund = shop.stripe.refund(paymentRef, 650, "succeeded", Map.of());
    List<JsonObject> events = new ArrayList<>(shop.stripe.takeWebhooks());
    Collections.reverse(events);

    if (isLookedUp) {
      shop.onDemandLookups.reconcileOrder(order);
    }
    events.forEach(shop::deliver);

    assertThat(shop.services.queryStrings("SELECT back_ref FROM money_back"))
        .containsExactly(refund);
    assertThat(shop.services.orderJson(order).getInt("refundedMinor")).isEqualTo(650);
  }

  @ParameterizedTest
  @ValueSource(strings = {"asked", "plain"})
  void aCaptureMayHaveAnotherReferenceThanItsHold(String providerName) {
    placeAuthorizedOrder(providerName);
    genericAccount.capturesGetNewReference = true;

    captureByStaff(900);
    shop.deliverWebhooks();

    assertThat(orderSummary()).isEqualTo("PAID CAPTURED 900");
  }

  /** Before API version 2025-03-31, Stripe reports the uncaptured amount as a refund. */
  @ParameterizedTest
  @ValueSource(ints = {0, 400, 650, 900})
  void stripesEventsGiveTheSameResultInAnyOrder(int captured) {
    for (int seed = 0; seed < 12; seed++) {
      authorize("stripe");
      shop.stripe.holds.reportReleasesAsRefunds(true);
      if (captured == 0) {
        cancelByStaff();
      } else {
        captureByStaff(captured);
      }
      List<JsonObject> events = new ArrayList<>(shop.stripe.takeWebhooks());
      Collections.shuffle(events, new Random(seed));

      events.forEach(shop::deliver);
      shop.onDemandLookups.reconcileOrder(order);

      String finalStatus =
          captured == 0 ? "INVENTORY_RESERVED (RELEASED|none) 0" : "PAID CAPTURED " + captured;
      assertThat(orderSummary()).as("seed %d", seed).matches(finalStatus);
      assertThat(shop.services.queryStrings("SELECT back_ref FROM money_back"))
          .as("seed %d", seed)
          .isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/events", "/v1/refunds"})
  void theTimeOfACaptureIsNotGuessedWhileStripeForbidsReadingIt(String path) {
    placeAuthorizedOrder("stripe");
    shop.stripe.holds.reportReleasesAsRefunds(true);
    captureByStaff(900);
    shop.clock.advance(Duration.ofHours(1));
    shop.stripeApi.injectFaults(call -> call.contains(path) ? Fault.FORBIDDEN : Fault.NONE);
    shop.onDemandLookups.reconcileOrder(order);

    shop.deliverWebhooks();

    assertThat(orderSummary()).isEqualTo("PAID CAPTURED 900");
    assertThat(shop.services.queryStrings("SELECT back_ref FROM money_back")).isEmpty();
  }

  @Test
  void aLaterRefundThatEqualsTheUncapturedAmountIsBooked() {
    placeAuthorizedOrder("stripe");
    shop.capture(order, 900L);
    shop.advanceMinutes(2);

    shop.stripe.refund(paymentRef, 400, "succeeded", Map.of());
    shop.deliverWebhooks();

    assertThat(shop.services.orderJson(order).getInt("refundedMinor")).isEqualTo(400);
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "asked", "plain"})
  void aCaptureRepeatedAfterADatabaseRestoreChargesOnlyOnce(String providerName) {
    placeAuthorizedOrder(providerName);
    shop.backUpDatabase();
    shop.capture(order, 600L);
    runJobs();
    shop.restoreDatabase();

    shop.capture(order, 600L);
    runJobs();

    assertThat(capturedAmounts()).containsExactly(600L);
    assertThat(orderSummary()).isEqualTo("PAID CAPTURED 600");
  }

  @Test
  void aHoldDoesNotChangeAnOrderWithoutManualCapture() {
    shop.reset(List.of("plain"));
    order = shop.placeOrder(false);
    JsonObject before = shop.services.orderJson(order);
    String event =
        "{'type':'payment.authorized','data':{'orderId':'%s','providerRef':'own','amountMinor':1300,'currency':'EUR'}}";

    shop.deliver(
        "plain", new GenericAccount.Event("evt", TestedOrders.json(event.formatted(order))));
    runJobs();

    assertThat(shop.services.orderJson(order))
        .isEqualTo(before)
        .doesNotContainKeys("capture", "authorization", "dueAt", "overdue");
    assertThat(shop.genericAccounts.get("plain").calls).isEmpty();
    assertThat(shop.providerEventReasons()).containsExactly("unknown-subject");
  }
}
