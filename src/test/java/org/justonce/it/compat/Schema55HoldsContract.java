package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.it.compat.OrdersClient.json;
import static org.justonce.it.compat.UpgradeStubs.CARD_PROVIDER;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.TestBed;

/** Extends the upgrade tests to the holds (card authorizations) in a schema 55 snapshot. */
abstract class Schema55HoldsContract extends Schema39Contract {

  final OrdersClient orders;

  Schema55HoldsContract(TestBed bed, ReleasedData data, String name, Consumer<Rows> beforeStart) {
    super(bed, data, name, beforeStart);
    orders = new OrdersClient(server);
  }

  /** Sends a shop's request under a new key, and returns its status and problem code. */
  String post(String order, String operation, String body) {
    Api client = new Api(server, Api.ACME);
    String path = orders.path(order, operation);
    return (body.isEmpty() ? client.post(path) : client.post(path, json(body)))
        .key(UUID.randomUUID().toString())
        .send()
        .summary();
  }

  /** Asserts that a refund above this amount is rejected, then refunds the amount. */
  void refundExactBalance(String order, int amountMinor) {
    assertThat(post(order, "refunds", "{'amountMinor':" + (amountMinor + 1) + "}"))
        .isEqualTo("422 refund-too-high");
    assertThat(post(order, "refunds", "{'amountMinor':" + amountMinor + "}")).isEqualTo("201");
  }

  void approveTwice(String approval) {
    assertThat(approve(Api.OPERATOR, approval).summary()).isEqualTo("403 second-person-required");
    assertThat(approve(Schema39Writer.ACCOUNTANT_KEY, approval).status()).isEqualTo(200);
    assertThat(approve(Schema39Writer.ACCOUNTANT_KEY, approval).status()).isEqualTo(200);
  }

  private List<String> providerCalls(String order) {
    return stubs.cardProvider().callsAbout(recordedValues.getString(order));
  }

  private String sendWebhook(String type, String order, String providerRef, int amountMinor) {
    return orders.sendPaymentWebhook(
        CARD_PROVIDER,
        type,
        providerRef,
        amountMinor,
        Map.of("orderId", orders.id(order), "paymentId", recordedValues.getString(order)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"held", "heldTwice"})
  void aHoldIsCapturedOnce(String order) {
    assertThat(post(order, "capture", "{'amountMinor':9001}")).isEqualTo("422 capture-too-high");
    assertThat(post(order, "capture", "{'amountMinor':8000}")).isEqualTo("202");
    orders.awaitState(order, "PAID CAPTURED +8000 -0");

    assertThat(post(order, "capture", "{'amountMinor':8000}")).isEqualTo("200");
    assertThat(providerCalls(order)).singleElement().asString().startsWith("capture 8000 ");
  }

  @Test
  void aHoldIsReleasedWhenItsOrderIsCancelled() {
    assertThat(post("heldToCancel", "cancellation", "")).isEqualTo("200");
    orders.awaitState("heldToCancel", "CANCELLED RELEASED +0 -0");
    assertThat(providerCalls("heldToCancel")).containsExactly("cancel");
  }

  @ParameterizedTest
  @ValueSource(strings = {"heldForStaff", "capturePending"})
  void aCaptureThatTheProviderReportsPaysTheOrder(String order) {
    assertThat(
            sendWebhook(
                "settled", order, "money-of-" + order, KeyedProvider.PENDING_CAPTURE_AMOUNT))
        .isEqualTo("APPLIED");
    assertThat(orders.state(order)).isEqualTo("PAID CAPTURED +7777 -0");
  }

  @Test
  void aCheckoutStartedBeforeTheUpgradeOnlyAuthorizes() {
    sendWebhook("authorized", "pageToHold", "new-hold", 9000);
    assertThat(orders.state("pageToHold")).isEqualTo("INVENTORY_RESERVED HELD +0 -0");
  }

  @Test
  void aCaptureWithAnUnknownOutcomeIsRetriedUnderItsKey() {
    orders.awaitState("captureUnknown", "PAID CAPTURED +7000 -0");
    assertThat(providerCalls("captureUnknown"))
        .containsOnly(recordedValues.getString("unknownCapture"));
  }

  @Test
  void aReleaseWithAnUnknownOutcomeIsRetried() {
    orders.awaitState("releaseUnknown", "CANCELLED RELEASED +0 -0");
    assertThat(providerCalls("releaseUnknown")).containsOnly("cancel");
  }

  @Test
  void aCaptureAfterARejectedOneHasAnotherKey() {
    assertThat(post("captureRejected", "capture", "")).isEqualTo("202");
    orders.awaitState("captureRejected", "PAID CAPTURED +9000 -0");
    assertThat(providerCalls("captureRejected"))
        .singleElement()
        .asString()
        .doesNotEndWith(recordedValues.getString("rejectedCaptureKey"));
  }

  @Test
  void aCaptureThatWaitedForApprovalIsCarriedOutOnce() {
    approveTwice("waitingCapture");
    orders.awaitState("captureWaiting", "PAID CAPTURED +2000 -0");
    assertThat(providerCalls("captureWaiting")).hasSize(1);
  }

  @Test
  void refundsAreLimitedToTheCapturedMoneyAndNameItsReference() {
    refundExactBalance("capturedInPart", 5000);
    orders.awaitState("capturedInPart", "PAID CAPTURED +6000 -6000");
    assertThat(stubs.cardProvider().callsAbout(orders.id("capturedInPart")))
        .containsExactly("refund 5000 money-" + recordedValues.getString("capturedInPart"));
  }

  @Test
  void capturedMoneyIsNotBookedAgain() {
    assertThat(
            sendWebhook(
                "settled", "captured", "money-" + recordedValues.getString("captured"), 9000))
        .isEqualTo("ALREADY_PAID");
    assertThat(orders.state("captured")).isEqualTo("PAID CAPTURED +9000 -0");
  }

  @ParameterizedTest
  @CsvSource({"released, CANCELLED RELEASED +0 -0", "lapsed, INVENTORY_RESERVED LAPSED +0 -0"})
  void aLateWebhookDoesNotReviveAHoldThatHasEnded(String order, String state) {
    sendWebhook("authorized", order, order, 9000);
    assertThat(post(order, "capture", "")).startsWith("409");
    assertThat(orders.state(order)).isEqualTo(state);
    assertThat(providerCalls(order)).isEmpty();
  }

  @Test
  void stripesEventsChangeNothingUnderTheirOldIdsOrNewOnes() {
    JsonObject before = orders.totals(Set.of("stripe"));
    for (JsonObject event :
        recordedValues.getJsonArray("stripeEvents").getValuesAs(JsonObject.class)) {
      assertThat(orders.deliverFromStripe("stripe", event)).isIn("DUPLICATE_DELIVERY", "IGNORED");
      orders.deliverFromStripe(
          "stripe",
          Json.createObjectBuilder(event).add("id", event.getString("id") + "_again").build());
    }
    assertThat(orders.state("atStripe")).isEqualTo("PAID CAPTURED +6000 -500");
    assertThat(orders.totals(Set.of("stripe"))).isEqualTo(before);
  }
}
