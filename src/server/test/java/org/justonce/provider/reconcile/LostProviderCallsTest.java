package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.stripe.StripeApi.Fault;

/**
 * A restore loses a call to a provider without lookups. The shop asks again three hours later, so
 * the provider forgets the key three hours earlier than the database suggests.
 */
class LostProviderCallsTest extends LostOrderFixture {

  private static final String MANUAL_CAPTURE = "'capture':'manual',";
  private static final Duration HOUR = Duration.ofHours(1);

  /** With one step, the node makes its first call only after the provider has forgotten the key. */
  @ParameterizedTest
  @ValueSource(ints = {1, 22})
  void aPendingCaptureIsNotRepeatedAfterItsFirstKeyHasExpired(int steps) {
    String order = place(MANUAL_CAPTURE);
    pay(order);
    account.injectFaults(() -> Fault.STAYS_PENDING);
    shop.capture(order, 600L);
    shop.advanceTime(3, HOUR);
    shop.restoreDatabase();
    place(MANUAL_CAPTURE);
    resendWebhooks();

    shop.capture(order, 600L);
    shop.advanceTime(steps, Duration.ofHours(23).dividedBy(steps));

    assertThat(account.pagesCapturedTwice).isEmpty();
    account.completePendingCaptures();
    shop.deliverWebhooks();
    assertPaidOnce(order);
  }

  @Test
  void aLateCaptureOfAnOlderHoldWaitsUntilTheRecoveryIsChecked() {
    String order = place(MANUAL_CAPTURE);
    pay(order);
    shop.backUpDatabase();
    shop.restoreDatabase();
    shop.advanceTime(1, Duration.ofDays(2));

    shop.capture(order, null);
    shop.advanceTime(2, HOUR);
    assertThat(account.captureKeys).isEmpty();

    markRecoveryAsChecked();
    shop.advanceTime(2, HOUR);
    assertPaidOnce(order);
  }

  @Test
  void anUnansweredRefundIsNotRepeatedAfterItsFirstKeyHasExpired() {
    String order = place();
    pay(order);
    shop.refund(order, 500L, "return-1", null);
    shop.advanceTime(3, HOUR);
    shop.restoreDatabase();
    place();
    shop.deliver(PROVIDER, account.events.get(0));

    account.injectFaults(() -> Fault.ERROR_BEFORE_EFFECT);
    shop.refund(order, 500L, "return-1", null);
    shop.advanceTime(22, HOUR);
    account.injectFaults(() -> Fault.NONE);
    shop.advanceTime(5, HOUR);

    assertThat(account.refunds).hasSize(1);
  }

  @Test
  void aLostRefundThatIsRequestedAgainAfterItsKeyHasExpiredIsPaidOnce() {
    String order = place();
    pay(order);
    shop.backUpDatabase();
    shop.refund(order, 500L, "return-1", null);
    shop.advanceTime(3, HOUR);
    shop.deliverWebhooks();
    shop.restoreDatabase();
    shop.advanceTime(1, Duration.ofDays(2));

    shop.refund(order, 500L, "return-1", null);
    shop.advanceTime(2, HOUR);
    resendWebhooks();
    markRecoveryAsChecked();
    shop.advanceTime(2, HOUR);

    assertThat(account.refunds).hasSize(1);
    assertThat(shop.services.orderJson(order).getInt("refundedMinor")).isEqualTo(500);
  }

  @Test
  void aLateRefundOfAnOlderPaymentWaitsUntilTheRecoveryIsChecked() {
    String order = place();
    pay(order);
    shop.backUpDatabase();
    shop.restoreDatabase();
    shop.advanceTime(1, Duration.ofDays(2));

    shop.refund(order, 500L, "return-1", null);
    shop.advanceTime(2, HOUR);
    assertThat(account.refunds).isEmpty();

    markRecoveryAsChecked();
    shop.advanceTime(2, HOUR);
    assertThat(account.refunds).hasSize(1);
  }

  @Test
  void aRefundOfALaterPaymentDoesNotWaitForTheCheckOfTheRecovery() {
    shop.restoreDatabase();
    shop.advanceTime(1, Duration.ofDays(2));
    String order = place();
    pay(order);

    shop.refund(order, 500L, "return-1", null);
    shop.advanceTime(1, Duration.ofMinutes(1));

    assertThat(account.refunds).hasSize(1);
  }

  private void markRecoveryAsChecked() {
    shop.clock.database.execute("UPDATE recovery SET checked_at = noticed_at");
  }
}
