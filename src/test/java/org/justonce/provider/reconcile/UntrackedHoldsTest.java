package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.application.TenantScope;
import org.justonce.order.TestedOrders;
import org.justonce.order.journal.Accountant;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.PaymentFact;
import org.justonce.stripe.StripeApi.Fault;

/**
 * Tests that the release of a hold is no refund, also when no order here tracks the hold. Each hold
 * is of 1,300, and a capture of 0 stands for its cancellation.
 */
class UntrackedHoldsTest extends HeldOrderFixture {

  @ParameterizedTest
  @CsvSource({"0,0", "300,0", "300,100", "900,0", "900,400", "1300,400"})
  void theJournalHasStripesBalanceInAnyOrderOfWebhooks(int captured, int refunded) {
    for (int seed = 0; seed < 4; seed++) {
      List<String> providers = seed % 2 == 0 ? List.of("stripe") : List.of("stripe-b", "stripe");
      loseHeldOrder(providers);
      endHold(captured);
      if (refunded > 0) {
        shop.stripe.refund(paymentRef, refunded, "succeeded", Map.of());
      }
      List<Runnable> steps = new ArrayList<>(List.of(() -> shop.advanceMinutes(3)));
      for (JsonObject event : shop.stripe.takeWebhooks()) {
        providers.forEach(name -> steps.add(() -> shop.deliver(name, event)));
      }
      Collections.shuffle(steps, new Random(seed));
      steps.forEach(Runnable::run);

      shop.advanceMinutes(3);

      assertThat(journalBalance()).as("seed %d", seed).isEqualTo(captured - refunded);
      assertThat(shop.services.queryStrings("SELECT status FROM payment"))
          .isEqualTo(captured == 0 ? List.of() : List.of("UNAPPLIED"));
      assertThat(
              shop.services.queryStrings(
                  "SELECT id FROM payment_authorization WHERE due_at IS NOT NULL"))
          .isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anOrderThatIsPlacedAndPaidAgainKeepsTheCapturedMoney(boolean areWebhooksDelivered) {
    loseHeldOrder(List.of("stripe"));
    endHold(900);
    order = shop.placeOrder();
    shop.services.orders.markPaid(
        TenantScope.of(TestedOrders.TENANT),
        new PaymentFact(provider, paymentRef, order, 900, "EUR"),
        Arrival.byApi());
    if (areWebhooksDelivered) {
      shop.deliverWebhooks();
    }

    shop.advanceMinutes(20);

    assertThat(shop.services.orderJson(order).getInt("paidMinor")).isEqualTo(900);
    assertThat(shop.services.orderJson(order).getInt("refundedMinor")).isZero();
    assertThat(journalBalance()).isEqualTo(900);
  }

  @Test
  void anotherApplicationsCancelledHoldTakesNoMoney() {
    loseHeldOrder(List.of("stripe"));
    endHold(0);
    // The list of events would show the metadata.
    shop.stripeApi.injectFaults(call -> Fault.ERROR_BEFORE_EFFECT);
    for (JsonObject event : shop.stripe.takeWebhooks()) {
      shop.deliver(
          Json.createPointer("/data/object/metadata").add(event, JsonValue.EMPTY_JSON_OBJECT));
    }

    shop.advanceMinutes(3);

    assertThat(journalBalance()).isZero();
  }

  @Test
  void aFailedLookupIsRetried() {
    loseHeldOrder(List.of("stripe"));
    endHold(900);
    shop.stripeApi.injectFaults(
        call -> call.contains("/v1/balance_transactions") ? Fault.ERROR_BEFORE_EFFECT : Fault.NONE);
    shop.deliverWebhooks();
    shop.advanceMinutes(3);

    shop.stripeApi.injectFaults(call -> Fault.NONE);
    shop.advanceMinutes(3);

    assertThat(journalBalance()).isEqualTo(900);
  }

  @Test
  void stripeIsAskedOnlyOnceARefundIsReported() {
    loseHeldOrder(List.of("stripe"));
    endHold(1300);
    List<String> paths = new ArrayList<>();
    shop.onProviderCall((request, response) -> paths.add(request.uri().getPath()));
    shop.deliverWebhooks();
    shop.advanceMinutes(3);
    assertThat(paths).doesNotContain("/v1/refunds");

    shop.stripe.refund(paymentRef, 400, "succeeded", Map.of());
    shop.deliverWebhooks();
    shop.advanceMinutes(3);

    assertThat(paths).containsOnlyOnce("/v1/refunds");
  }

  private void loseHeldOrder(List<String> providers) {
    shop.reset(providers);
    provider = "stripe";
    shop.stripe.holds.reportReleasesAsRefunds(true);
    shop.backUpDatabase();
    order = shop.placeManualCaptureOrder();
    authorizeCurrentOrder();
    shop.restoreDatabase();
  }

  private void endHold(int capturedMinor) {
    if (capturedMinor == 0) {
      cancelByStaff();
    } else {
      captureByStaff(capturedMinor);
    }
  }

  private long journalBalance() {
    return Accountant.sum(new Accountant(shop).closeBooks(), entry -> true);
  }
}
