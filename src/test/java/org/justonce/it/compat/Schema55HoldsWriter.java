package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.it.compat.UpgradeStubs.CARD_PROVIDER;
import static org.justonce.it.compat.UpgradeStubs.FLAKY_PROVIDER;

import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.justonce.it.rig.Api;
import org.justonce.stripe.StripeLedger;

/**
 * Adds holds (card authorizations) in every status to a release snapshot. Each name serves as the
 * reference of both an order and its hold.
 */
record Schema55HoldsWriter(
    Schema55Writer writer,
    OrdersClient orders,
    KeyedProvider cardProvider,
    JsonObjectBuilder recordedValues) {

  private static final int TOTAL_MINOR = 9000;

  void write() {
    List.of("held", "heldToCancel", "heldForStaff").forEach(name -> placeHold(name, CARD_PROVIDER));
    recordedValues.add("pageToHold", startCheckout("pageToHold", CARD_PROVIDER));
    placeHold("captured", CARD_PROVIDER);
    capture("captured", TOTAL_MINOR);
    orders.awaitState("captured", "PAID CAPTURED +9000 -0");
    placeHold("capturedInPart", CARD_PROVIDER);
    capture("capturedInPart", 6000);
    orders.awaitState("capturedInPart", "PAID CAPTURED +6000 -0");
    writer.refund("capturedInPart", 1000, "damaged");
    orders.awaitState("capturedInPart", "PAID CAPTURED +6000 -1000");
    String rejectedPaymentId = placeHold("captureRejected", CARD_PROVIDER);
    capture("captureRejected", KeyedProvider.REJECTED_CAPTURE_AMOUNT);
    orders.awaitState("captureRejected", "INVENTORY_RESERVED HELD +0 -0");
    recordedValues.add(
        "rejectedCaptureKey", cardProvider.callsAbout(rejectedPaymentId).get(0).split(" ", -1)[2]);
    placeHold("capturePending", CARD_PROVIDER);
    capture("capturePending", KeyedProvider.PENDING_CAPTURE_AMOUNT);
    placeHold("released", CARD_PROVIDER);
    writer.send(Api.ACME, orders.path("released", "cancellation"), "");
    orders.awaitState("released", "CANCELLED RELEASED +0 -0");
    placeHold("lapsed", CARD_PROVIDER);
    orders.sendPaymentWebhook(
        CARD_PROVIDER,
        "authorization-ended",
        "lapsed",
        TOTAL_MINOR,
        Map.of("orderId", orders.id("lapsed")));
    orders.awaitState("lapsed", "INVENTORY_RESERVED LAPSED +0 -0");
    placeHold("heldTwice", CARD_PROVIDER);
    orders.sendPaymentWebhook(
        CARD_PROVIDER,
        "authorized",
        "second-hold",
        TOTAL_MINOR,
        Map.of("orderId", orders.id("heldTwice")));
    placeHold("captureWaiting", CARD_PROVIDER);
    writer.recordApproval(
        "waitingCapture",
        writer.send(
            Api.OPERATOR,
            Api.ADMIN_ORDERS + "/" + orders.id("captureWaiting") + "/capture",
            "{'amountMinor':2000,'reason':'the rest is sold out'}"));
  }

  /** Adds an unrelated payment, and a partial capture whose remainder Stripe reports refunded. */
  void writeStripeHold(StripeLedger stripe) {
    JsonArrayBuilder events = Json.createArrayBuilder();
    Runnable deliverWebhooks =
        () ->
            stripe
                .takeWebhooks()
                .forEach(
                    event -> {
                      orders.deliverFromStripe("stripe", event);
                      events.add(event);
                    });
    stripe.holds.reportReleasesAsRefunds(true);
    String intent = stripe.pay(startCheckout("atStripe", "stripe"));
    deliverWebhooks.run();
    capture("atStripe", 6000);
    orders.awaitState("atStripe", "PAID CAPTURED +6000 -0");
    stripe.refund(intent, 500, "succeeded", Map.of());
    stripe.payAnotherApplication(4200, Map.of());
    deliverWebhooks.run();
    orders.awaitState("atStripe", "PAID CAPTURED +6000 -500");
    recordedValues.add("stripeEvents", events);
  }

  /** Requests a capture and a release, to which the provider responds with 503. */
  void leaveOutcomesUnknown() {
    String idToCapture = placeHold("captureUnknown", FLAKY_PROVIDER);
    String idToRelease = placeHold("releaseUnknown", FLAKY_PROVIDER);
    cardProvider.failCapturesAndReleases();
    capture("captureUnknown", 7000);
    writer.send(Api.ACME, orders.path("releaseUnknown", "cancellation"), "");
    await("both calls")
        .until(
            () ->
                !cardProvider.callsAbout(idToCapture).isEmpty()
                    && !cardProvider.callsAbout(idToRelease).isEmpty());
    recordedValues.add("unknownCapture", cardProvider.callsAbout(idToCapture).get(0));
  }

  private String startCheckout(String name, String provider) {
    writer.place(name, TOTAL_MINOR, "'capture':'manual',");
    return writer
        .send(
            Api.ACME,
            orders.path(name, "payment-requests"),
            "{'provider':'%s','returnUrl':'https://shop.example/'}".formatted(provider))
        .json()
        .getString("providerPaymentId");
  }

  private String placeHold(String name, String provider) {
    String paymentId = startCheckout(name, provider);
    String deadline =
        Instant.now().plus(Duration.ofDays(7)).truncatedTo(ChronoUnit.SECONDS).toString();
    assertThat(
            orders.sendPaymentWebhook(
                provider,
                "authorized",
                name,
                TOTAL_MINOR,
                Map.of(
                    "orderId", orders.id(name), "paymentId", paymentId, "captureBefore", deadline)))
        .isEqualTo("NOTED");
    recordedValues.add(name, paymentId);
    return paymentId;
  }

  private void capture(String name, int amountMinor) {
    writer.send(Api.ACME, orders.path(name, "capture"), "{'amountMinor':" + amountMinor + "}");
  }
}
