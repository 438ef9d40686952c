package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.justonce.stripe.StripeApi.Fault;

/**
 * A restore loses a call to a provider without lookups. The shop asks again three hours later, so
 * the provider forgets the key three hours earlier than the database suggests.
 */
class LostProviderCallsTest extends LostOrderFixture {

  private static final String MANUAL_CAPTURE = "'capture':'manual',";
  private static final Duration HOUR = Duration.ofHours(1);

  @Test
  void aPendingCaptureIsNotRepeatedAfterItsFirstKeyHasExpired() {
    String order = place(MANUAL_CAPTURE);
    pay(order);
    account.injectFaults(() -> Fault.STAYS_PENDING);
    shop.capture(order, 600L);
    shop.advanceTime(3, HOUR);
    shop.restoreDatabase();
    place(MANUAL_CAPTURE);
    resendWebhooks();

    shop.capture(order, 600L);
    shop.advanceTime(30, HOUR);

    assertThat(account.pagesCapturedTwice).isEmpty();
    account.completePendingCaptures();
    shop.deliverWebhooks();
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
}
