package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.stripe.StripeApi.Fault;

/**
 * Tests that a refund of a partial capture's uncaptured amount is told from that amount's release.
 */
class ReleaseOrRefundTest extends HeldOrderFixture {

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRefundAtTheTimeOfTheCaptureIsBookedOnceInAnyOrder(boolean isReleaseReported) {
    for (int seed = 0; seed < 10; seed++) {
      String refund = captureAndRefund(isReleaseReported);
      List<JsonObject> events = new ArrayList<>(shop.stripe.takeWebhooks());
      Collections.shuffle(events, new Random(seed));
      events.forEach(shop::deliver);
      shop.onDemandLookups.reconcileOrder(order);

      runJobs();

      assertThat(orderSummary()).as("seed %d", seed).isEqualTo("PAID CAPTURED 900");
      assertThat(refundedMinor()).as("seed %d", seed).isEqualTo(400);
      assertThat(shop.services.queryStrings("SELECT back_ref FROM money_back"))
          .as("seed %d", seed)
          .containsExactly(refund);

      shop.stripe.endRefund(refund, false);
      shop.deliverWebhooks();
      assertThat(refundedMinor()).as("seed %d", seed).isZero();
    }
  }

  @Test
  void aFailedLookupIsRetried() {
    captureAndRefund(false);
    failLookups(Fault.ERROR_BEFORE_EFFECT);
    assertThat(refundedMinor()).isZero();

    shop.stripeApi.injectFaults(call -> Fault.NONE);
    shop.advanceMinutes(2);

    assertThat(refundedMinor()).isEqualTo(400);
  }

  @Test
  void aKeyThatMayNotReadBalanceTransactionsLeavesTheReleaseUnconfirmed() {
    String refund = captureAndRefund(false);

    failLookups(Fault.FORBIDDEN);

    assertThat(
            shop.services.queryStrings(
                "SELECT release_ref FROM payment_authorization WHERE release_confirmed_at IS NULL AND due_at IS NULL"))
        .containsExactly(refund);
  }

  @Test
  void aLookupThatWasInterruptedAfterItsAnswerIsNeverGivenUp() {
    captureAndRefund(false);
    shop.deliverWebhooks();
    shop.services.releases.confirm(
        shop.services.releases.prepareLookups(order, provider).get(0), null);
    failLookups(Fault.FORBIDDEN);

    shop.stripeApi.injectFaults(call -> Fault.NONE);
    shop.advanceMinutes(2);

    assertThat(refundedMinor()).isEqualTo(400);
  }

  /** Captures 900 of 1,300 and refunds 400 at once. Returns the id of the refund. */
  private String captureAndRefund(boolean isReleaseReported) {
    placeAuthorizedOrder("stripe");
    shop.stripe.holds.reportReleasesAsRefunds(isReleaseReported);
    captureByStaff(900);
    return shop.stripe.refund(paymentRef, 400, "succeeded", Map.of());
  }

  private void failLookups(Fault fault) {
    shop.stripeApi.injectFaults(
        call -> call.contains("/v1/balance_transactions") ? fault : Fault.NONE);
    shop.deliverWebhooks();
    runJobs();
  }

  private int refundedMinor() {
    return shop.services.orderJson(order).getInt("refundedMinor");
  }
}
