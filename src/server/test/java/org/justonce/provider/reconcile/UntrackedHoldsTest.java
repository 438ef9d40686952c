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
import org.justonce.accounting.journal.Accountant;
import org.justonce.accounting.journal.JournalEntry;
import org.justonce.accounting.report.MoneyFinding;
import org.justonce.accounting.report.ReconciliationReport;
import org.justonce.business.TenantScope;
import org.justonce.order.TestedOrders;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.hold.AuthorizationFact;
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

      assertThat(findings()).isEmpty();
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
    placeAgainAndClaim(900);
    if (areWebhooksDelivered) {
      shop.deliverWebhooks();
    }

    shop.advanceMinutes(20);

    assertThat(shop.services.orderJson(order).getInt("paidMinor")).isEqualTo(900);
    assertThat(shop.services.orderJson(order).getInt("refundedMinor")).isZero();
    assertThat(journalBalance()).isEqualTo(900);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theReleaseOfACancelledHoldTakesBackWhatAShopHasClaimed(boolean isEndReportedFirst) {
    loseHeldOrder(List.of("stripe"));
    placeAgainAndClaim(1300);
    endHold(0);
    List<JsonObject> webhooks = new ArrayList<>(shop.stripe.takeWebhooks());
    if (isEndReportedFirst) {
      Collections.reverse(webhooks);
    }
    webhooks.forEach(shop::deliver);

    shop.advanceMinutes(3);

    assertThat(events()).containsExactly("paid", "refunded");
    assertThat(findings()).isEmpty();
    assertThat(journalBalance()).isZero();
  }

  @Test
  void theMoneyCheckFindsALaterClaimOfACancelledHold() {
    loseHeldOrder(List.of("stripe"));
    endHold(0);
    shop.deliverWebhooks();
    shop.advanceMinutes(3);

    placeAgainAndClaim(1300);

    assertThat(findings())
        .map(MoneyFinding::type)
        .containsExactly(MoneyFinding.Type.PAYMENT_NOT_CAPTURED);
  }

  @Test
  void anOrderTakesOverAHoldThatItsShopReportsAfterTheCapture() {
    authorize("stripe");
    shop.stripe.holds.reportReleasesAsRefunds(true);
    endHold(900);
    deliverWebhooksWith(Json.createObjectBuilder().add("orderId", order).build());
    AuthorizationFact hold =
        new AuthorizationFact(
            new PaymentFact(provider, paymentRef, order, 1300, "EUR"), null, null);

    shop.services.transactions.commit(
        () -> {
          shop.services.authorizations.recordHold(hold, null, Arrival.byNobody());
          return hold;
        });

    assertThat(orderSummary()).isEqualTo("PAID CAPTURED 900");
    assertThat(journalBalance()).isEqualTo(900);
  }

  @Test
  void anotherApplicationsCancelledHoldTakesNoMoney() {
    loseHeldOrder(List.of("stripe"));
    endHold(0);
    deliverWebhooksWith(JsonValue.EMPTY_JSON_OBJECT);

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
  void theMoneyCheckListsAReleaseThatTheKeyMayNotLookUp() {
    loseHeldOrder(List.of("stripe"));
    endHold(900);
    shop.stripeApi.injectFaults(
        call -> call.contains("/v1/balance_transactions") ? Fault.FORBIDDEN : Fault.NONE);
    shop.deliverWebhooks();

    shop.advanceMinutes(3);

    assertThat(findings())
        .map(finding -> finding.type() + " " + finding.amountMinor())
        .containsExactly("REFUND_POSSIBLY_RELEASE 400");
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

  private void placeAgainAndClaim(long amountMinor) {
    order = shop.placeOrder();
    shop.services.orders.markPaid(
        TenantScope.of(TestedOrders.TENANT),
        new PaymentFact(provider, paymentRef, order, amountMinor, "EUR"),
        Arrival.byApi());
  }

  private List<MoneyFinding> findings() {
    ReconciliationReport report =
        new ReconciliationReport(shop.services.transactions.entityManager);
    return shop.services.transactions.commit(() -> report.findings(null));
  }

  /** Stripe's API fails from then on, because it would show the original metadata. */
  private void deliverWebhooksWith(JsonObject metadata) {
    shop.stripeApi.injectFaults(call -> Fault.ERROR_BEFORE_EFFECT);
    for (JsonObject event : shop.stripe.takeWebhooks()) {
      shop.deliver(Json.createPointer("/data/object/metadata").add(event, metadata));
    }
  }

  private void endHold(int capturedMinor) {
    if (capturedMinor == 0) {
      cancelByStaff();
    } else {
      captureByStaff(capturedMinor);
    }
  }

  private long journalBalance() {
    return new Accountant(shop).closeBooks().stream().mapToLong(JournalEntry::amountMinor).sum();
  }
}
