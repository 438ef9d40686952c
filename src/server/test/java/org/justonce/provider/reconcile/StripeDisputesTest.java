package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.provider.reconcile.TestedShop.ORDER_TOTAL;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests disputes that are appealed, or whose funds Stripe reinstates before the verdict. */
@Tag("landing")
class StripeDisputesTest extends StripeShopFixture {

  private String openAndReinstate(String intent, String status) {
    String dispute = stripe.openDispute(intent);
    stripe.updateDispute(dispute, status);
    stripe.moveDisputedFunds(dispute);
    return dispute;
  }

  private void assertDisputed(int amountMinor) {
    assertThat(order().getInt("disputedMinor")).isEqualTo(amountMinor);
    assertThat(
            shop.services.queryStrings(
                "SELECT COALESCE(SUM(amount_minor), 0) FROM journal_entry WHERE order_id = ?",
                order))
        .as("the order's money in the journal")
        .containsExactly(String.valueOf(ORDER_TOTAL - amountMinor));
  }

  private List<String> disputeEvents() {
    return shop.services.eventTypes(order).stream()
        .filter(type -> type.contains("dispute"))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"needs_response", "under_review", "warning_under_review"})
  void reinstatedFundsAreNoLongerDisputedInAnyOpenStatus(String status) {
    openAndReinstate(pay(), status);
    shop.deliverWebhooks();
    assertDisputed(0);
  }

  @Test
  void theWinThatFollowsBooksNothingMoreAndAllowsRefunds() {
    String intent = pay();
    String dispute = openAndReinstate(intent, "under_review");
    shop.deliverWebhooks();
    shop.refund(order, 100, "early", null);
    assertThat(shop.refunds(order)).as("refunds before the verdict").isEmpty();

    stripe.closeDispute(dispute, ORDER_TOTAL);
    shop.deliverWebhooks();

    assertDisputed(0);
    assertThat(disputeEvents()).containsExactly("order.disputed", "order.dispute-won");
    shop.refund(order, 400, "late", null);
    shop.runJobs();
    assertThat(stripe.refundedAmount(intent, "succeeded")).isEqualTo(400);
  }

  @Test
  void pollingFindsTheReinstatementTheSecondWithdrawalAndTheLoss() {
    String dispute = openAndReinstate(pay(), "under_review");
    shop.advanceTime(4, Duration.ofMinutes(5));
    assertDisputed(0);

    stripe.moveDisputedFunds(dispute);
    shop.advanceTime(4, Duration.ofMinutes(5));
    assertDisputed(ORDER_TOTAL);
    assertThat(order().getInt("owedMinor")).isZero();

    stripe.closeDispute(dispute, 0);
    shop.advanceTime(4, Duration.ofMinutes(5));
    assertDisputed(ORDER_TOTAL);
    assertThat(disputeEvents())
        .containsExactly(
            "order.disputed", "order.dispute-won", "order.disputed", "order.dispute-lost");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, ORDER_TOTAL})
  void aDisputeStaysOpenDuringAnAppealAndEndsWithItsVerdict(int wonMinor) {
    String dispute = stripe.openDispute(pay());
    for (String status : List.of("under_review", "appeal_needs_response", "appeal_under_review")) {
      shop.clock.advance(Duration.ofSeconds(1));
      stripe.updateDispute(dispute, status);
      shop.deliverWebhooks();
      assertDisputed(ORDER_TOTAL);
    }
    assertThat(shop.providerEventReasons()).as("events that need an operator").isEmpty();

    stripe.closeDispute(dispute, wonMinor);
    shop.deliverWebhooks();

    assertDisputed(ORDER_TOTAL - wonMinor);
    assertThat(disputeEvents())
        .containsExactly(
            "order.disputed", wonMinor == 0 ? "order.dispute-lost" : "order.dispute-won");
  }

  @Test
  void aLostDisputeThatIsWonOnAppealReturnsItsMoney() {
    String dispute = stripe.openDispute(pay());
    stripe.closeDispute(dispute, 0);
    shop.clock.advance(Duration.ofSeconds(1));
    stripe.updateDispute(dispute, "appeal_under_review");
    shop.deliverWebhooks();
    assertDisputed(ORDER_TOTAL);

    shop.clock.advance(Duration.ofSeconds(1));
    stripe.closeDispute(dispute, ORDER_TOTAL);
    shop.deliverWebhooks();

    assertDisputed(0);
    assertThat(shop.providerEventReasons()).as("events that need an operator").isEmpty();
  }

  /** The steps follow a reinstatement. A number is the verdict, with the amount that is won. */
  @ParameterizedTest
  @CsvSource({
    "wait, 0, 0",
    "move, 1300, 0",
    "wait move, 1300, 0",
    "move move, 0, 0",
    "0, 1300, 1300",
    "move 0, 1300, 1300",
    "wait move wait 400, 900, 900",
    "move 1300, 0, 0"
  })
  void eventsMayArriveTwiceAndInAnyOrder(String steps, int disputedMinor, int owedMinor) {
    for (int seed = 0; seed < 4; seed++) {
      order = shop.placeOrder();
      sessionId = shop.openPaymentPage(order).orElseThrow();
      String dispute = openAndReinstate(pay(), "under_review");
      for (String step : steps.split(" ", -1)) {
        switch (step) {
          case "wait" -> shop.clock.advance(Duration.ofSeconds(1));
          case "move" -> stripe.moveDisputedFunds(dispute);
          default -> stripe.closeDispute(dispute, Integer.parseInt(step));
        }
      }
      List<JsonObject> events = new ArrayList<>(stripe.takeWebhooks());
      if (seed == 1) {
        Collections.reverse(events);
      } else if (seed > 1) {
        events.addAll(List.copyOf(events));
        Collections.shuffle(events, new Random(seed));
      }
      events.forEach(shop::deliver);

      assertDisputed(disputedMinor);
      assertThat(order().getInt("owedMinor")).isEqualTo(owedMinor);
    }
  }
}
