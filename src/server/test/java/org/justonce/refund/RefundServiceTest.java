package org.justonce.refund;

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
import org.justonce.business.TenantScope;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.OnEachDatabase.BeforeDatabase;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.TestDatabase;
import org.justonce.order.TestedOrders;
import org.justonce.order.UngatedCommands;
import org.justonce.order.command.PlaceOrder;
import org.justonce.order.event.EventIds;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.refund.booking.PaymentReversalResult;

/** Tests refunds and disputes of an order that was paid with 200 minor units. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
class RefundServiceTest {

  private static final Decision DECISION = new Decision("operator", "transferred");
  private static final TenantScope SCOPE = TenantScope.of(TENANT);

  private TestedOrders shop;
  private String sku;
  private String orderId;

  @BeforeDatabase
  void createServices(TestDatabase database) {
    shop = new TestedOrders(database);
  }

  @BeforeEach
  void placePaidOrder() {
    sku = shop.createProduct(10);
    orderId = shop.placeOrder(sku, 2, false);
    shop.orders.markPaid(SCOPE, payment(200), Arrival.byApi());
  }

  private PaymentFact payment(long amountMinor) {
    return new PaymentFact("demo", "pay-" + orderId, orderId, amountMinor, "EUR");
  }

  private RefundResult requestRefund(
      long amountMinor, String reference, PlaceOrder.Line... returnedLines) {
    return shop.refunds.request(
        SCOPE,
        orderId,
        new RefundOrder(amountMinor, null, reference, List.of(returnedLines))
            .withKey(UngatedCommands.newKey()),
        Arrival.byApi());
  }

  private RefundRequest pendingRefund(long amountMinor) {
    Refund refund = ((RefundResult.Accepted) requestRefund(amountMinor, null)).parts().get(0);
    return shop.refundOutcomes.findPending(refund.view().id()).orElseThrow();
  }

  private static String outcome(RefundResult result) {
    return result instanceof RefundResult.Refused rejected
        ? rejected.refusal().problem().code()
        : result.getClass().getSimpleName();
  }

  private PaymentReversalResult reportReversal(Change change, String reference, long amountMinor) {
    PaymentReversalFact fact =
        new PaymentReversalFact(change, payment(amountMinor), reference + orderId, null);
    return shop.transactions.commit(
        () -> shop.reversals.record(fact, new Arrival(Door.CALLBACK, "delivery", null)));
  }

  private JsonObject storedRefund(RefundRequest refund) {
    return shop.refunds.find(refund.id()).orElseThrow().view().json();
  }

  private int refundedMinor() {
    return shop.orderJson(orderId).getInt("refundedMinor");
  }

  @Test
  void concurrentRefundsTakeNoMoreThanWasPaid() {
    try (Rivals threads = new Rivals()) {
      assertThat(threads.race(8, () -> outcome(requestRefund(40, null))))
          .containsOnly("Accepted", "refund-too-high")
          .filteredOn("Accepted"::equals)
          .hasSize(5);
    }
  }

  @Test
  void aReferenceIdentifiesARefund() {
    assertThat(outcome(requestRefund(30, "R-1"))).isEqualTo("Accepted");
    assertThat(outcome(requestRefund(30, "R-1"))).isEqualTo("Repeated");
    assertThat(outcome(requestRefund(31, "R-1"))).isEqualTo("refund-reference-used");
    assertThat(shop.refunds.ofOrder(SCOPE, orderId).orElseThrow()).hasSize(1);
  }

  @Test
  void returnedUnitsAreRestockedOnceAndNoMoreThanWereSold() {
    requestRefund(30, "R-1", new PlaceOrder.Line(sku, 1));
    requestRefund(30, "R-1", new PlaceOrder.Line(sku, 1));

    assertThat(outcome(requestRefund(30, "R-2", new PlaceOrder.Line(sku, 2))))
        .isEqualTo("return-too-high");
    assertThat(shop.availableUnits(sku)).isEqualTo(9);
  }

  @Test
  void onlyAPaidOrderOfTheCallerIsRefunded() {
    RefundOrder command = new RefundOrder(1, null, "R-1", List.of());
    assertThat(
            outcome(
                shop.refunds.request(TenantScope.of("globex"), orderId, command, Arrival.byApi())))
        .isEqualTo("order-not-found");

    orderId = shop.placeOrder(sku, 1, false);
    assertThat(outcome(requestRefund(1, null))).isEqualTo("order-state-conflict");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theProvidersResponseAndItsWebhookAreOneRefund(boolean isWebhookFirst) {
    RefundRequest refund = pendingRefund(30);
    if (isWebhookFirst) {
      reportReversal(Change.REFUNDED, "re", 30);
    }
    shop.refundOutcomes.recordResponse(refund, "re" + orderId, RefundStatus.DONE, null);
    reportReversal(Change.REFUNDED, "re", 30);

    assertThat(storedRefund(refund).getString("status")).isEqualTo("DONE");
    assertThat(refundedMinor()).isEqualTo(30);
    assertThat(shop.eventTypes(orderId)).containsOnlyOnce("order.refunded");
  }

  @Test
  void theEventIdOfAFirstLossDoesNotDependOnEarlierDisputeStates() {
    reportReversal(Change.DISPUTED, "dp", 50);
    reportReversal(Change.DISPUTE_WON, "dp", 50);
    reportReversal(Change.DISPUTE_LOST, "dp", 200);
    PaymentReversalFact lostDispute =
        new PaymentReversalFact(Change.DISPUTE_LOST, payment(200), "dp" + orderId, null);
    assertThat(shop.queryStrings("SELECT id FROM outbox WHERE stream = ?", orderId))
        .contains(EventIds.of(orderId, "order.dispute-lost", lostDispute, 0));
  }

  @Test
  void aDisputeThatReturnsToAnEarlierVerdictPublishesANewEvent() {
    List<Change> verdicts =
        List.of(Change.DISPUTE_LOST, Change.DISPUTE_WON, Change.DISPUTE_LOST, Change.DISPUTE_WON);
    verdicts.forEach(verdict -> reportReversal(verdict, "dp", 200));
    assertThat(shop.eventTypes(orderId).subList(2, 6))
        .isEqualTo(verdicts.stream().map(verdict -> "order." + verdict.code()).toList());
  }

  @Test
  void aRefundIsNotPublishedAgainWhenItsPaymentIsAppliedLater() {
    orderId = shop.placeOrder(sku, 2, false);
    reportReversal(Change.REFUNDED, "re", 30);
    shop.orders.markPaid(
        TenantScope.ALL, payment(199), new Arrival(Door.CALLBACK, "delivery", null));
    assertThat(refundedMinor()).isZero();
    String payment =
        shop.queryStrings("SELECT id FROM payment WHERE provider_ref = ?", "pay-" + orderId).get(0);
    shop.ungated.apply(payment, orderId, null, true, DECISION);
    assertThat(refundedMinor()).isEqualTo(30);
    assertThat(shop.eventTypes(orderId))
        .containsExactly("order.placed", "order.refunded", "order.paid");
  }

  @Test
  void aRefundStaysPendingWhenItsIdIsReportedForAnotherPayment() {
    RefundRequest refund = pendingRefund(30);
    String otherPaymentRef = "second-" + orderId;
    shop.orders.markPaid(
        TenantScope.ALL,
        new PaymentFact("demo", otherPaymentRef, orderId, 200, "EUR"),
        new Arrival(Door.QUEUE, "m", "{}"));
    PaymentReversalFact fact =
        new PaymentReversalFact(
            Change.REFUNDED,
            new PaymentFact("demo", otherPaymentRef, orderId, 30, "EUR"),
            "re" + orderId,
            refund.id());
    shop.transactions.commit(() -> shop.reversals.record(fact, Arrival.byNobody()));
    assertThat(storedRefund(refund).getString("status")).isEqualTo("PENDING");
  }

  @Test
  void aRejectedRefundFreesItsAmount() {
    RefundRequest refund = pendingRefund(200);
    shop.refundOutcomes.recordRejection(refund, "http-422");

    assertThat(storedRefund(refund).getString("failure")).isEqualTo("http-422");
    assertThat(shop.eventTypes(orderId)).endsWith("order.refund-failed");
    assertThat(outcome(requestRefund(200, null))).isEqualTo("Accepted");
  }

  @ParameterizedTest
  @CsvSource({"REFUNDED, DONE, 30", "REFUND_FAILED, FAILED, 0"})
  void onlyAWebhookWithTheMatchingAmountEndsAPendingRefund(
      Change change, String status, int refundedMinor) {
    RefundRequest refund = pendingRefund(30);
    shop.refundOutcomes.recordResponse(refund, "re" + orderId, RefundStatus.PENDING, null);

    assertThat(reportReversal(change, "re", 20)).isEqualTo(PaymentReversalResult.AMOUNT_MISMATCH);
    assertThat(outcome(requestRefund(171, null))).isEqualTo("refund-too-high");
    assertThat(reportReversal(change, "re", 30)).isEqualTo(PaymentReversalResult.RECORDED);
    assertThat(storedRefund(refund).getString("status")).isEqualTo(status);
    assertThat(refundedMinor()).isEqualTo(refundedMinor);
  }

  @Test
  void aRefundWithADuplicateProviderRefundIdWaitsForAnOperator() {
    shop.refundOutcomes.recordResponse(pendingRefund(30), "re" + orderId, RefundStatus.DONE, null);
    RefundRequest second = pendingRefund(30);
    shop.refundOutcomes.recordResponse(second, "re" + orderId, RefundStatus.DONE, null);

    assertThat(storedRefund(second).getBoolean("needsOperator")).isTrue();
    assertThat(refundedMinor()).isEqualTo(30);
  }

  @Test
  void anOperatorDecidesOnceAndNotWhileTheRefundIsBeingSent() {
    RefundRequest refund = pendingRefund(30);
    assertThat(outcome(shop.ungated.resolveRefund(refund.id(), true, null, DECISION)))
        .isEqualTo("refund-state-conflict");
    shop.refundOutcomes.leaveToOperator(refund.id());

    assertThat(outcome(shop.ungated.resolveRefund(refund.id(), true, null, DECISION)))
        .isEqualTo("Accepted");
    assertThat(outcome(shop.ungated.resolveRefund(refund.id(), true, null, DECISION)))
        .isEqualTo("Repeated");
    assertThat(outcome(shop.ungated.resolveRefund(refund.id(), false, null, DECISION)))
        .isEqualTo("refund-state-conflict");
    reportReversal(Change.REFUNDED, "re", 30);
    assertThat(refundedMinor()).isEqualTo(30);
  }

  @Test
  void aFailedRefundStaysFailedWhenItsSuccessIsReportedLate() {
    reportReversal(Change.REFUND_FAILED, "re", 30);
    reportReversal(Change.REFUNDED, "re", 30);

    assertThat(refundedMinor()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"DISPUTE_WON, Accepted", "DISPUTE_LOST, refund-too-high"})
  void disputedMoneyIsRefundedOnlyAfterTheDisputeIsWon(Change verdict, String outcome) {
    reportReversal(Change.DISPUTED, "dp", 200);
    assertThat(outcome(requestRefund(1, null))).isEqualTo("refund-too-high");

    reportReversal(verdict, "dp", 200);
    reportReversal(Change.DISPUTED, "dp", 200);
    assertThat(outcome(requestRefund(200, null))).isEqualTo(outcome);
  }

  private void placeOrderPaidByGiftCardAndCard() {
    orderId = shop.placeOrder(sku, 2, true);
    shop.orders.markPaid(
        SCOPE, new PaymentFact("gift", orderId, orderId, 50, "EUR"), Arrival.byApi());
    shop.orders.markPaid(SCOPE, payment(150), Arrival.byApi());
  }

  private List<String> refundParts() {
    return shop.refunds.ofOrder(SCOPE, orderId).orElseThrow().stream()
        .map(part -> part.view().provider() + " " + part.amountMinor())
        .toList();
  }

  private String eventPayload(String type) {
    return shop.queryStrings(
            "SELECT payload FROM outbox WHERE stream = ? AND type = ?", orderId, type)
        .get(0);
  }

  @Test
  void aRefundIsSplitOverThePaymentsOnce() {
    placeOrderPaidByGiftCardAndCard();

    assertThat(outcome(requestRefund(201, "R-1"))).isEqualTo("refund-too-high");
    assertThat(outcome(requestRefund(180, "R-1", new PlaceOrder.Line(sku, 1))))
        .isEqualTo("Accepted");
    assertThat(outcome(requestRefund(180, "R-1", new PlaceOrder.Line(sku, 1))))
        .isEqualTo("Repeated");
    assertThat(refundParts()).containsExactlyInAnyOrder("gift 50", "demo 130");
    assertThat(shop.availableUnits(sku)).isEqualTo(7);
  }

  @Test
  void aRefundTakesOnlyFromThePaymentThatItNames() {
    placeOrderPaidByGiftCardAndCard();
    String cardPaymentId =
        shop.orderJson(orderId).getJsonArray("payments").getJsonObject(1).getString("id");
    BiFunction<Integer, String, String> refund =
        (amount, payment) ->
            outcome(
                shop.refunds.request(
                    SCOPE,
                    orderId,
                    new RefundOrder(
                        amount, null, null, List.of(), payment, UngatedCommands.newKey()),
                    Arrival.byApi()));

    assertThat(refund.apply(151, cardPaymentId)).isEqualTo("refund-too-high");
    assertThat(refund.apply(30, orderId)).isEqualTo("payment-not-found");
    assertThat(refund.apply(30, cardPaymentId)).isEqualTo("Accepted");
    assertThat(refundParts()).containsExactly("demo 30");
  }

  @Test
  void goodsReturnedAfterAFullRefundAreRestockedWithoutAProviderCall() {
    reportReversal(Change.REFUNDED, "re", 200);
    Refund refund =
        ((RefundResult.Accepted) requestRefund(0, null, new PlaceOrder.Line(sku, 2)))
            .parts()
            .get(0);

    assertThat(shop.availableUnits(sku)).isEqualTo(10);
    assertThat(refund.isPending() || refund.isToBeSent()).isFalse();
  }

  @Test
  void theRefundEventHasTheRefundIdAndThePaidEventHasEarlierRefunds() {
    RefundRequest refund = pendingRefund(30);
    shop.refundOutcomes.recordResponse(refund, "re" + orderId, RefundStatus.DONE, null);
    assertThat(eventPayload("order.refunded"))
        .contains("\"amountMinor\":30", "\"refundId\":\"" + refund.id());

    orderId = shop.placeOrder(sku, 2, false);
    reportReversal(Change.REFUNDED, new PaymentFact("demo", "pay-" + orderId, null, 20, "EUR"));
    shop.orders.markPaid(TenantScope.ALL, payment(200), new Arrival(Door.QUEUE, "m", "{}"));
    assertThat(eventPayload("order.paid")).contains("\"paidMinor\":200", "\"refundedMinor\":20");
  }

  private PaymentReversalResult reportReversal(Change change, PaymentFact payment) {
    return shop.transactions.commit(
        () ->
            shop.reversals.record(
                new PaymentReversalFact(change, payment, orderId, null), Arrival.byNobody()));
  }

  @ParameterizedTest
  @CsvSource({
    "DISPUTED, 10, EUR, refund-too-high",
    "DISPUTED, 900, EUR, refund-too-high",
    "DISPUTE_LOST, 10, USD, refund-too-high",
    "INQUIRY, 200, EUR, Accepted"
  })
  void disputesAndInquiriesAddAnOrderNoteButOnlyDisputesBlockRefunds(
      Change change, long amountMinor, String currency, String outcome) {
    assertThat(
            reportReversal(
                change, new PaymentFact("demo", "pay-" + orderId, null, amountMinor, currency)))
        .isEqualTo(PaymentReversalResult.RECORDED);

    assertThat(shop.queryStrings("SELECT type FROM order_note WHERE order_id = ?", orderId))
        .containsExactly(change.code());
    assertThat(outcome(requestRefund(1, null))).isEqualTo(outcome);
  }

  @Test
  void aLostDisputeThatIsReportedConcurrentlyPublishesOneEvent() {
    reportReversal(Change.DISPUTED, "dp", 200);
    try (Rivals threads = new Rivals()) {
      threads.race(8, () -> reportReversal(Change.DISPUTE_LOST, "dp", 200));
    }
    assertThat(shop.eventTypes(orderId)).containsOnlyOnce("order.dispute-lost");
  }

  @Test
  void onlyTheLostAmountOfAPartlyLostDisputeCountsAsDisputed() {
    reportReversal(Change.DISPUTED, "dp", 200);
    reportReversal(Change.DISPUTE_LOST, "dp", 50);

    assertThat(shop.orderJson(orderId).getInt("disputedMinor")).isEqualTo(50);
  }
}
