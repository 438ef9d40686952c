package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.Transactions;
import org.justonce.inquiry.Backlogs;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.refund.RefundResult;
import org.justonce.sql.StoredInstant;
import org.justonce.stripe.StripeApi.Fault;

/**
 * Tests failures in capturing card authorization holds, at Stripe and at two providers with
 * Justonce's generic protocol: "asked" supports status lookups, and "plain" does not. An order
 * totals 1300 cents; its summary is its status, its hold's status and the amount paid.
 */
class CaptureFailuresTest extends HeldOrderFixture {

  @ParameterizedTest
  @ValueSource(strings = {"asked", "plain"})
  void aCaptureThatFailsIsKeptAndRetriedUnderItsKey(String providerName) {
    placeAuthorizedOrder(providerName);
    List<String> idempotencyKeys = recordCaptureKeys();
    failCaptures(
        Fault.ERROR_BEFORE_EFFECT, Fault.RATE_LIMITED, Fault.RESPONSE_LOST, Fault.RESPONSE_LOST);
    shop.capture(order, 600L);

    shop.advanceMinutes(5);

    assertThat(idempotencyKeys).hasSizeGreaterThan(2).containsOnly(idempotencyKeys.get(0));
    assertThat(capturedAmounts()).containsExactly(600L);
    assertThat(orderSummary()).isEqualTo("PAID CAPTURED 600");
  }

  @Test
  void aReplayedErrorIsRetriedUnderANewKeyOnlyAfterALookupShowsTheHold() {
    placeAuthorizedOrder("stripe");
    List<String> idempotencyKeys = recordCaptureKeys();
    shop.stripeApi.injectFaults(call -> Fault.ERROR_BEFORE_EFFECT);
    shop.capture(order, null);
    shop.advanceMinutes(3);
    assertThat(idempotencyKeys).hasSize(3).containsOnly(idempotencyKeys.get(0));

    shop.stripeApi.injectFaults(call -> Fault.NONE);
    shop.advanceMinutes(2);

    assertThat(Set.copyOf(idempotencyKeys)).hasSize(2);
    assertThat(orderSummary()).isEqualTo("PAID CAPTURED 1300");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "asked", "plain"})
  void anErrorAfterTheCaptureStillPaysTheOrderOnce(String providerName) {
    placeAuthorizedOrder(providerName);
    failCaptures(Fault.ERROR_AFTER_EFFECT, Fault.ERROR_AFTER_EFFECT);
    shop.capture(order, 600L);

    shop.advanceMinutes(3);

    assertThat(capturedAmounts()).containsExactly(600L);
    assertThat(orderSummary()).isEqualTo("PAID CAPTURED 600");
    assertThat(events()).containsExactly("authorized", "paid");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "asked", "plain"})
  void whileACaptureIsUnknownNoSecondOneBeginsAndTheShopCannotCancel(String providerName) {
    placeAuthorizedOrder(providerName);
    failCaptures(Fault.FINISHED_LATE);
    assertThat(outcome(shop.capture(order, 600L))).isEqualTo("done");
    runJobs();

    assertThat(outcome(shop.capture(order, 600L))).isEqualTo("repeated");
    assertThat(outcome(shop.capture(order, 700L))).isEqualTo("capture-conflict");
    assertThat(outcome(shop.capture(order, null))).isEqualTo("capture-conflict");
    assertThat(outcome(shop.cancel(order))).isEqualTo("order-state-conflict");
    shop.advanceMinutes(15);

    assertThat(capturedAmounts()).containsExactly(600L);
    assertThat(outcome(shop.capture(order, 600L))).isEqualTo("repeated");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "asked", "plain"})
  void aCaptureReportedByResponseAndWebhookIsBookedOnce(String providerName) {
    placeAuthorizedOrder(providerName);
    shop.stripe.holds.markSessionsPaidOnCapture(true);
    shop.capture(order, 900L);
    runJobs();
    assertThat(orderSummary()).isEqualTo("PAID CAPTURED 900");

    shop.deliverWebhooks();
    shop.advanceMinutes(20);

    assertThat(shop.services.queryStrings("SELECT status FROM payment")).containsExactly("APPLIED");
    assertThat(events()).containsExactly("authorized", "paid");
    assertThat(shop.providerEventReasons()).isEmpty();
  }

  @Test
  void aPendingCaptureThatFailsAtStripeEndsTheHold() {
    placeAuthorizedOrder("stripe");
    shop.stripe.holds.keepCapturesPending(true);
    shop.capture(order, 600L);
    shop.advanceMinutes(2);
    assertThat(orderSummary()).isEqualTo("INVENTORY_RESERVED CAPTURING 0");

    shop.stripe.holds.completePendingCaptures(false);
    shop.deliverWebhooks();
    shop.advanceMinutes(2);

    assertThat(orderSummary()).isEqualTo("INVENTORY_RESERVED RELEASED 0");
    assertThat(events()).containsExactly("authorized", "capture-failed", "authorization-ended");
    assertThat(shop.openPaymentPage(order, "stripe")).get().isNotEqualTo(pageId);
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "asked", "plain"})
  void aPendingCaptureShowsAsStuckAfterAnHourUntilItEnds(String providerName) {
    placeAuthorizedOrder(providerName);
    shop.stripe.holds.keepCapturesPending(true);
    failCaptures(Fault.STAYS_PENDING);
    shop.capture(order, 600L);
    shop.advanceTime(6, Duration.ofMinutes(10));
    assertThat(shop.workItems.stuckItems(providerName, 9)).isEmpty();

    shop.advanceTime(3, Duration.ofMinutes(10));
    assertThat(shop.workItems.stuckItems(providerName, 9))
        .singleElement()
        .extracting(WorkItem::failure)
        .asString()
        .contains("capture as pending");

    shop.stripe.holds.completePendingCaptures(true);
    shop.genericAccounts.values().forEach(GenericAccount::completePendingCaptures);
    shop.deliverWebhooks();
    shop.advanceMinutes(2);
    assertThat(orderSummary()).isEqualTo("PAID CAPTURED 600");
    assertThat(shop.workItems.stuckItems(providerName, 9)).isEmpty();
  }

  @Test
  void aCaptureWebhookPaysTheOrderEvenAfterTheRetriesHaveStopped() {
    placeAuthorizedOrder("plain");
    failCaptures(Fault.STAYS_PENDING);
    shop.capture(order, 600L);
    shop.advanceTime(60, Duration.ofHours(1));
    assertThat(orderSummary()).isEqualTo("INVENTORY_RESERVED CAPTURING 0");
    assertThat(shop.workItems.stuckItems("plain", 9))
        .singleElement()
        .extracting(WorkItem::failure)
        .asString()
        .contains("forgotten the key");

    genericAccount.completePendingCaptures();
    shop.deliverWebhooks();

    assertThat(capturedAmounts()).containsExactly(600L);
    assertThat(orderSummary()).isEqualTo("PAID CAPTURED 600");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "asked", "plain"})
  void anExpiredHoldIsDetectedWithoutAWebhookAndCannotBeCaptured(String providerName) {
    placeAuthorizedOrder(providerName);
    shop.advanceTime(5, Duration.ofDays(1));
    assertThat(expiringHoldCount()).isZero();
    shop.advanceTime(1, Duration.ofHours(25));
    assertThat(expiringHoldCount()).isOne();

    shop.clock.advance(Duration.ofDays(1));
    assertThat(outcome(shop.capture(order, null))).isEqualTo("capture-conflict");
    shop.advanceMinutes(2);

    assertThat(orderSummary()).isEqualTo("EXPIRED LAPSED 0");
    assertThat(events()).containsExactly("authorized", "authorization-ended", "expired");
    assertThat(expiringHoldCount()).isZero();
  }

  private long expiringHoldCount() {
    Transactions transactions = shop.services.transactions;
    return transactions.commit(
        () -> new Backlogs(transactions.database).expiringAuthorizations().count());
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "asked"})
  void anOrderWithAHoldDoesNotExpireEvenIfTheWebhookWasLost(String providerName) {
    authorize(providerName);

    shop.advanceTime(3, Duration.ofDays(1));

    assertThat(orderSummary()).isEqualTo("INVENTORY_RESERVED HELD 0");
    assertThat(isHeldAtProvider()).isTrue();
    assertThat(Instant.parse(authorization().getString("captureBefore")))
        .isBetween(
            StoredInstant.now().plus(Duration.ofHours(95)),
            StoredInstant.now().plus(Duration.ofHours(97)));
    assertThat(shop.services.orderJson(order).getBoolean("paymentProcessing")).isFalse();
    assertThat(shop.openPaymentPage(order, providerName)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "stripe,true",
    "asked,true",
    "plain,true",
    "stripe,false",
    "asked,false",
    "plain,false"
  })
  void aCancellationReleasesTheMoneyAlsoIfTheHoldIsKnownOnlyLater(
      String providerName, boolean isHoldReported) {
    authorize(providerName);
    if (isHoldReported) {
      shop.deliverWebhooks();
    }

    shop.cancel(order);
    assertThat(orderSummary())
        .isEqualTo(isHoldReported ? "CANCELLED RELEASING 0" : "CANCELLED none 0");
    shop.deliverWebhooks();
    shop.advanceTime(2, Duration.ofSeconds(5));

    assertThat(isHeldAtProvider()).isFalse();
    assertThat(shop.services.queryStrings("SELECT status FROM payment_authorization"))
        .containsExactly("RELEASED");
    assertThat(events().contains("authorization-ended")).isEqualTo(isHoldReported);
  }

  @Test
  void aRefundBeforeTheCaptureIsRejectedAndLeavesTheHold() {
    placeAuthorizedOrder("stripe");

    assertThat(shop.refund(order, 100, "R-1", null)).isInstanceOf(RefundResult.Refused.class);
    runJobs();

    assertThat(isHeldAtProvider()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"stripe,true", "asked,true", "stripe,false", "asked,false"})
  void aPartialCaptureInTheDashboardPaysTheOrder(String providerName, boolean isHoldReported) {
    authorize(providerName);
    if (isHoldReported) {
      shop.deliverWebhooks();
      runJobs();
    }
    shop.stripe.holds.markSessionsPaidOnCapture(true);

    captureByStaff(900);
    shop.advanceMinutes(4);

    assertThat(orderSummary()).isEqualTo("PAID CAPTURED 900");
    assertThat(shop.services.queryStrings("SELECT status FROM payment")).containsExactly("APPLIED");
    assertThat(outcome(shop.capture(order, 900L))).isEqualTo("repeated");
    assertThat(outcome(shop.capture(order, null))).isEqualTo("capture-conflict");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "asked", "plain"})
  void refundsAreLimitedByWhatWasCaptured(String providerName) {
    placeAuthorizedOrder(providerName);
    shop.capture(order, 900L);
    runJobs();

    assertThat(shop.refund(order, 901, "R-1", null)).isInstanceOf(RefundResult.Refused.class);
    assertThat(shop.refund(order, 900, "R-2", null)).isInstanceOf(RefundResult.Accepted.class);
    runJobs();

    assertThat(shop.services.orderJson(order).getInt("refundedMinor")).isEqualTo(900);
  }
}
