package org.justonce.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.order.TestedOrders.TENANT;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.application.TenantScope;
import org.justonce.order.id.EventIds;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.AskRefund;
import org.justonce.order.value.Decision;
import org.justonce.order.value.Door;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.PaymentReversalFact.Change;
import org.justonce.order.value.PaymentReversalResult;
import org.justonce.order.value.PlaceOrder;
import org.justonce.order.value.RefundRequest;
import org.justonce.order.value.RefundStatus;
import org.justonce.platform.OnEachDatabase;
import org.justonce.platform.OnEachDatabase.BeforeDatabase;
import org.justonce.platform.Rivals;
import org.justonce.platform.TestDatabase;

/** Tests refunds and disputes of an order that was paid with 200 minor units. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
class RefundServiceTest {

  private static final Decision DECISION = new Decision("operator", "transferred");

  private TestedOrders shop;
  private String sku;
  private String order;

  @BeforeDatabase
  void wire(TestDatabase database) {
    shop = new TestedOrders(database);
  }

  @BeforeEach
  void sell() {
    sku = shop.product(10);
    order = shop.place(sku, 2, false);
    shop.orders.markPaid(TenantScope.of(TENANT), payment(200), Arrival.byApi());
  }

  private PaymentFact payment(long amountMinor) {
    return new PaymentFact("demo", "pay-" + order, order, amountMinor, "EUR");
  }

  private RefundResult request(long amountMinor, String reference, PlaceOrder.Line... returned) {
    return shop.refunds.request(
        TenantScope.of(TENANT),
        order,
        new AskRefund(amountMinor, null, reference, List.of(returned)),
        Arrival.byApi());
  }

  private RefundRequest pendingRefund(long amountMinor) {
    Refund refund = ((RefundResult.Accepted) request(amountMinor, null)).parts().get(0);
    return shop.refundOutcomes.pending(refund.id()).orElseThrow();
  }

  private static String outcome(RefundResult result) {
    return result instanceof RefundResult.Refused rejected
        ? rejected.refusal().problem().code()
        : result.getClass().getSimpleName();
  }

  private PaymentReversalResult report(Change change, String reference, long amountMinor) {
    PaymentReversalFact fact =
        new PaymentReversalFact(change, payment(amountMinor), reference + order, null);
    return shop.transactions.commit(
        () -> shop.reversals.record(fact, new Arrival(Door.CALLBACK, "delivery", null)));
  }

  private JsonObject stored(RefundRequest refund) {
    return shop.refunds.find(refund.id()).orElseThrow().view().json();
  }

  private int refunded() {
    return shop.order(order).getInt("refundedMinor");
  }

  @Test
  void concurrentRefundsTakeNoMoreThanWasPaid() {
    try (Rivals callers = new Rivals()) {
      assertThat(callers.race(8, () -> outcome(request(40, null))))
          .containsOnly("Accepted", "refund-too-high")
          .filteredOn("Accepted"::equals)
          .hasSize(5);
    }
  }

  @Test
  void aReferenceIdentifiesARefund() {
    assertThat(outcome(request(30, "R-1"))).isEqualTo("Accepted");
    assertThat(outcome(request(30, "R-1"))).isEqualTo("Repeated");
    assertThat(outcome(request(31, "R-1"))).isEqualTo("refund-reference-used");
    assertThat(shop.refunds.ofOrder(TenantScope.of(TENANT), order).orElseThrow()).hasSize(1);
  }

  @Test
  void returnedUnitsAreRestockedOnceAndNoMoreThanWereSold() {
    request(30, "R-1", new PlaceOrder.Line(sku, 1));
    request(30, "R-1", new PlaceOrder.Line(sku, 1));

    assertThat(outcome(request(30, "R-2", new PlaceOrder.Line(sku, 2))))
        .isEqualTo("return-too-high");
    assertThat(shop.available(sku)).isEqualTo(9);
  }

  @Test
  void onlyAPaidOrderOfTheCallerIsRefunded() {
    AskRefund command = new AskRefund(1, null, null, List.of());
    assertThat(
            outcome(
                shop.refunds.request(TenantScope.of("globex"), order, command, Arrival.byApi())))
        .isEqualTo("order-not-found");

    order = shop.place(sku, 1, false);
    assertThat(outcome(request(1, null))).isEqualTo("order-state-conflict");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theProvidersResponseAndItsWebhookAreOneRefund(boolean isWebhookFirst) {
    RefundRequest refund = pendingRefund(30);
    if (isWebhookFirst) {
      report(Change.REFUNDED, "re", 30);
    }
    shop.refundOutcomes.recordResponse(refund, "re" + order, RefundStatus.DONE, null);
    report(Change.REFUNDED, "re", 30);

    assertThat(stored(refund).getString("status")).isEqualTo("DONE");
    assertThat(refunded()).isEqualTo(30);
    assertThat(shop.events(order)).containsOnlyOnce("order.refunded");
  }

  @Test
  void theEventIdOfAFirstLossDoesNotDependOnEarlierDisputeStates() {
    report(Change.DISPUTED, "dp", 50);
    report(Change.DISPUTE_WON, "dp", 50);
    report(Change.DISPUTE_LOST, "dp", 200);
    PaymentReversalFact lost =
        new PaymentReversalFact(Change.DISPUTE_LOST, payment(200), "dp" + order, null);
    assertThat(shop.strings("SELECT id FROM outbox WHERE stream = ?", order))
        .contains(EventIds.of(order, "order.dispute-lost", lost, 0));
  }

  @Test
  void aDisputeThatReturnsToAnEarlierVerdictPublishesANewEvent() {
    List<Change> verdicts =
        List.of(Change.DISPUTE_LOST, Change.DISPUTE_WON, Change.DISPUTE_LOST, Change.DISPUTE_WON);
    verdicts.forEach(verdict -> report(verdict, "dp", 200));
    assertThat(shop.events(order).subList(2, 6))
        .isEqualTo(verdicts.stream().map(verdict -> "order." + verdict.code()).toList());
  }

  @Test
  void aRefundIsNotPublishedAgainWhenItsPaymentIsAppliedLater() {
    order = shop.place(sku, 2, false);
    report(Change.REFUNDED, "re", 30);
    shop.orders.markPaid(
        TenantScope.ALL, payment(199), new Arrival(Door.CALLBACK, "delivery", null));
    assertThat(refunded()).isZero();
    String payment =
        shop.strings("SELECT id FROM payment WHERE provider_ref = ?", "pay-" + order).get(0);
    shop.resolutions.apply(payment, order, null, true, DECISION);
    assertThat(refunded()).isEqualTo(30);
    assertThat(shop.events(order)).containsExactly("order.placed", "order.refunded", "order.paid");
  }

  @Test
  void aRefundStaysPendingWhenItsIdIsReportedForAnotherPayment() {
    RefundRequest refund = pendingRefund(30);
    String other = "second-" + order;
    shop.orders.markPaid(
        TenantScope.ALL,
        new PaymentFact("demo", other, order, 200, "EUR"),
        new Arrival(Door.QUEUE, "m", "{}"));
    PaymentReversalFact fact =
        new PaymentReversalFact(
            Change.REFUNDED,
            new PaymentFact("demo", other, order, 30, "EUR"),
            "re" + order,
            refund.id());
    shop.transactions.commit(() -> shop.reversals.record(fact, Arrival.byNobody()));
    assertThat(stored(refund).getString("status")).isEqualTo("PENDING");
  }

  @Test
  void aRejectedRefundFreesItsAmount() {
    RefundRequest refund = pendingRefund(200);
    shop.refundOutcomes.recordRejection(refund, "http-422");

    assertThat(stored(refund).getString("failure")).isEqualTo("http-422");
    assertThat(shop.events(order)).endsWith("order.refund-failed");
    assertThat(outcome(request(200, null))).isEqualTo("Accepted");
  }

  @ParameterizedTest
  @CsvSource({"REFUNDED, DONE, 30", "REFUND_FAILED, FAILED, 0"})
  void aPendingRefundEndsByAWebhookWithItsAmount(Change change, String status, int refundedMinor) {
    RefundRequest refund = pendingRefund(30);
    shop.refundOutcomes.recordResponse(refund, "re" + order, RefundStatus.PENDING, null);

    assertThat(report(change, "re", 20)).isEqualTo(PaymentReversalResult.OTHER_AMOUNT);
    assertThat(outcome(request(171, null))).isEqualTo("refund-too-high");
    assertThat(report(change, "re", 30)).isEqualTo(PaymentReversalResult.RECORDED);
    assertThat(stored(refund).getString("status")).isEqualTo(status);
    assertThat(refunded()).isEqualTo(refundedMinor);
  }

  @Test
  void aRefundThatGetsTheProvidersIdOfAnotherWaitsForAnOperator() {
    shop.refundOutcomes.recordResponse(pendingRefund(30), "re" + order, RefundStatus.DONE, null);
    RefundRequest second = pendingRefund(30);
    shop.refundOutcomes.recordResponse(second, "re" + order, RefundStatus.DONE, null);

    assertThat(stored(second).getBoolean("needsOperator")).isTrue();
    assertThat(refunded()).isEqualTo(30);
  }

  @Test
  void anOperatorDecidesOnceAndNotWhileTheRefundIsBeingSent() {
    RefundRequest refund = pendingRefund(30);
    assertThat(outcome(shop.refundOutcomes.decide(refund.id(), true, null, DECISION)))
        .isEqualTo("refund-state-conflict");
    shop.refundOutcomes.leaveToOperator(refund.id());

    assertThat(outcome(shop.refundOutcomes.decide(refund.id(), true, null, DECISION)))
        .isEqualTo("Accepted");
    assertThat(outcome(shop.refundOutcomes.decide(refund.id(), true, null, DECISION)))
        .isEqualTo("Repeated");
    assertThat(outcome(shop.refundOutcomes.decide(refund.id(), false, null, DECISION)))
        .isEqualTo("refund-state-conflict");
    report(Change.REFUNDED, "re", 30);
    assertThat(refunded()).isEqualTo(30);
  }

  @Test
  void aFailedRefundStaysFailedWhenItsSuccessIsReportedLate() {
    report(Change.REFUND_FAILED, "re", 30);
    report(Change.REFUNDED, "re", 30);

    assertThat(refunded()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"DISPUTE_WON, Accepted", "DISPUTE_LOST, refund-too-high"})
  void disputedMoneyIsRefundedOnlyAfterTheDisputeIsWon(Change verdict, String outcome) {
    report(Change.DISPUTED, "dp", 200);
    assertThat(outcome(request(1, null))).isEqualTo("refund-too-high");

    report(verdict, "dp", 200);
    report(Change.DISPUTED, "dp", 200);
    assertThat(outcome(request(200, null))).isEqualTo(outcome);
  }

  private void sellForGiftCardAndCard() {
    order = shop.place(sku, 2, true);
    shop.orders.markPaid(
        TenantScope.of(TENANT), new PaymentFact("gift", order, order, 50, "EUR"), Arrival.byApi());
    shop.orders.markPaid(TenantScope.of(TENANT), payment(150), Arrival.byApi());
  }

  private List<String> parts() {
    return shop.refunds.ofOrder(TenantScope.of(TENANT), order).orElseThrow().stream()
        .map(part -> part.provider() + " " + part.amountMinor())
        .toList();
  }

  private String payload(String type) {
    return shop.strings("SELECT payload FROM outbox WHERE stream = ? AND type = ?", order, type)
        .get(0);
  }

  @Test
  void aRefundIsSplitOverThePaymentsOnce() {
    sellForGiftCardAndCard();

    assertThat(outcome(request(201, "R-1"))).isEqualTo("refund-too-high");
    assertThat(outcome(request(180, "R-1", new PlaceOrder.Line(sku, 1)))).isEqualTo("Accepted");
    assertThat(outcome(request(180, "R-1", new PlaceOrder.Line(sku, 1)))).isEqualTo("Repeated");
    assertThat(parts()).containsExactlyInAnyOrder("gift 50", "demo 130");
    assertThat(shop.available(sku)).isEqualTo(7);
  }

  @Test
  void aRefundTakesOnlyFromThePaymentThatItNames() {
    sellForGiftCardAndCard();
    String card = shop.order(order).getJsonArray("payments").getJsonObject(1).getString("id");
    BiFunction<Integer, String, String> refund =
        (amount, payment) ->
            outcome(
                shop.refunds.request(
                    TenantScope.of(TENANT),
                    order,
                    new AskRefund(amount, null, null, List.of(), payment, null),
                    Arrival.byApi()));

    assertThat(refund.apply(151, card)).isEqualTo("refund-too-high");
    assertThat(refund.apply(30, order)).isEqualTo("payment-not-found");
    assertThat(refund.apply(30, card)).isEqualTo("Accepted");
    assertThat(parts()).containsExactly("demo 30");
  }

  @Test
  void goodsReturnedAfterAFullRefundAreRestockedWithoutAProviderCall() {
    report(Change.REFUNDED, "re", 200);
    Refund returned =
        ((RefundResult.Accepted) request(0, null, new PlaceOrder.Line(sku, 2))).parts().get(0);

    assertThat(shop.available(sku)).isEqualTo(10);
    assertThat(returned.isPending() || returned.isToBeSent()).isFalse();
  }

  @Test
  void eventsNameTheirRefundAndAPaidOrderSaysWhatIsRefundedAlready() {
    RefundRequest refund = pendingRefund(30);
    shop.refundOutcomes.recordResponse(refund, "re" + order, RefundStatus.DONE, null);
    assertThat(payload("order.refunded"))
        .contains("\"amountMinor\":30", "\"refundId\":\"" + refund.id());

    order = shop.place(sku, 2, false);
    report(Change.REFUNDED, new PaymentFact("demo", "pay-" + order, null, 20, "EUR"));
    shop.orders.markPaid(TenantScope.ALL, payment(200), new Arrival(Door.QUEUE, "m", "{}"));
    assertThat(payload("order.paid")).contains("\"paidMinor\":200", "\"refundedMinor\":20");
  }

  private PaymentReversalResult report(Change change, PaymentFact money) {
    return shop.transactions.commit(
        () ->
            shop.reversals.record(
                new PaymentReversalFact(change, money, order, null), Arrival.byNobody()));
  }

  @ParameterizedTest
  @CsvSource({
    "DISPUTED, 10, EUR, refund-too-high",
    "DISPUTED, 900, EUR, refund-too-high",
    "DISPUTE_LOST, 10, USD, refund-too-high",
    "INQUIRY, 200, EUR, Accepted"
  })
  void aDisputeOfAnyAmountOrCurrencyIsNotedAndHoldsRefundsButAnInquiryDoesNot(
      Change change, long amountMinor, String currency, String outcome) {
    assertThat(report(change, new PaymentFact("demo", "pay-" + order, null, amountMinor, currency)))
        .isEqualTo(PaymentReversalResult.RECORDED);

    assertThat(shop.strings("SELECT type FROM order_note WHERE order_id = ?", order))
        .containsExactly(change.code());
    assertThat(outcome(request(1, null))).isEqualTo(outcome);
  }

  @Test
  void aVerdictThatIsReportedSeveralTimesAtOnceIsAnnouncedOnce() {
    report(Change.DISPUTED, "dp", 200);
    try (Rivals webhooks = new Rivals()) {
      webhooks.race(8, () -> report(Change.DISPUTE_LOST, "dp", 200));
    }
    assertThat(shop.events(order)).containsOnlyOnce("order.dispute-lost");
  }

  @Test
  void aDisputeThatIsLostInPartCostsThatPart() {
    report(Change.DISPUTED, "dp", 200);
    report(Change.DISPUTE_LOST, "dp", 50);

    assertThat(shop.order(order).getInt("disputedMinor")).isEqualTo(50);
  }
}
