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
import org.justonce.application.TenantScope;
import org.justonce.order.PaymentResult;
import org.justonce.order.TestedOrders;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.PaymentFact;
import org.justonce.platform.Rivals;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.stripe.StripeApi.Fault;

/**
 * Tests card authorization holds at Stripe, and at generic providers with status lookups ("asked")
 * and without ("plain"). {@link CaptureFailuresTest} has further failure cases.
 */
class AuthorizationsTest extends HeldOrderContract {

  @Test
  void aCaptureRequiresAHoldAndCannotExceedIt() {
    authorize("plain");
    assertThat(outcome(shop.capture(order, null))).isEqualTo("capture-conflict");
    assertThat(outcome(shop.capture(shop.place(false), null))).isEqualTo("capture-conflict");
    shop.deliverAll();

    assertThat(outcome(shop.capture(order, 1301L))).isEqualTo("capture-too-high");
    assertThat(state()).isEqualTo("INVENTORY_RESERVED HELD 0");
  }

  @Test
  void ofConcurrentCapturesAndACancellationOneWins() {
    hold("asked");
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
    hold(providerName);
    shop.generic.values().forEach(generic -> generic.rejectedAmounts.add(300));
    shop.capture(order, amount);
    work();
    assertThat(state()).isEqualTo("INVENTORY_RESERVED HELD 0");
    assertThat(authorization().getString("reason")).isEqualTo(reason);

    shop.capture(order, null);
    work();

    assertThat(events()).containsExactly("authorized", "capture-failed", "paid");
    assertThat(capturedAmounts()).containsExactly(1300L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "asked"})
  void afterACancellationInTheDashboardTheCustomerCanPayAgain(String providerName) {
    hold(providerName);
    cancelByStaff();
    shop.passMinutes(4);
    assertThat(state()).isEqualTo("INVENTORY_RESERVED RELEASED 0");

    authorizeAgain();
    shop.deliverAll();

    assertThat(authorization().getString("providerRef")).isEqualTo(ref);
    assertThat(events()).containsExactly("authorized", "authorization-ended", "authorized");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "asked"})
  void aCaptureOfAHoldThatHasJustEndedFails(String providerName) {
    hold(providerName);
    cancelByStaff();

    shop.capture(order, null);
    work();

    assertThat(events()).containsExactly("authorized", "capture-failed", "authorization-ended");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSecondHoldIsReleasedUnlessTheFirstHasEnded(boolean hasEnded) {
    shop.reset(List.of("asked", "plain"));
    order = shop.placeManual();
    String firstPage = shop.open(order, "asked").orElseThrow();
    page = shop.open(order, "plain").orElseThrow();
    account = shop.generic.get("plain");
    shop.generic.get("asked").pay(firstPage);
    account.pay(page);
    shop.deliverAll();
    if (hasEnded) {
      shop.generic.get("asked").cancelByStaff(firstPage);
    }

    shop.pass(2, Duration.ofSeconds(5));

    assertThat(isHeldAtProvider()).isEqualTo(hasEnded);
    assertThat(state()).isEqualTo("INVENTORY_RESERVED HELD 0");
    assertThat(authorization().getString("provider")).isEqualTo(hasEnded ? "plain" : "asked");
  }

  @ParameterizedTest
  @CsvSource({"1300,PAID RELEASED 1300", "900,INVENTORY_RESERVED HELD 0"})
  void anotherPaymentReleasesTheHoldOnlyIfItPaysTheTotal(long amount, String state) {
    hold("plain");

    account.report(new GenericAccount.Payment("transfer", order, amount));
    shop.deliverAll();
    work();

    assertThat(state()).isEqualTo(state);
  }

  @Test
  void aHoldCannotBeMarkedPaidButACaptureWithAnUnknownOutcomeCan() {
    hold("plain");
    PaymentFact payment = new PaymentFact("plain", ref, order, 1300, "EUR");
    assertThat(
            Stream.of(Arrival.byApi(), Arrival.byOperator("ann"))
                .map(arrival -> shop.books.orders.markPaid(TenantScope.ALL, payment, arrival)))
        .hasOnlyElementsOfType(PaymentResult.Refused.class);
    failCaptures(Fault.LOST, Fault.LOST);
    shop.capture(order, null);
    work();

    shop.books.orders.markPaid(TenantScope.ALL, payment, Arrival.byOperator("ann"));

    assertThat(state()).isEqualTo("PAID CAPTURED 1300");
  }

  @ParameterizedTest
  @CsvSource({"plain,LOST,CAPTURED", "asked,FAILED_BEFORE,RELEASED"})
  void anOperatorsCancellationDoesNotLoseACaptureThatWasSent(
      String providerName, Fault fault, String finalStatus) {
    hold(providerName);
    failCaptures(fault);
    shop.capture(order, null);
    work();

    shop.books.orders.cancel(TenantScope.ALL, order, Arrival.byOperator("ann"));
    shop.passMinutes(2);

    assertThat(state()).isEqualTo("CANCELLED " + finalStatus + " 0");
    assertThat(shop.books.strings("SELECT status FROM payment WHERE status = 'UNAPPLIED'"))
        .hasSameSizeAs(capturedAmounts());
  }

  @Test
  void aCustomerMayPayAgainOnThePageOfAHoldThatHasEnded() {
    hold("plain");
    cancelByStaff();
    shop.deliverAll();
    String event =
        "{'type':'payment.authorized','data':{'orderId':'%s','providerRef':'again','paymentId':'%s','amountMinor':1300,'currency':'EUR'}}";

    shop.deliver(
        "plain",
        new GenericAccount.Event("again", TestedOrders.json(event.formatted(order, page))));

    assertThat(state()).isEqualTo("INVENTORY_RESERVED HELD 0");
  }

  @Test
  void aFailingReleaseIsAbandonedSomeDaysAfterTheHoldExpires() {
    hold("asked");
    account.behave(() -> Fault.FAILED_BEFORE);
    shop.cancel(order);

    shop.pass(9, Duration.ofDays(1));
    assertThat(state()).isEqualTo("CANCELLED RELEASING 0");
    shop.pass(2, Duration.ofDays(1));

    assertThat(state()).isEqualTo("CANCELLED RELEASED 0");
  }

  /** Half is captured, and refunded a day later. Both are reported only after the refund. */
  @ParameterizedTest
  @CsvSource({"true,true", "true,false", "false,true", "false,false"})
  void stripesTimestampsDistinguishARefundFromAReleaseOfTheSameAmount(
      boolean isOldVersion, boolean isLookedUp) {
    hold("stripe");
    shop.stripe.holds.makeRefundObjects(isOldVersion);
    shop.clock.advance(Duration.ofHours(1));
    captureByStaff(650);
    shop.clock.advance(Duration.ofDays(1));
    String refund = shop.stripe.refund(ref, 650, "succeeded", Map.of());
    List<JsonObject> events = new ArrayList<>(shop.stripe.takeWebhooks());
    Collections.reverse(events);

    if (isLookedUp) {
      shop.operator.reconcileOrder(order);
    }
    events.forEach(shop::deliver);

    assertThat(shop.books.strings("SELECT back_ref FROM money_back")).containsExactly(refund);
    assertThat(shop.books.order(order).getInt("refundedMinor")).isEqualTo(650);
  }

  @ParameterizedTest
  @ValueSource(strings = {"asked", "plain"})
  void aCaptureMayHaveAnotherReferenceThanItsHold(String providerName) {
    hold(providerName);
    account.renamesMoney = true;

    captureByStaff(900);
    shop.deliverAll();

    assertThat(state()).isEqualTo("PAID CAPTURED 900");
  }

  /** Before API version 2025-03-31, Stripe reports the uncaptured amount as a refund. */
  @ParameterizedTest
  @ValueSource(ints = {0, 400, 650, 900})
  void stripesEventsGiveTheSameResultInAnyOrder(int captured) {
    for (int seed = 0; seed < 12; seed++) {
      authorize("stripe");
      shop.stripe.holds.makeRefundObjects(true);
      if (captured == 0) {
        cancelByStaff();
      } else {
        captureByStaff(captured);
      }
      List<JsonObject> events = new ArrayList<>(shop.stripe.takeWebhooks());
      Collections.shuffle(events, new Random(seed));

      events.forEach(shop::deliver);
      shop.operator.reconcileOrder(order);

      String finalStatus =
          captured == 0 ? "INVENTORY_RESERVED (RELEASED|none) 0" : "PAID CAPTURED " + captured;
      assertThat(state()).as("seed %d", seed).matches(finalStatus);
      assertThat(shop.books.strings("SELECT back_ref FROM money_back"))
          .as("seed %d", seed)
          .isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/events", "/v1/refunds"})
  void theTimeOfACaptureIsNotGuessedWhileStripeForbidsReadingIt(String path) {
    hold("stripe");
    shop.stripe.holds.makeRefundObjects(true);
    captureByStaff(900);
    shop.clock.advance(Duration.ofHours(1));
    shop.api.behave(call -> call.contains(path) ? Fault.FORBIDDEN : Fault.NONE);
    shop.operator.reconcileOrder(order);

    shop.deliverAll();

    assertThat(state()).isEqualTo("PAID CAPTURED 900");
    assertThat(shop.books.strings("SELECT back_ref FROM money_back")).isEmpty();
  }

  @Test
  void aLaterRefundThatEqualsTheUncapturedAmountIsBooked() {
    hold("stripe");
    shop.capture(order, 900L);
    shop.passMinutes(2);

    shop.stripe.refund(ref, 400, "succeeded", Map.of());
    shop.deliverAll();

    assertThat(shop.books.order(order).getInt("refundedMinor")).isEqualTo(400);
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "asked", "plain"})
  void aCaptureThatIsRepeatedAfterARestoreTakesNoMore(String providerName) {
    hold(providerName);
    shop.dump();
    shop.capture(order, 600L);
    work();
    shop.restore();

    shop.capture(order, 600L);
    work();

    assertThat(capturedAmounts()).containsExactly(600L);
    assertThat(state()).isEqualTo("PAID CAPTURED 600");
  }

  @Test
  void aHoldDoesNotChangeAnOrderWithoutManualCapture() {
    shop.reset(List.of("plain"));
    order = shop.place(false);
    JsonObject before = shop.books.order(order);
    String event =
        "{'type':'payment.authorized','data':{'orderId':'%s','providerRef':'own','amountMinor':1300,'currency':'EUR'}}";

    shop.deliver(
        "plain", new GenericAccount.Event("evt", TestedOrders.json(event.formatted(order))));
    work();

    assertThat(shop.books.order(order))
        .isEqualTo(before)
        .doesNotContainKeys("capture", "authorization", "dueAt", "overdue");
    assertThat(shop.generic.get("plain").calls).isEmpty();
    assertThat(shop.kept()).containsExactly("unknown-subject");
  }
}
