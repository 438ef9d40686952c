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
import org.justonce.inquiry.Backlogs;
import org.justonce.order.RefundResult;
import org.justonce.platform.StoredInstant;
import org.justonce.platform.Transactions;
import org.justonce.stripe.StripeApi.Fault;

/**
 * Tests capture failures that other payment systems have had, at Stripe and at generic providers
 * with status lookups ("asked") and without ("plain").
 */
class CaptureFailuresTest extends HeldOrderContract {

  @ParameterizedTest
  @ValueSource(strings = {"asked", "plain"})
  void aCaptureThatFailsIsKeptAndRetriedUnderItsKey(String providerName) {
    hold(providerName);
    List<String> keys = watchKeys();
    failCaptures(Fault.FAILED_BEFORE, Fault.RATE_LIMITED, Fault.LOST, Fault.LOST);
    shop.capture(order, 600L);

    shop.passMinutes(5);

    assertThat(keys).hasSizeGreaterThan(2).containsOnly(keys.get(0));
    assertThat(capturedAmounts()).containsExactly(600L);
    assertThat(state()).isEqualTo("PAID CAPTURED 600");
  }

  @Test
  void aReplayedErrorIsRetriedUnderANewKeyOnlyAfterALookupShowsTheHold() {
    hold("stripe");
    List<String> keys = watchKeys();
    shop.api.behave(call -> Fault.FAILED_BEFORE);
    shop.capture(order, null);
    shop.passMinutes(3);
    assertThat(keys).hasSize(3).containsOnly(keys.get(0));

    shop.api.behave(call -> Fault.NONE);
    shop.passMinutes(2);

    assertThat(Set.copyOf(keys)).hasSize(2);
    assertThat(state()).isEqualTo("PAID CAPTURED 1300");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "asked", "plain"})
  void anErrorAfterTheCaptureStillPaysTheOrderOnce(String providerName) {
    hold(providerName);
    failCaptures(Fault.FAILED_AFTER, Fault.FAILED_AFTER);
    shop.capture(order, 600L);

    shop.passMinutes(3);

    assertThat(capturedAmounts()).containsExactly(600L);
    assertThat(state()).isEqualTo("PAID CAPTURED 600");
    assertThat(events()).containsExactly("authorized", "paid");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "asked", "plain"})
  void whileACaptureIsUnknownNoSecondOneBeginsAndTheShopCannotCancel(String providerName) {
    hold(providerName);
    failCaptures(Fault.FINISHED_LATE);
    assertThat(outcome(shop.capture(order, 600L))).isEqualTo("done");
    work();

    assertThat(outcome(shop.capture(order, 600L))).isEqualTo("repeated");
    assertThat(outcome(shop.capture(order, 700L))).isEqualTo("capture-conflict");
    assertThat(outcome(shop.capture(order, null))).isEqualTo("capture-conflict");
    assertThat(outcome(shop.cancel(order))).isEqualTo("order-state-conflict");
    shop.passMinutes(15);

    assertThat(capturedAmounts()).containsExactly(600L);
    assertThat(outcome(shop.capture(order, 600L))).isEqualTo("repeated");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "asked", "plain"})
  void responseAndWebhookCountOnce(String providerName) {
    hold(providerName);
    shop.stripe.holds.turnSessionsPaid(true);
    shop.capture(order, 900L);
    work();
    assertThat(state()).isEqualTo("PAID CAPTURED 900");

    shop.deliverAll();
    shop.passMinutes(20);

    assertThat(shop.books.strings("SELECT status FROM payment")).containsExactly("APPLIED");
    assertThat(events()).containsExactly("authorized", "paid");
    assertThat(shop.kept()).isEmpty();
  }

  @Test
  void aConfirmationCountsAfterTheRetriesHaveStopped() {
    hold("plain");
    failCaptures(Fault.SLOW);
    shop.capture(order, 600L);
    shop.pass(60, Duration.ofHours(1));
    assertThat(state()).isEqualTo("INVENTORY_RESERVED CAPTURING 0");
    assertThat(shop.items.stuck("plain", 9))
        .singleElement()
        .extracting(WorkItem::failure)
        .asString()
        .contains("forgotten the key");

    account.endPendingCaptures();
    shop.deliverAll();

    assertThat(capturedAmounts()).containsExactly(600L);
    assertThat(state()).isEqualTo("PAID CAPTURED 600");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "asked", "plain"})
  void aLapseIsNoticedWithoutAWebhookAndNothingCanBeCapturedThen(String providerName) {
    hold(providerName);
    shop.pass(5, Duration.ofDays(1));
    assertThat(expiringHoldCount()).isZero();
    shop.pass(1, Duration.ofHours(25));
    assertThat(expiringHoldCount()).isOne();

    shop.clock.advance(Duration.ofDays(1));
    assertThat(outcome(shop.capture(order, null))).isEqualTo("capture-conflict");
    shop.passMinutes(2);

    assertThat(state()).isEqualTo("EXPIRED LAPSED 0");
    assertThat(events()).containsExactly("authorized", "authorization-ended", "expired");
    assertThat(expiringHoldCount()).isZero();
  }

  private long expiringHoldCount() {
    Transactions container = shop.books.transactions;
    return container.commit(() -> new Backlogs(container.database).lapsingAuthorizations().count());
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "asked"})
  void anOrderWithAHoldDoesNotExpireEvenIfTheWebhookWasLost(String providerName) {
    authorize(providerName);

    shop.pass(3, Duration.ofDays(1));

    assertThat(state()).isEqualTo("INVENTORY_RESERVED HELD 0");
    assertThat(isHeldAtProvider()).isTrue();
    assertThat(Instant.parse(authorization().getString("captureBefore")))
        .isBetween(
            StoredInstant.now().plus(Duration.ofHours(95)),
            StoredInstant.now().plus(Duration.ofHours(97)));
    assertThat(shop.books.order(order).getBoolean("paymentProcessing")).isFalse();
    assertThat(shop.open(order, providerName)).isEmpty();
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
      shop.deliverAll();
    }

    shop.cancel(order);
    assertThat(state()).isEqualTo(isHoldReported ? "CANCELLED RELEASING 0" : "CANCELLED none 0");
    shop.deliverAll();
    shop.pass(2, Duration.ofSeconds(5));

    assertThat(isHeldAtProvider()).isFalse();
    assertThat(shop.books.strings("SELECT status FROM payment_authorization"))
        .containsExactly("RELEASED");
    assertThat(events().contains("authorization-ended")).isEqualTo(isHoldReported);
  }

  @Test
  void aRefundBeforeTheCaptureIsRejectedAndLeavesTheHold() {
    hold("stripe");

    assertThat(shop.refund(order, 100, "R-1", null)).isInstanceOf(RefundResult.Refused.class);
    work();

    assertThat(isHeldAtProvider()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"stripe,true", "asked,true", "stripe,false", "asked,false"})
  void aPartialCaptureInTheDashboardPaysTheOrder(String providerName, boolean isHoldReported) {
    authorize(providerName);
    if (isHoldReported) {
      shop.deliverAll();
      work();
    }
    shop.stripe.holds.turnSessionsPaid(true);

    captureByStaff(900);
    shop.passMinutes(4);

    assertThat(state()).isEqualTo("PAID CAPTURED 900");
    assertThat(shop.books.strings("SELECT status FROM payment")).containsExactly("APPLIED");
    assertThat(outcome(shop.capture(order, 900L))).isEqualTo("repeated");
    assertThat(outcome(shop.capture(order, null))).isEqualTo("capture-conflict");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "asked", "plain"})
  void refundsAreLimitedByWhatWasCaptured(String providerName) {
    hold(providerName);
    shop.capture(order, 900L);
    work();

    assertThat(shop.refund(order, 901, "R-1", null)).isInstanceOf(RefundResult.Refused.class);
    assertThat(shop.refund(order, 900, "R-2", null)).isInstanceOf(RefundResult.Accepted.class);
    work();

    assertThat(shop.books.order(order).getInt("refundedMinor")).isEqualTo(900);
  }
}
