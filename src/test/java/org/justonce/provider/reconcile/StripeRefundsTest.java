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
import org.justonce.admin.approval.TestedGate;
import org.justonce.order.RefundResult;
import org.justonce.order.ResolutionResult;
import org.justonce.order.value.Decision;
import org.justonce.order.value.RefundRequest;
import org.justonce.order.value.RefundStatus;
import org.justonce.platform.ProblemException;
import org.justonce.platform.Rivals;
import org.justonce.security.ApiClient;
import org.justonce.security.Roles;
import org.justonce.security.TestedCaller;
import org.justonce.stripe.StripeApi.Fault;

/** Tests Stripe refunds and disputes when webhooks or calls fail or the database is restored. */
class StripeRefundsTest extends StripeShopContract {

  private static final Decision DECISION = new Decision("operator", "the customer has called");

  private JsonObject firstRefund() {
    return shop.refunds(order).get(0);
  }

  private RefundResult markFailed() {
    return decideAsOperator(false);
  }

  private RefundResult decideAsOperator(boolean isRefunded) {
    ApiClient operator = new ApiClient("operator", null, Set.of(Roles.OPS), "operator", "test");
    DualControl dualControl =
        TestedGate.of(shop.books, shop.providers, shop.operator, null, null).money();
    return TestedCaller.as(
            operator,
            () -> dualControl.endRefund(firstRefund().getString("id"), isRefunded, null, DECISION))
        .result()
        .orElseThrow();
  }

  @ParameterizedTest
  @EnumSource(names = {"LOST", "FAILED_AFTER", "FINISHED_LATE", "RATE_LIMITED"})
  void aRefundWhoseOutcomeIsUnknownIsMadeOnce(Fault fault) {
    String intent = pay();
    shop.api.failNext(fault);
    shop.refund(order, 400, null, null);
    shop.pass(6, Duration.ofMinutes(3));

    assertThat(stripe.refunded(intent, "succeeded")).isEqualTo(400);
    assertThat(order().getInt("refundedMinor")).isEqualTo(400);
    assertThat(firstRefund().getString("status")).isEqualTo("DONE");
  }

  @Test
  void whenStripeMayHaveForgottenTheKeyAnOperatorDecides() {
    String intent = pay();
    shop.api.failNext(Fault.FAILED_BEFORE);
    shop.refund(order, 400, null, null);
    shop.pass(3, Duration.ofHours(11));
    assertThat(markFailed()).isInstanceOf(RefundResult.Refused.class);

    shop.pass(1, Duration.ofHours(3));
    assertThat(stripe.refunds(intent)).isEmpty();
    assertThat(firstRefund().getBoolean("needsOperator")).isTrue();
    assertThat(markFailed()).isInstanceOf(RefundResult.Accepted.class);
  }

  @Test
  void aRefundWhoseKeyAnEarlierReleaseChangedIsLookedUpButNotSent() {
    pay();
    shop.refund(order, 400, null, null);
    shop.clock.database.execute("UPDATE refund SET key_number = 1");
    shop.passMinutes(2);

    assertThat(shop.api.calls()).contains("GET /v1/refunds").doesNotContain("POST /v1/refunds");
  }

  @Test
  void twoRefundsUnderOneIdBothCountAndRaiseAnAlert() {
    String intent = pay();
    shop.refund(order, 400, null, null);
    shop.work();
    shop.deliverAll();
    stripe.refund(intent, 400, "succeeded", Map.of("refundId", firstRefund().getString("id")));
    shop.deliverAll();

    assertThat(order().getInt("refundedMinor")).isEqualTo(800);
    assertThat(shop.kept()).containsExactly("refund-doubled");
  }

  @ParameterizedTest
  @CsvSource({"400, R-1, , 0", "400, , key-1, 0", "1300, R-1, , 1", "400, , key-1, 1"})
  void aRequestThatIsRepeatedAfterARestoreFindsItsRefund(
      int amount, String reference, String key, int polls) {
    String intent = pay();
    shop.dump();
    shop.refund(order, amount, reference, key);
    shop.pass(2, Duration.ofDays(2));
    shop.restore();
    shop.passMinutes(polls);
    shop.refund(order, amount, reference, key);
    shop.work();

    assertThat(stripe.refunds(intent)).hasSize(1);
    assertThat(firstRefund().getString("status")).isEqualTo("DONE");
    assertThat(order().getInt("refundedMinor")).isEqualTo(amount);
  }

  @ParameterizedTest
  @CsvSource({", ,", "key-1, key-2,", "key-1, key-2, R-2"})
  void aRefundOfTheSameAmountWithANewIdAfterARestoreWaitsForAnOperator(
      String key, String newKey, String newReference) {
    String intent = pay();
    shop.dump();
    shop.refund(order, 400, null, key);
    shop.work();
    shop.restore();

    shop.refund(order, 400, newReference, newKey);
    shop.work();

    assertThat(stripe.refunds(intent)).hasSize(1);
    assertThat(firstRefund().getBoolean("needsOperator")).isTrue();
    decideAsOperator(true);
    assertThat(order().getInt("refundedMinor")).isEqualTo(400);
  }

  @Test
  void anOperatorCannotFailARefundThatStripeIsWorkingOnOrSaysNothingAbout() {
    pay();
    shop.api.failNext(Fault.SLOW);
    shop.refund(order, 400, null, null);
    shop.work();

    assertThat(markFailed()).isInstanceOf(RefundResult.Refused.class);
    shop.api.behave(call -> Fault.LOST);
    assertThatThrownBy(this::markFailed).isInstanceOf(ProblemException.class);
    assertThat(firstRefund().getString("status")).isEqualTo("PENDING");
  }

  @Test
  void aPendingRefundIsLookedUpWithoutEventsAndRecordsItsFailureCode() {
    pay();
    shop.api.behave(call -> call.endsWith("events") ? Fault.FORBIDDEN : Fault.SLOW);
    shop.pass(1, Duration.ofMinutes(17));
    shop.refund(order, 400, null, null);
    shop.work();
    stripe.endRefund(firstRefund().getString("refundRef"), false);
    shop.passMinutes(3);

    assertThat(firstRefund().getString("failure")).isEqualTo("expired_or_canceled_card");
  }

  @Test
  void aPendingRefundOfTheDashboardCountsAgainstTheLimitUntilItFails() {
    String pendingRefund = stripe.refund(pay(), 1000, "pending", Map.of());
    shop.deliverAll();
    assertThat(shop.refund(order, 301, null, null)).isInstanceOf(RefundResult.Refused.class);
    assertThat(order().getInt("refundedMinor")).isZero();

    stripe.endRefund(pendingRefund, false);
    shop.deliverAll();
    assertThat(shop.refund(order, 1300, null, null)).isInstanceOf(RefundResult.Accepted.class);
  }

  @ParameterizedTest
  @CsvSource({"400, true", "400, false", "1300, true", "1300, false"})
  void aDisputeCountsWithTheMoneyThatMovedInWhicheverOrderItsEventsCome(
      int reinstatedMinor, boolean isReversed) {
    String intent = pay();
    stripe.refund(intent, 400, "succeeded", Map.of());
    String dispute = stripe.dispute(intent);
    stripe.decide(dispute, 0);
    shop.clock.advance(Duration.ofDays(1));
    stripe.decide(dispute, reinstatedMinor);
    List<JsonObject> events = new ArrayList<>(stripe.takeWebhooks());
    if (isReversed) {
      Collections.reverse(events);
    }
    events.forEach(shop::deliver);

    assertThat(order().getInt("disputedMinor")).isEqualTo(TestedShop.TOTAL - reinstatedMinor);
  }

  @ParameterizedTest
  @CsvSource({"true, 1300", "false, 0"})
  void aPreventedDisputeCostsWhatWasWithdrawn(boolean withdraws, int disputedMinor) {
    stripe.prevent(stripe.dispute(pay()), withdraws);
    shop.deliverAll();
    assertThat(order().getInt("disputedMinor")).isEqualTo(disputedMinor);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aConnectedAccountIsNamedInEveryCallAndThePlatformsEarlierPaymentsAreStillRefunded(
      boolean isConnected) {
    shop.reset(List.of("stripe"), Map.of("stripe.account", "acct_shop"));
    shop.api.belongTo("acct_shop");
    order = shop.place();
    String intent = shop.stripe.pay(shop.open(order).orElseThrow());
    shop.passMinutes(4);
    assertThat(shop.kept()).as("found by polling").containsExactly("webhook-missed");
    shop.api.belongTo(isConnected ? "acct_shop" : null);
    shop.refund(order, 400, null, null);
    shop.work();
    assertThat(shop.stripe.refunded(intent, "succeeded")).isEqualTo(400);
  }

  @Test
  void aRefundOfAnUnappliedPaymentThatFailedBeforeARestoreDoesNotFailTheNext() {
    shop.cancel(order);
    String intent = pay();
    String payment = shop.books.strings("SELECT id FROM payment").get(0);
    shop.dump();
    shop.books.unapplied.refund(payment, DECISION);
    shop.work();
    stripe.endRefund(stripe.refunds(intent).get(0).getString("id"), false);
    shop.restore();
    shop.deliverAll();
    shop.books.unapplied.refund(payment, DECISION);
    shop.work();
    assertThat(stripe.refunded(intent, "succeeded")).isEqualTo(TestedShop.TOTAL);
  }

  @Test
  void anUnappliedPaymentIsRefundedOnceAndPaysNoOrderMeanwhile() {
    shop.cancel(order);
    String intent = pay();
    String payment = shop.books.strings("SELECT id FROM payment").get(0);
    try (Rivals operators = new Rivals()) {
      assertThat(
              operators.race(
                  4,
                  () -> shop.books.unapplied.refund(payment, DECISION).getClass().getSimpleName()))
          .containsExactlyInAnyOrder("Accepted", "Repeated", "Repeated", "Repeated");
    }
    assertThat(shop.books.resolutions.apply(payment, shop.place(), null, true, DECISION))
        .isInstanceOf(ResolutionResult.Refused.class);
    shop.work();

    assertThat(stripe.refunded(intent, "succeeded")).isEqualTo(TestedShop.TOTAL);
    assertThat(shop.books.strings("SELECT status FROM payment")).containsExactly("REFUNDED");
    assertThat(shop.books.unapplied.refund(payment, DECISION))
        .isInstanceOf(RefundResult.Repeated.class);
  }

  @Test
  void refundsOfDifferentOrdersAreBookedAtOnceWithoutADeadlock() {
    List<String> orders = Stream.generate(shop::place).limit(8).toList();
    orders.forEach(orderId -> stripe.pay(shop.open(orderId).orElseThrow()));
    shop.deliverAll();

    try (Rivals threads = new Rivals()) {
      for (int round = 0; round < 5; round++) {
        orders.forEach(orderId -> shop.refund(orderId, 100, null, null));
        Queue<RefundRequest> pendingRefunds =
            new ConcurrentLinkedQueue<>(
                shop.books.strings("SELECT id FROM refund WHERE status = 'PENDING'").stream()
                    .flatMap(id -> shop.books.refundOutcomes.pending(id).stream())
                    .toList());
        threads.race(
            8,
            () -> {
              RefundRequest request = pendingRefunds.remove();
              shop.books.refundOutcomes.recordResponse(
                  request, "re_" + request.id(), RefundStatus.DONE, null);
              return request;
            });
      }
    }

    assertThat(shop.books.strings("SELECT status FROM refund")).hasSize(40).containsOnly("DONE");
  }
}
