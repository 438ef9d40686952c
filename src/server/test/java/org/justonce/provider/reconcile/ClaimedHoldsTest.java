package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.business.TenantScope;
import org.justonce.order.PaymentResult;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.refund.RefundResult;

/**
 * Tests holds that a shop reports as payments, and captures of another amount than we requested.
 */
class ClaimedHoldsTest extends HeldOrderFixture {

  private PaymentResult claim() {
    return shop.services.orders.markPaid(
        TenantScope.ALL,
        new PaymentFact(provider, paymentRef, order, TestedShop.ORDER_TOTAL, "EUR"),
        Arrival.byApi());
  }

  private void claimBeforeTheHoldIsReported(String providerName) {
    authorize(providerName);
    claim();
    shop.deliverWebhooks();
    runJobs();
  }

  @ParameterizedTest
  @CsvSource({
    "stripe, 1300, false",
    "stripe, 900, false",
    "asked, 1300, false",
    "asked, 900, true",
    "plain, 1300, true"
  })
  void theHoldIsKeptAndItsCapturePaysOnce(
      String providerName, long amount, boolean getsNewReference) {
    claimBeforeTheHoldIsReported(providerName);
    assertThat(isHeldAtProvider()).isTrue();
    assertThat(shop.refund(order, 1, null, null)).isInstanceOf(RefundResult.Refused.class);
    shop.genericAccounts
        .values()
        .forEach(account -> account.capturesGetNewReference = getsNewReference);

    shop.capture(order, amount);
    runJobs();
    shop.deliverWebhooks();
    shop.refund(order, amount, null, null);
    runJobs();

    assertThat(orderSummary()).isEqualTo("PAID CAPTURED " + amount);
    assertThat(shop.services.orderJson(order).getInt("owedMinor")).isZero();
    assertThat(events()).containsExactly("paid", "authorized", "refunded");
    assertThat(shop.providerEventReasons()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "plain"})
  void theOrderIsOwedItsMoneyWhenTheHoldEndsUncaptured(String providerName) {
    claimBeforeTheHoldIsReported(providerName);
    cancelByStaff();
    shop.deliverWebhooks();

    assertThat(orderSummary()).isEqualTo("PAID RELEASED 0");
    assertThat(shop.services.orderJson(order).getInt("owedMinor")).isEqualTo(1300);
  }

  @Test
  void aHoldThatHasEndedPaysNothing() {
    placeAuthorizedOrder("plain");
    cancelByStaff();
    shop.deliverWebhooks();
    assertThat(claim()).isInstanceOf(PaymentResult.Refused.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "plain"})
  void anOperatorHearsOfACaptureOfAnotherAmount(String providerName) {
    placeAuthorizedOrder(providerName);
    shop.capture(order, 600L);
    captureByStaff(1300);
    shop.deliverWebhooks();

    assertThat(orderSummary()).isEqualTo("PAID CAPTURED 1300");
    assertThat(shop.providerEventReasons()).containsExactly("other-amount");
  }

  /** Before API version 2025-03-31, Stripe reports the uncaptured amount as a refund. */
  @ParameterizedTest
  @ValueSource(ints = {0, 400, 900})
  void theReleasedAmountIsNoRefundInWhicheverOrderStripeReportsIt(int captured) {
    for (int seed = 0; seed < 8; seed++) {
      authorize("stripe");
      claim();
      shop.stripe.holds.reportReleasesAsRefunds(true);
      if (captured == 0) {
        cancelByStaff();
      } else {
        captureByStaff(captured);
      }
      List<JsonObject> webhooks = new ArrayList<>(shop.stripe.takeWebhooks());
      Collections.shuffle(webhooks, new Random(seed));

      webhooks.forEach(shop::deliver);

      assertThat(List.of("paidMinor", "refundedMinor"))
          .map(shop.services.orderJson(order)::getInt)
          .as("seed %d", seed)
          .containsExactly(captured, 0);
      assertThat(shop.services.queryStrings("SELECT back_ref FROM money_back"))
          .as("seed %d", seed)
          .isEmpty();
      assertThat(Collections.frequency(events(), "refund-failed"))
          .isEqualTo(Collections.frequency(events(), "refunded"));
    }
  }
}
