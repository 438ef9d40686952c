package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.it.compat.ReleasedPeers.CARDS;
import static org.justonce.it.compat.ReleasedPeers.FLAKY;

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

/** Stores holds in each of their statuses. The reference of a hold is that of its order. */
record Schema55Holds(
    Schema55Writer writer, NamedOrders orders, KeyedProvider cards, JsonObjectBuilder memory) {

  private static final int TOTAL = 9000;

  void write() {
    List.of("held", "heldToCancel", "heldForStaff").forEach(name -> hold(name, CARDS));
    memory.add("pageToHold", open("pageToHold", CARDS));
    hold("captured", CARDS);
    capture("captured", TOTAL);
    orders.awaitState("captured", "PAID CAPTURED +9000 -0");
    hold("capturedInPart", CARDS);
    capture("capturedInPart", 6000);
    orders.awaitState("capturedInPart", "PAID CAPTURED +6000 -0");
    writer.refund("capturedInPart", 1000, "damaged");
    orders.awaitState("capturedInPart", "PAID CAPTURED +6000 -1000");
    String rejected = hold("captureRejected", CARDS);
    capture("captureRejected", KeyedProvider.REJECTED_CAPTURE);
    orders.awaitState("captureRejected", "INVENTORY_RESERVED HELD +0 -0");
    memory.add("rejectedCaptureKey", cards.callsAbout(rejected).get(0).split(" ", -1)[2]);
    hold("capturePending", CARDS);
    capture("capturePending", KeyedProvider.PENDING_CAPTURE);
    hold("released", CARDS);
    writer.send(Api.ACME, orders.path("released", "cancellation"), "");
    orders.awaitState("released", "CANCELLED RELEASED +0 -0");
    hold("lapsed", CARDS);
    orders.report(
        CARDS, "authorization-ended", "lapsed", TOTAL, Map.of("orderId", orders.id("lapsed")));
    orders.awaitState("lapsed", "INVENTORY_RESERVED LAPSED +0 -0");
    hold("heldTwice", CARDS);
    orders.report(
        CARDS, "authorized", "second-hold", TOTAL, Map.of("orderId", orders.id("heldTwice")));
    hold("captureWaiting", CARDS);
    writer.keepApproval(
        "waitingCapture",
        writer.send(
            Api.OPERATOR,
            Api.ADMIN_ORDERS + "/" + orders.id("captureWaiting") + "/capture",
            "{'amountMinor':2000,'reason':'the rest is sold out'}"));
  }

  /** Stripe reports the uncaptured part as a refund, and a payment of another application. */
  void writeAt(StripeLedger stripe) {
    JsonArrayBuilder events = Json.createArrayBuilder();
    Runnable deliver =
        () ->
            stripe
                .takeWebhooks()
                .forEach(
                    event -> {
                      orders.deliverFromStripe("stripe", event);
                      events.add(event);
                    });
    stripe.holds.makeRefundObjects(true);
    String intent = stripe.pay(open("atStripe", "stripe"));
    deliver.run();
    capture("atStripe", 6000);
    orders.awaitState("atStripe", "PAID CAPTURED +6000 -0");
    stripe.refund(intent, 500, "succeeded", Map.of());
    stripe.payElsewhere(4200, Map.of());
    deliver.run();
    orders.awaitState("atStripe", "PAID CAPTURED +6000 -500");
    memory.add("stripeEvents", events);
  }

  /** The provider gets a capture and a release, and responds with 503. */
  void leaveOutcomesUnknown() {
    String capturing = hold("captureUnknown", FLAKY);
    String releasing = hold("releaseUnknown", FLAKY);
    cards.failHolds();
    capture("captureUnknown", 7000);
    writer.send(Api.ACME, orders.path("releaseUnknown", "cancellation"), "");
    await("both calls")
        .until(
            () -> !cards.callsAbout(capturing).isEmpty() && !cards.callsAbout(releasing).isEmpty());
    memory.add("unknownCapture", cards.callsAbout(capturing).get(0));
  }

  private String open(String name, String provider) {
    writer.place(name, TOTAL, "'capture':'manual',");
    return writer
        .send(
            Api.ACME,
            orders.path(name, "payment-requests"),
            "{'provider':'%s','returnUrl':'https://shop.example/'}".formatted(provider))
        .json()
        .getString("providerPaymentId");
  }

  private String hold(String name, String provider) {
    String page = open(name, provider);
    String deadline =
        Instant.now().plus(Duration.ofDays(7)).truncatedTo(ChronoUnit.SECONDS).toString();
    assertThat(
            orders.report(
                provider,
                "authorized",
                name,
                TOTAL,
                Map.of("orderId", orders.id(name), "paymentId", page, "captureBefore", deadline)))
        .isEqualTo("NOTED");
    memory.add(name, page);
    return page;
  }

  private void capture(String name, int amountMinor) {
    writer.send(Api.ACME, orders.path(name, "capture"), "{'amountMinor':" + amountMinor + "}");
  }
}
