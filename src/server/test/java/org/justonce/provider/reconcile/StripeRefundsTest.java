package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.admin.approval.DualControl;
import org.justonce.admin.approval.TestedApprovalServices;
import org.justonce.correction.ResolutionResult;
import org.justonce.fixture.Rivals;
import org.justonce.order.UngatedCommands;
import org.justonce.payment.Decision;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.platform.ProblemException;
import org.justonce.refund.RefundRequest;
import org.justonce.refund.RefundResult;
import org.justonce.security.ApiClient;
import org.justonce.security.Roles;
import org.justonce.security.TestedCaller;
import org.justonce.stripe.StripeApi.Fault;

/** Tests Stripe refunds and disputes when webhooks or calls fail or the database is restored. */
class StripeRefundsTest extends StripeShopFixture {

  private static final Decision OPERATOR_DECISION =
      new Decision("operator", "the customer has called");

  private JsonObject firstRefund() {
    return shop.refunds(order).get(0);
  }

  private RefundResult markFailed() {
    return decideAsOperator(false);
  }

  private RefundResult decideAsOperator(boolean isRefunded) {
    ApiClient operator = new ApiClient("operator", null, Set.of(Roles.OPS), "operator", "test");
    DualControl dualControl =
        TestedApprovalServices.of(shop.services, shop.providers, shop.onDemandLookups, null, null)
            .dualControl();
    return TestedCaller.runAs(
            operator,
            () ->
                dualControl.resolveRefund(
                    firstRefund().getString("id"),
                    UngatedCommands.recordOf(isRefunded, null),
                    OPERATOR_DECISION))
        .result()
        .orElseThrow();
  }

  @ParameterizedTest
  @EnumSource(names = {"RESPONSE_LOST", "ERROR_AFTER_EFFECT", "FINISHED_LATE", "RATE_LIMITED"})
  void aRefundWhoseOutcomeIsUnknownIsMadeOnce(Fault fault) {
    String intent = pay();
    shop.stripeApi.failNext(fault);
    shop.refund(order, 400, null, null);
    shop.advanceTime(6, Duration.ofMinutes(3));

    assertThat(stripe.refundedAmount(intent, "succeeded")).isEqualTo(400);
    assertThat(order().getInt("refundedMinor")).isEqualTo(400);
    assertThat(firstRefund().getString("status")).isEqualTo("DONE");
  }

  @Test
  void anOperatorDecidesOnceTheIdempotencyKeyMayHaveExpired() {
    String intent = pay();
    shop.stripeApi.failNext(Fault.ERROR_BEFORE_EFFECT);
    shop.refund(order, 400, null, null);
    shop.advanceTime(3, Duration.ofHours(11));
    assertThat(markFailed()).isInstanceOf(RefundResult.Refused.class);

    shop.advanceTime(1, Duration.ofHours(3));
    assertThat(stripe.refunds(intent)).isEmpty();
    assertThat(firstRefund().getBoolean("needsOperator")).isTrue();
    assertThat(markFailed()).isInstanceOf(RefundResult.Accepted.class);
  }

  @Test
  void aRefundWhoseKeyAnEarlierReleaseChangedIsLookedUpButNotSent() {
    pay();
    shop.refund(order, 400, null, null);
    shop.clock.database.execute("UPDATE refund SET key_number = 1");
    shop.advanceMinutes(2);

    assertThat(shop.stripeApi.calls())
        .contains("GET /v1/refunds")
        .doesNotContain("POST /v1/refunds");
  }

  @Test
  void twoRefundsUnderOneIdBothCountAndRaiseAnAlert() {
    String intent = pay();
    shop.refund(order, 400, null, null);
    shop.runJobs();
    shop.deliverWebhooks();
    stripe.refund(intent, 400, "succeeded", Map.of("refundId", firstRefund().getString("id")));
    shop.deliverWebhooks();

    assertThat(order().getInt("refundedMinor")).isEqualTo(800);
    assertThat(shop.providerEventReasons()).containsExactly("refund-doubled");
  }

  @ParameterizedTest
  @CsvSource({"400, R-1, , 0", "400, , key-1, 0", "1300, R-1, , 1", "400, , key-1, 1"})
  void aRequestThatIsRepeatedAfterARestoreFindsItsRefund(
      int amount, String reference, String key, int polls) {
    String intent = pay();
    shop.backUpDatabase();
    shop.refund(order, amount, reference, key);
    shop.advanceTime(2, Duration.ofDays(2));
    shop.restoreDatabase();
    shop.advanceMinutes(polls);
    shop.refund(order, amount, reference, key);
    shop.runJobs();

    assertThat(stripe.refunds(intent)).hasSize(1);
    assertThat(firstRefund().getString("status")).isEqualTo("DONE");
    assertThat(order().getInt("refundedMinor")).isEqualTo(amount);
  }

  @ParameterizedTest
  @CsvSource({", ,", "key-1, key-2,", "key-1, key-2, R-2"})
  void aRefundOfTheSameAmountWithANewIdAfterARestoreWaitsForAnOperator(
      String key, String newKey, String newReference) {
    String intent = pay();
    shop.backUpDatabase();
    shop.refund(order, 400, null, key);
    shop.runJobs();
    shop.restoreDatabase();

    shop.refund(order, 400, newReference, newKey);
    shop.runJobs();

    assertThat(stripe.refunds(intent)).hasSize(1);
    assertThat(firstRefund().getBoolean("needsOperator")).isTrue();
    decideAsOperator(true);
    assertThat(order().getInt("refundedMinor")).isEqualTo(400);
  }

  @Test
  void anOperatorCannotFailARefundThatIsPendingAtStripeOrCannotBeLookedUp() {
    pay();
    shop.stripeApi.failNext(Fault.STAYS_PENDING);
    shop.refund(order, 400, null, null);
    shop.runJobs();

    assertThat(markFailed()).isInstanceOf(RefundResult.Refused.class);
    shop.stripeApi.injectFaults(call -> Fault.RESPONSE_LOST);
    assertThatThrownBy(this::markFailed).isInstanceOf(ProblemException.class);
    assertThat(firstRefund().getString("status")).isEqualTo("PENDING");
  }

  @Test
  void aPendingRefundIsLookedUpWithoutEventsAndRecordsItsFailureCode() {
    pay();
    shop.stripeApi.injectFaults(
        call -> call.endsWith("events") ? Fault.FORBIDDEN : Fault.STAYS_PENDING);
    shop.advanceTime(1, Duration.ofMinutes(17));
    shop.refund(order, 400, null, null);
    shop.runJobs();
    stripe.endRefund(firstRefund().getString("refundRef"), false);
    shop.advanceMinutes(3);

    assertThat(firstRefund().getString("failure")).isEqualTo("expired_or_canceled_card");
  }

  @Test
  void aPendingDashboardRefundReducesTheRefundableAmountUntilItFails() {
    String pendingRefund = stripe.refund(pay(), 1000, "pending", Map.of());
    shop.deliverWebhooks();
    assertThat(shop.refund(order, 301, null, null)).isInstanceOf(RefundResult.Refused.class);
    assertThat(order().getInt("refundedMinor")).isZero();

    stripe.endRefund(pendingRefund, false);
    shop.deliverWebhooks();
    assertThat(shop.refund(order, 1300, null, null)).isInstanceOf(RefundResult.Accepted.class);
  }

  @ParameterizedTest
  @CsvSource({"400, true", "400, false", "1300, true", "1300, false"})
  void theDisputedAmountIsTheNetWithdrawalInAnyEventOrder(int reinstatedMinor, boolean isReversed) {
    String intent = pay();
    stripe.refund(intent, 400, "succeeded", Map.of());
    String dispute = stripe.openDispute(intent);
    stripe.closeDispute(dispute, 0);
    shop.clock.advance(Duration.ofDays(1));
    stripe.closeDispute(dispute, reinstatedMinor);
    List<JsonObject> events = new ArrayList<>(stripe.takeWebhooks());
    if (isReversed) {
      Collections.reverse(events);
    }
    events.forEach(shop::deliver);

    assertThat(order().getInt("disputedMinor")).isEqualTo(TestedShop.ORDER_TOTAL - reinstatedMinor);
  }

  @ParameterizedTest
  @CsvSource({"true, 1300", "false, 0"})
  void aPreventedDisputeIsBookedWithTheAmountThatStripeWithdrew(
      boolean withdraws, int disputedMinor) {
    stripe.closeDisputeAsPrevented(stripe.openDispute(pay()), withdraws);
    shop.deliverWebhooks();
    assertThat(order().getInt("disputedMinor")).isEqualTo(disputedMinor);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aConnectedAccountIsNamedInEveryCallAndThePlatformsEarlierPaymentsAreStillRefunded(
      boolean isConnected) {
    shop.reset(
        List.of("stripe"), Map.of("stripe.account", "acct_shop", "stripe.open-on", "account"));
    shop.stripeApi.requireAccountHeader("acct_shop");
    order = shop.placeOrder();
    String intent = shop.stripe.pay(shop.openPaymentPage(order).orElseThrow());
    shop.advanceMinutes(4);
    assertThat(shop.providerEventReasons())
        .as("found by polling")
        .containsExactly("webhook-missed");
    shop.stripeApi.requireAccountHeader(isConnected ? "acct_shop" : null);
    shop.refund(order, 400, null, null);
    shop.runJobs();
    assertThat(shop.stripe.refundedAmount(intent, "succeeded")).isEqualTo(400);
  }

  @Test
  void aRefundOfAnUnappliedPaymentThatFailedBeforeARestoreDoesNotFailTheNext() {
    shop.cancel(order);
    String intent = pay();
    String payment = shop.services.queryStrings("SELECT id FROM payment").get(0);
    shop.backUpDatabase();
    shop.services.ungated.refundUnapplied(payment, OPERATOR_DECISION);
    shop.runJobs();
    stripe.endRefund(stripe.refunds(intent).get(0).getString("id"), false);
    shop.restoreDatabase();
    shop.deliverWebhooks();
    shop.services.ungated.refundUnapplied(payment, OPERATOR_DECISION);
    shop.runJobs();
    assertThat(stripe.refundedAmount(intent, "succeeded")).isEqualTo(TestedShop.ORDER_TOTAL);
  }

  @Test
  void anUnappliedPaymentIsRefundedOnceAndPaysNoOrderMeanwhile() {
    shop.cancel(order);
    String intent = pay();
    String payment = shop.services.queryStrings("SELECT id FROM payment").get(0);
    try (Rivals operatorThreads = new Rivals()) {
      assertThat(
              operatorThreads.race(
                  4,
                  () ->
                      shop.services
                          .ungated
                          .refundUnapplied(payment, OPERATOR_DECISION)
                          .getClass()
                          .getSimpleName()))
          .containsExactlyInAnyOrder("Accepted", "Repeated", "Repeated", "Repeated");
    }
    assertThat(
            shop.services.ungated.apply(payment, shop.placeOrder(), null, true, OPERATOR_DECISION))
        .isInstanceOf(ResolutionResult.Refused.class);
    shop.runJobs();

    assertThat(stripe.refundedAmount(intent, "succeeded")).isEqualTo(TestedShop.ORDER_TOTAL);
    assertThat(shop.services.queryStrings("SELECT status FROM payment"))
        .containsExactly("REFUNDED");
    assertThat(shop.services.ungated.refundUnapplied(payment, OPERATOR_DECISION))
        .isInstanceOf(RefundResult.Repeated.class);
  }

  @Test
  void refundsOfDifferentOrdersAreBookedConcurrentlyWithoutADeadlock() {
    List<String> orders = Stream.generate(shop::placeOrder).limit(8).toList();
    orders.forEach(orderId -> stripe.pay(shop.openPaymentPage(orderId).orElseThrow()));
    shop.deliverWebhooks();

    try (Rivals threads = new Rivals()) {
      for (int round = 0; round < 5; round++) {
        orders.forEach(orderId -> shop.refund(orderId, 100, null, null));
        Queue<RefundRequest> pendingRefunds =
            new ConcurrentLinkedQueue<>(
                shop
                    .services
                    .queryStrings("SELECT id FROM refund WHERE status = 'PENDING'")
                    .stream()
                    .flatMap(id -> shop.services.refundOutcomes.findPending(id).stream())
                    .toList());
        threads.race(
            8,
            () -> {
              RefundRequest request = pendingRefunds.remove();
              shop.services.refundOutcomes.recordResponse(
                  request, "re_" + request.id(), RefundStatus.DONE, null);
              return request;
            });
      }
    }

    assertThat(shop.services.queryStrings("SELECT status FROM refund"))
        .hasSize(40)
        .containsOnly("DONE");
  }
}
