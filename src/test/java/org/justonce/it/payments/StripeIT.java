package org.justonce.it.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.StripeServer;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.stripe.StripeApi;

/** Tests payments (by Checkout sessions), refunds and disputes against a stand-in for Stripe. */
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("proof")
class StripeIT {

  private static final String ORDER_PAID = "{\"outcome\":\"APPLIED\",\"reason\":null}";
  private static final String RECORDED = "{\"outcome\":\"NOTED\",\"reason\":null}";

  private final StripeServer stripe = new StripeServer();
  private final Site app;
  private final Api shop;

  StripeIT(TestBed bed) {
    app =
        Site.onDerby(
            bed.start(stripe.applyTo(ServerSetup.derby("stripe", bed.testArchive()), "PT24H")));
    shop = app.acme();
  }

  @AfterAll
  void stopServers() {
    app.server().close();
    stripe.close();
  }

  private Answer requestPayment(String order) {
    return shop.post(
            Api.ORDERS + "/" + order + "/payment-requests",
            """
            {"provider":"stripe","returnUrl":"https://shop.example/thanks?session={CHECKOUT_SESSION_ID}","locale":"de-AT"}""")
        .send();
  }

  private String openSession(String order) {
    Answer response = requestPayment(order);
    assertThat(response.status()).as(response.text()).isEqualTo(202);
    return response.json().getString("providerPaymentId");
  }

  private static String event(String type, JsonObject stripeObject) {
    return Json.createObjectBuilder()
        .add("id", "evt_" + UUID.randomUUID())
        .add("type", type)
        .add("pending_webhooks", 2)
        .add("data", Json.createObjectBuilder().add("object", stripeObject))
        .build()
        .toString();
  }

  private String deliver(String event) {
    String time = String.valueOf(Instant.now().getEpochSecond());
    return app.as(null)
        .post("/api/v1/webhooks/stripe", event)
        .header("Stripe-Signature", "t=" + time + ",v1=" + sign(time + "." + event))
        .send()
        .assertStatus(200)
        .text();
  }

  private static String sign(String text) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(
          new SecretKeySpec(
              StripeServer.WEBHOOK_SECRET.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
      return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Pays the order at Stripe, delivers the webhook, and returns the payment intent. */
  private JsonObject pay(String order) {
    JsonObject intent = stripe.pay(openSession(order));
    assertThat(deliver(event("payment_intent.succeeded", intent))).isEqualTo(ORDER_PAID);
    return intent;
  }

  private JsonObject refund(String order, long amountMinor) {
    return shop.post(Api.ORDERS + "/" + order + "/refunds", "{\"amountMinor\":" + amountMinor + "}")
        .key(UUID.randomUUID().toString())
        .send()
        .assertStatus(201)
        .json();
  }

  private void awaitRefund(String order, String status) {
    await("the refund of " + order)
        .until(
            () ->
                shop.get(Api.ORDERS + "/" + order + "/refunds")
                    .send()
                    .text()
                    .contains("\"status\":\"" + status + "\""));
  }

  private String balance(String order) {
    JsonObject json = shop.get(Api.ORDERS + "/" + order).send().json();
    return "%s refunded %s disputed %s"
        .formatted(json.getString("status"), json.get("refundedMinor"), json.get("disputedMinor"));
  }

  private static JsonObject dispute(JsonObject intent, String status) {
    return Json.createObjectBuilder()
        .add("id", "dp_" + intent.getString("id"))
        .add("payment_intent", intent.get("id"))
        .add("amount", intent.get("amount"))
        .add("currency", intent.get("currency"))
        .add("status", status)
        .build();
  }

  @Test
  void thePaymentIsDescribedByTheOrdersReference() {
    String reference = "W-" + UUID.randomUUID();
    String body =
        """
        {"currency":"EUR","reference":"%s","lines":[{"name":"Tea","quantity":1,"unitPriceMinor":100}]}""";

    openSession(shop.post(Api.ORDERS, body.formatted(reference)).send().orderId());

    assertThat(stripe.api.lastForm())
        .containsEntry("payment_intent_data[description]", "Order " + reference);
  }

  @Test
  void anOrderIsPaidOnceThoughStripeResendsItsEventWithAChangedBody() {
    String order = shop.newOrder();
    String session = openSession(order);
    assertThat(stripe.api.lastForm())
        .containsEntry("client_reference_id", order)
        .containsEntry("success_url", "https://shop.example/thanks?session={CHECKOUT_SESSION_ID}")
        .containsEntry("locale", "de")
        .containsEntry("line_items[0][price_data][product_data][name]", "Order " + order)
        .containsEntry("payment_intent_data[description]", "Order " + order);
    JsonObject intent = stripe.pay(session);
    String event = event("payment_intent.succeeded", intent);
    assertThat(deliver(event("charge.succeeded", intent)))
        .isEqualTo("{\"outcome\":\"IGNORED\",\"reason\":\"nothing-new\"}");
    assertThat(deliver(event)).isEqualTo(ORDER_PAID);
    assertThat(deliver(event.replace("\"pending_webhooks\":2", "\"pending_webhooks\":1")))
        .contains("DUPLICATE_DELIVERY");
    assertThat(balance(order)).isEqualTo("PAID refunded 0 disputed 0");
    assertThat(app.rows().run("SELECT provider_ref FROM payment WHERE order_id = ?", order))
        .containsExactly(intent.getString("id"));
    assertThat(app.rows().run("SELECT type FROM provider_event WHERE provider = ?", "stripe"))
        .doesNotContain("charge.succeeded");
  }

  /** A customer should not be able to pay an order that has expired. */
  @ParameterizedTest
  @CsvSource({"PT1M, PT35M", "PT2H, PT2H", "P3D, PT23H"})
  void aSessionShowsTheOrdersReferenceAndExpiresWithTheOrderWithinStripesLimits(
      Duration orderTtl, Duration sessionTtl) {
    Instant now = Instant.now();
    String reference = "W-" + UUID.randomUUID();
    String body = Api.orderBody(TestArchive.sku(0), 1).strip();
    String bodyWithReference =
        "%s,\"reference\":\"%s\",\"expiresAt\":\"%s\"}"
            .formatted(body.substring(0, body.length() - 1), reference, now.plus(orderTtl));
    openSession(shop.post(Api.ORDERS, bodyWithReference).send().orderId());
    assertThat(stripe.api.lastForm())
        .containsEntry("line_items[0][price_data][product_data][name]", "Order " + reference);
    assertThat(Instant.ofEpochSecond(Long.parseLong(stripe.api.lastForm().get("expires_at"))))
        .isBetween(now.plus(sessionTtl).minusSeconds(1), now.plus(sessionTtl).plusSeconds(60));
  }

  /** The payment belongs to another application on the same Stripe account. */
  @Test
  void aPaymentWithoutAnOrderIsStoredAsUnapplied() {
    JsonObject intent =
        Json.createObjectBuilder()
            .add("id", "pi_" + UUID.randomUUID())
            .add("amount_received", 500)
            .add("currency", "eur")
            .add("metadata", JsonValue.EMPTY_JSON_OBJECT)
            .build();
    assertThat(deliver(event("payment_intent.succeeded", intent)))
        .isEqualTo("{\"outcome\":\"UNAPPLIED\",\"reason\":\"other-application\"}");
    assertThat(
            app.rows()
                .run(
                    "SELECT amount_minor FROM payment WHERE provider_ref = ?",
                    intent.getString("id")))
        .containsExactly("500");
  }

  @Test
  void aNewSessionIsOpenedAfterTheFirstHasExpired() {
    String order = shop.newOrder();
    String session = openSession(order);
    assertThat(deliver(event("checkout.session.expired", stripe.ledger.get(session))))
        .isEqualTo(RECORDED);
    assertThat(openSession(order)).isNotEqualTo(session);
  }

  @Test
  void aPaymentRequestMustSayWhereTheCustomerReturns() {
    Answer response = shop.requestPayment(shop.newOrder(), "stripe").send();
    assertThat(response.status()).isEqualTo(422);
    assertThat(response.text()).contains("returnUrl", "is required by this provider");
  }

  @Test
  void aReturnUrlIsEncodedForStripeOrRejectedByName() {
    String path = Api.ORDERS + "/" + shop.newOrder() + "/payment-requests";
    String body = "{\"provider\":\"stripe\",\"returnUrl\":\"%s\"}";
    for (String url :
        List.of(
            "https://bücher.example/",
            "https://shop.example/" + "ü".repeat(900),
            "https://[fe80::1%eth0]/")) {
      Answer response = shop.post(path, body.formatted(url)).send();
      assertThat(response.status()).as(response.text()).isEqualTo(422);
      assertThat(response.text()).contains("\"field\":\"returnUrl\"");
    }
    assertThat(shop.post(path, body.formatted("https://shop.example/bücher")).send().status())
        .isEqualTo(202);
    assertThat(stripe.api.lastForm())
        .containsEntry("success_url", "https://shop.example/b%C3%BCcher");
  }

  @Test
  void aRetryAfterALostResponseOpensNoSecondSession() {
    String order = shop.newOrder();
    stripe.api.failNext(StripeApi.Fault.RESPONSE_LOST);
    openSession(order);
    assertThat(stripe.sessions(order)).hasSize(1);
  }

  /** Stripe would replay the failure for a day if the retry used the same key. */
  @ParameterizedTest
  @EnumSource(
      value = StripeApi.Fault.class,
      names = {"ERROR_BEFORE_EFFECT", "ERROR_AFTER_EFFECT"})
  void aFailureDoesNotKeepAnOrderFromBeingPaid(StripeApi.Fault fault) {
    String order = shop.newOrder();
    stripe.api.failNext(fault);
    assertThat(requestPayment(order).summary()).isEqualTo("502 provider-failed");
    JsonObject intent = stripe.pay(openSession(order));
    assertThat(deliver(event("payment_intent.succeeded", intent))).isEqualTo(ORDER_PAID);
  }

  /** No customer got the session's URL, so no operator needs to know. */
  @Test
  void theSessionOfAFailedRequestExpiresWithoutEffect() {
    String order = shop.newOrder();
    stripe.api.failNext(StripeApi.Fault.ERROR_AFTER_EFFECT);
    requestPayment(order);
    String second = openSession(order);
    JsonObject abandonedSession = stripe.sessions(order).get(0);
    assertThat(deliver(event("checkout.session.expired", abandonedSession))).isEqualTo(RECORDED);
    assertThat(openSession(order)).as("the second session is still in use").isEqualTo(second);
  }

  @Test
  void aPartialRefundCountsOnceThoughWebhooksReportItToo() {
    String order = shop.newOrder();
    String intent = pay(order).getString("id");
    String id = refund(order, 30).getString("id");
    awaitRefund(order, "DONE");
    assertThat(stripe.ledger.refunds(intent)).hasSize(1);
    JsonObject stripeRefund = stripe.ledger.refunds(intent).get(0);
    assertThat(stripeRefund.getJsonObject("metadata").getString("refundId")).isEqualTo(id);
    assertThat(deliver(event("refund.created", stripeRefund))).isEqualTo(RECORDED);
    assertThat(deliver(event("charge.refund.updated", stripeRefund))).isEqualTo(RECORDED);
    assertThat(balance(order)).isEqualTo("PAID refunded 30 disputed 0");
  }

  @ParameterizedTest
  @EnumSource(names = {"RESPONSE_LOST", "ERROR_AFTER_EFFECT", "RATE_LIMITED"})
  void aRefundWithAnUnknownOutcomeIsMadeOnce(StripeApi.Fault fault) {
    String order = shop.newOrder();
    String intent = pay(order).getString("id");
    stripe.api.failNext(fault);
    refund(order, 30);
    awaitRefund(order, "DONE");
    assertThat(stripe.ledger.refunds(intent)).hasSize(1);
    assertThat(balance(order)).isEqualTo("PAID refunded 30 disputed 0");
  }

  /** Stripe rejects the refund, because the account has no such payment intent. */
  @Test
  void aRefundThatStripeDoesNotMakeFails() {
    String order = shop.newOrder();
    shop.pay(Settlement.of(order).withProvider("stripe").withReference("pi_of-another-account"))
        .send();
    refund(order, 30);
    awaitRefund(order, "FAILED");
    assertThat(balance(order)).isEqualTo("PAID refunded 0 disputed 0");
  }

  @Test
  void aRefundMayBeReportedBeforeItsPayment() {
    String order = shop.newOrder();
    JsonObject intent = stripe.pay(openSession(order));
    JsonObject refund =
        Json.createObjectBuilder()
            .add("id", "re_" + UUID.randomUUID())
            .add("payment_intent", intent.get("id"))
            .add("amount", 20)
            .add("currency", "eur")
            .add("metadata", intent.get("metadata"))
            .add("status", "succeeded")
            .build();
    assertThat(deliver(event("refund.created", refund))).isEqualTo(RECORDED);
    assertThat(deliver(event("payment_intent.succeeded", intent))).isEqualTo(ORDER_PAID);
    assertThat(balance(order)).isEqualTo("PAID refunded 20 disputed 0");
  }

  @Test
  void aDisputeIsOpenUntilItIsDecided() {
    String order = shop.newOrder();
    JsonObject intent = pay(order);
    assertThat(deliver(event("charge.dispute.created", dispute(intent, "needs_response"))))
        .isEqualTo(RECORDED);
    assertThat(balance(order)).isEqualTo("PAID refunded 0 disputed " + Api.PRICE);
    assertThat(deliver(event("charge.dispute.closed", dispute(intent, "won")))).isEqualTo(RECORDED);
    assertThat(balance(order)).isEqualTo("PAID refunded 0 disputed 0");
  }

  private String orderIn(String currency, long priceMinor) {
    String sku = currency + "-" + UUID.randomUUID();
    String product = "/api/v1/products/" + sku;
    Api operator = app.as(Api.OPERATOR);
    String body =
        "{\"name\":\"Tea\",\"currency\":\"%s\",\"priceMinor\":%d}".formatted(currency, priceMinor);
    operator
        .call("PUT", product, body.getBytes(StandardCharsets.UTF_8))
        .header("Content-Type", "application/json")
        .send();
    operator.post(product + "/stock-movements", "{\"quantity\":1,\"reference\":\"first\"}").send();
    return shop.post(Api.ORDERS, Api.orderBody(sku, 1).replace("EUR", currency)).send().orderId();
  }

  @ParameterizedTest
  @CsvSource({"JPY, 1200", "KWD, 5120"})
  void otherCurrenciesArePaidExactly(String currency, long priceMinor) {
    String order = orderIn(currency, priceMinor);
    JsonObject intent = pay(order);
    assertThat(intent.getInt("amount")).isEqualTo((int) priceMinor);
    assertThat(balance(order)).isEqualTo("PAID refunded 0 disputed 0");
  }

  @Test
  void anAmountThatStripeDoesNotAcceptIsRejectedWithTheReason() {
    Answer response = requestPayment(orderIn("KWD", 5124));
    assertThat(response.summary()).isEqualTo("502 provider-failed");
    assertThat(response.json().getBoolean("retryable")).isFalse();
    assertThat(response.text())
        .contains("Stripe takes KWD with at most 2 decimal places, not 5.124");
  }

  @ParameterizedTest
  @ValueSource(strings = {"cs_test_1", "ch_1"})
  void aManuallyRecordedPaymentNeedsAPaymentIntentId(String reference) {
    String order = shop.newOrder();
    String body =
        """
      {"provider":"stripe","providerRef":"%s","amountMinor":%d,"currency":"EUR","reason":"seen there"}"""
            .formatted(reference, Api.PRICE);

    Answer response =
        app.as(Api.OPERATOR).post("/api/v1/admin/orders/" + order + "/payments", body).send();

    assertThat(response.summary()).isEqualTo("422 validation-failed");
    assertThat(response.text()).contains("begins with pi_");
    assertThat(balance(order)).startsWith("INVENTORY_RESERVED");
  }

  @Test
  void aPaymentThatNoOrderAcceptedIsRefundedOnce() {
    String order = shop.newOrder();
    String intent = stripe.ledger.payAnotherApplication(70, Map.of("orderId", order));
    deliver(event("payment_intent.succeeded", stripe.ledger.get(intent)));
    String payment =
        "/api/v1/admin/payments/"
            + app.rows().run("SELECT id FROM payment WHERE provider_ref = ?", intent).get(0);
    Api operator = app.as(Api.OPERATOR);

    for (int status : List.of(201, 200)) {
      assertThat(
              operator
                  .post(payment + "/refunds", "{\"reason\":\"too little\"}")
                  .key(UUID.randomUUID().toString())
                  .send()
                  .status())
          .isEqualTo(status);
    }

    await().until(() -> operator.get(payment).send().json().getString("status").equals("REFUNDED"));
    assertThat(stripe.ledger.refundedAmount(intent, "succeeded")).isEqualTo(70);
    assertThat(operator.get("/api/v1/admin/refunds").send().text()).contains(intent);
  }
}
