package org.justonce.it.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.it.rig.ProviderServer.refundsOf;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.idempotency.RecordId;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.ProviderServer;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.refund.RefundKey;

/** Tests on each database the refunds that are requested through the API. */
abstract class RefundsContract {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String PROVIDER = "test-pay";
  private static final String REFUNDS = "/refunds";

  private final String id = UUID.randomUUID().toString();
  private final String sku = TestArchive.sku(47);
  private final ProviderServer provider;
  private final Site app;
  private final List<Api> nodes;
  private final Api shop;
  private String order;

  RefundsContract(TestBed bed, Site... sites) {
    this.provider = bed.provider();
    this.app = sites[0];
    this.nodes = List.of(sites).stream().map(Site::acme).toList();
    this.shop = app.acme();
  }

  @BeforeEach
  void placePaidOrder() {
    order = orderPaidBy(PROVIDER);
  }

  private String orderPaidBy(String someProvider) {
    String placed = shop.post(Api.ORDERS, Api.orderBody(sku, 2)).send().orderId();
    Settlement payment =
        Settlement.of(placed)
            .withProvider(someProvider)
            .withReference(id + placed)
            .withAmount(2 * Api.PRICE);
    assertThat(shop.pay(payment).send().status()).isEqualTo(201);
    return placed;
  }

  private static String amountJson(long minor) {
    return "{\"amountMinor\":" + minor + "}";
  }

  /** A refund under a new key. */
  private Call refund(Api caller, String body) {
    return refund(caller, body, UUID.randomUUID().toString());
  }

  private Call refund(Api caller, String body, String key) {
    return caller.post(Api.ORDERS + "/" + order + REFUNDS, body).key(key);
  }

  private JsonObject firstRefund() {
    return shop.get(Api.ORDERS + "/" + order + REFUNDS).send().items().get(0);
  }

  private void awaitFirstRefund(String status) {
    await("the refund")
        .atMost(TIMEOUT)
        .until(() -> firstRefund().getString("status").equals(status));
  }

  private int refundedMinor() {
    return shop.get(Api.ORDERS + "/" + order).send().json().getInt("refundedMinor");
  }

  /** Sends a webhook under a new delivery id, and returns its outcome. */
  private String sendWebhook(String type, String fields) {
    String event =
        "{\"type\":\"%s\",\"data\":{\"providerRef\":\"%s\",\"currency\":\"EUR\",%s}}"
            .formatted(type, id + order, fields);
    return app.webhooks()
        .as(PROVIDER)
        .deliver(UUID.randomUUID().toString(), event)
        .send()
        .json()
        .getString("outcome");
  }

  @Test
  void aRefundIsMadeOnceAtTheProvider() {
    String body = "{\"amountMinor\":30,\"reason\":\"too small\"}";
    Answer first = refund(nodes.get(0), body, id).send();
    Answer replay = refund(nodes.get(nodes.size() - 1), body, id).send();
    assertThat(first.status()).as(first.text()).isEqualTo(201);
    assertThat(replay.isReplay()).isTrue();
    assertThat(replay.text()).isEqualTo(first.text());
    assertThat(first.json().getString("status")).isEqualTo("PENDING");
    awaitFirstRefund("DONE");
    assertThat(refundedMinor()).isEqualTo(30);
    assertThat(provider.requestCount(refundsOf(order))).isOne();
    assertThat(provider.lastRequest(refundsOf(order)).body())
        .isEqualTo(
            "{\"refundId\":\"%s\",\"orderId\":\"%s\",\"providerRef\":\"%s\",\"amountMinor\":30,\"currency\":\"EUR\",\"reason\":\"too small\"}"
                .formatted(first.json().getString("id"), order, id + order));
    assertThat(app.rows().events(order, "order.refunded")).isOne();
    assertThat(shop.get(Api.ORDERS + "/" + order + "/history").send().text())
        .contains("\"type\":\"refund-requested\"", "\"type\":\"refunded\"");
    String webhookJson =
        "\"amountMinor\":30,\"refundRef\":\"" + firstRefund().getString("refundRef") + "\"";
    assertThat(sendWebhook("payment.refunded", webhookJson)).isEqualTo("NOTED");
    assertThat(refundedMinor()).as("the webhook does not count the refund again").isEqualTo(30);
  }

  @Test
  void aRefundWithNeitherKeyNorReferenceIsRejected() {
    String body = "{\"amountMinor\":30,\"reason\":\"late\"}";
    String ofOrder = "/" + order + REFUNDS;
    Api operator = app.as(Api.OPERATOR);
    String payment = app.rows().run("SELECT id FROM payment WHERE order_id = ?", order).get(0);

    assertThat(
            List.of(
                shop.post(Api.ORDERS + ofOrder, body),
                operator.post(Api.ADMIN_ORDERS + ofOrder, body),
                operator.post(
                    Api.ADMIN_PAYMENTS + "/" + payment + REFUNDS, "{\"reason\":\"late\"}")))
        .map(Call::send)
        .allSatisfy(
            response -> {
              assertThat(response.summary()).isEqualTo("400 idempotency-key-missing");
              assertThat(response.json().getString("detail")).contains("Idempotency-Key");
            });
    assertThat(shop.get(Api.ORDERS + ofOrder).send().items()).isEmpty();
  }

  @Test
  void aRetryAfterAnOperatorHasExpiredItsKeyGetsTheSameRefund() {
    String first = refund(shop, amountJson(30), id).send().assertStatus(201).json().getString("id");
    expireKey();
    // A node repeats a fresh response from memory for a moment.
    Answer retry =
        await()
            .atMost(TIMEOUT)
            .until(() -> refund(shop, amountJson(30), id).send(), response -> !response.isReplay());

    assertThat(retry.assertStatus(200).json().getString("id")).isEqualTo(first);
    awaitFirstRefund("DONE");
    assertThat(shop.get(Api.ORDERS + "/" + order + REFUNDS).send().items()).hasSize(1);
  }

  @Test
  void aRejectedRefundDoesNotTakeOverAnExpiredKey() {
    String first = refund(shop, amountJson(30), id).send().assertStatus(201).json().getString("id");
    expireKey();
    // Until the node has forgotten the first response, the filter rejects the other refund itself.
    await()
        .atMost(TIMEOUT)
        .until(
            () -> refund(shop, amountJson(31), id).send().assertStatus(409).json(),
            problem -> problem.getString("detail").equals(RefundKey.REUSED.detail()));

    Answer retry = refund(shop, amountJson(30), id).send();

    assertThat(retry.assertStatus(200).json().getString("id")).isEqualTo(first);
    awaitFirstRefund("DONE");
  }

  private void expireKey() {
    String record = Api.ADMIN + "/idempotency-records/" + new RecordId("acme", id).encode();
    app.as(Api.OPERATOR)
        .post(record + "/expiry", "{\"reason\":\"a test\"}")
        .send()
        .assertStatus(200);
  }

  @Test
  void aRepeatedReferenceDoesNotCreateASecondRefund() {
    String body = "{\"amountMinor\":30,\"reference\":\"R-1\"}";
    Answer first = refund(shop, body, id).send();
    Answer again = refund(shop, body, id + "-2").send();
    assertThat(List.of(first.status(), again.status())).containsExactly(201, 200);
    assertThat(again.json().getString("id")).isEqualTo(first.json().getString("id"));
    assertThat(refund(shop, body.replace("30", "31")).send().summary())
        .isEqualTo("409 refund-reference-used");
    awaitFirstRefund("DONE");
    assertThat(refundedMinor()).isEqualTo(30);
  }

  @Test
  void concurrentRefundsNeverExceedThePaidAmount() {
    long part = 2 * Api.PRICE / 5;
    List<CompletableFuture<Answer>> calls = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      calls.add(refund(nodes.get(i % nodes.size()), amountJson(part), id + i).sendWhileBusyAsync());
    }
    assertThat(calls)
        .extracting(call -> call.join().summary())
        .containsOnly("201", "422 refund-too-high")
        .filteredOn("201"::equals)
        .hasSize(5);
    await("a full refund").atMost(TIMEOUT).until(() -> refundedMinor() == 2 * Api.PRICE);
    assertThat(provider.refundedMinor(order)).isEqualTo(2 * Api.PRICE);
    assertThat(refund(shop, amountJson(1)).send().json().getString("detail"))
        .contains("At most €0.00");
  }

  @Test
  void returnedUnitsAreRestockedOnce() {
    long before = app.rows().pieces(sku);
    String body =
        "{\"amountMinor\":30,\"returnLines\":[{\"sku\":\"%s\",\"quantity\":1}]}".formatted(sku);
    refund(shop, body, id).send();
    refund(shop, body, id).send();
    assertThat(app.rows().pieces(sku)).isEqualTo(before + 1);
    assertThat(refund(shop, body.replace(":1}", ":2}")).send().summary())
        .isEqualTo("422 return-too-high");
    assertThat(refund(shop, body.replace(sku, "another")).send().summary())
        .isEqualTo("422 return-too-high");
    assertThat(app.rows().pieces(sku)).isEqualTo(before + 1);
    awaitFirstRefund("DONE");
  }

  @ParameterizedTest
  @ValueSource(strings = {"disconnect", "break", "500", "401", "garbage"})
  void aFailedProviderCallIsRetriedWithTheSameKey(String fault) {
    String refundsTarget = refundsOf(order);
    switch (fault) {
      case "500", "401" -> provider.respond(refundsTarget, Integer.parseInt(fault), "");
      case "garbage" ->
          provider.respond(refundsTarget, 200, "{\"id\":\"re-1\",\"status\":\"perhaps\"}");
      default -> provider.fail(refundsTarget, fault);
    }
    refund(shop, amountJson(30)).send();
    awaitFirstRefund("DONE");
    assertThat(provider.requestCount(refundsOf(order))).isGreaterThan(1);
    assertThat(provider.distinctKeyCount(refundsOf(order))).isOne();
    assertThat(refundedMinor()).isEqualTo(30);
  }

  @Test
  void aRefundThatTheProviderRejectsFails() {
    provider.respond(refundsOf(order), 422, "");
    refund(shop, amountJson(2 * Api.PRICE)).send();
    awaitFirstRefund("FAILED");
    assertThat(firstRefund().getString("failure")).isEqualTo("http-422");
    assertThat(refundedMinor()).isZero();
    assertThat(app.rows().events(order, "order.refund-failed")).isOne();
    assertThat(refund(shop, amountJson(2 * Api.PRICE)).send().status())
        .as("the amount can still be refunded")
        .isEqualTo(201);
    await("the second refund").atMost(TIMEOUT).until(() -> refundedMinor() == 2 * Api.PRICE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"payment.refunded", "payment.refund-failed"})
  void aWebhookEndsAPendingRefund(String type) {
    provider.respond(
        refundsOf(order), 201, "{\"id\":\"re-%s\",\"status\":\"pending\"}".formatted(id));
    refund(shop, amountJson(30)).send();
    await("the provider responds").atMost(TIMEOUT).until(() -> !firstRefund().isNull("refundRef"));
    assertThat(firstRefund().getString("status")).isEqualTo("PENDING");
    assertThat(firstRefund().getBoolean("needsOperator")).isFalse();
    assertThat(refund(shop, amountJson(2 * Api.PRICE)).send().summary())
        .as("a pending refund reduces the refundable amount")
        .isEqualTo("422 refund-too-high");
    assertThat(sendWebhook(type, "\"amountMinor\":30,\"refundRef\":\"re-" + id + "\""))
        .isEqualTo("NOTED");
    boolean hasSucceeded = type.equals("payment.refunded");
    assertThat(firstRefund().getString("status")).isEqualTo(hasSucceeded ? "DONE" : "FAILED");
    assertThat(refundedMinor()).isEqualTo(hasSucceeded ? 30 : 0);
    assertThat(provider.requestCount(refundsOf(order))).isOne();
  }

  /** A response with another refund's reference does not prove that this refund was made. */
  @Test
  void aRefundThatGetsAnotherRefundsReferenceWaitsForAnOperator() {
    refund(shop, amountJson(30)).send();
    awaitFirstRefund("DONE");
    String refundRef = firstRefund().getString("refundRef");
    order = orderPaidBy(PROVIDER);
    provider.respond(
        refundsOf(order), 200, "{\"id\":\"%s\",\"status\":\"done\"}".formatted(refundRef));
    refund(shop, amountJson(2 * Api.PRICE)).send();
    await("manual review").atMost(TIMEOUT).until(() -> firstRefund().getBoolean("needsOperator"));
    assertThat(refundedMinor()).isZero();
    assertThat(refund(shop, amountJson(1)).send().summary())
        .as("a refund with an unknown outcome reduces the refundable amount")
        .isEqualTo("422 refund-too-high");
  }

  @Test
  void aWebhookWithAnotherAmountDoesNotChangeARefund() {
    provider.respond(
        refundsOf(order), 201, "{\"id\":\"re-%s\",\"status\":\"pending\"}".formatted(id));
    refund(shop, amountJson(30)).send();
    await("the provider responds").atMost(TIMEOUT).until(() -> !firstRefund().isNull("refundRef"));
    String webhookJson = "\"amountMinor\":%d,\"refundRef\":\"re-" + id + "\"";
    assertThat(sendWebhook("payment.refunded", webhookJson.formatted(20))).isEqualTo("IGNORED");
    assertThat(firstRefund().getString("status")).isEqualTo("PENDING");
    assertThat(sendWebhook("payment.refunded", webhookJson.formatted(30))).isEqualTo("NOTED");
    assertThat(sendWebhook("payment.refunded", webhookJson.formatted(40))).isEqualTo("IGNORED");
    assertThat(refundedMinor()).isEqualTo(30);
  }

  @Test
  void aWebhookThatOvertakesTheProvidersResponseEndsTheRefund() {
    provider.hold(refundsOf(order));
    String refund = refund(shop, amountJson(30)).send().json().getString("id");
    await("the refund request reaches the provider")
        .atMost(TIMEOUT)
        .until(() -> provider.heldRequestCount(refundsOf(order)) == 1);
    String webhookJson =
        "\"amountMinor\":30,\"refundRef\":\"re-%s\",\"refundId\":\"%s\"".formatted(id, refund);
    assertThat(sendWebhook("payment.refunded", webhookJson)).isEqualTo("NOTED");
    assertThat(firstRefund().getString("status")).isEqualTo("DONE");
    provider.release(refundsOf(order));
    assertThat(refundedMinor()).isEqualTo(30);
    assertThat(refund(shop, amountJson(2 * Api.PRICE - 30)).send().status()).isEqualTo(201);
    await("a full refund").atMost(TIMEOUT).until(() -> refundedMinor() == 2 * Api.PRICE);
  }

  /** The provider has no API, so somebody makes the refund by hand. */
  @Test
  void anOperatorCompletesAManualRefund() {
    order = orderPaidBy("by-transfer");
    String refund = refund(shop, amountJson(30)).send().json().getString("id");
    await("manual review").atMost(TIMEOUT).until(() -> firstRefund().getBoolean("needsOperator"));
    Api operator = app.as(Api.OPERATOR);
    String path = "/api/v1/admin/refunds/" + refund + "/resolution";
    String doneBody = "{\"outcome\":\"done\",\"note\":\"transferred\"}";
    assertThat(operator.post(path, doneBody).send().json().getString("status")).isEqualTo("DONE");
    assertThat(operator.post(path, doneBody).send().status()).as("the retry").isEqualTo(200);
    assertThat(operator.post(path, doneBody.replace("done", "failed")).send().summary())
        .isEqualTo("409 refund-state-conflict");
    assertThat(refundedMinor()).isEqualTo(30);
    assertThat(app.rows().events(order, "order.refunded")).isOne();
  }

  @Test
  void twoManualRefundsOfTheSameAmountBothCount() {
    order = orderPaidBy("by-transfer");
    for (int i = 0; i < 2; i++) {
      String refund = refund(shop, amountJson(30)).send().json().getString("id");
      String manualRefundsSql = "SELECT id FROM refund WHERE due_at IS NULL AND order_id = ?";
      await("manual review")
          .atMost(TIMEOUT)
          .until(() -> app.rows().run(manualRefundsSql, order).contains(refund));
      Answer resolution =
          app.as(Api.OPERATOR)
              .post(
                  "/api/v1/admin/refunds/" + refund + "/resolution",
                  "{\"outcome\":\"done\",\"note\":\"transferred\"}")
              .send();
      assertThat(resolution.json().getString("status")).isEqualTo("DONE");
    }
    assertThat(refundedMinor()).isEqualTo(60);
  }

  @Test
  void anOperatorCannotGiveTwoRefundsTheSameProviderReference() {
    order = orderPaidBy("by-transfer");
    Api operator = app.as(Api.OPERATOR);
    String doneBody =
        "{\"outcome\":\"done\",\"refundRef\":\"re-%s\",\"note\":\"sent\"}".formatted(id);
    List<String> outcomes = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      String refund = refund(shop, amountJson(30)).send().json().getString("id");
      await("manual review")
          .atMost(TIMEOUT)
          .until(
              () ->
                  app.rows()
                      .run("SELECT id FROM refund WHERE due_at IS NULL AND order_id = ?", order)
                      .contains(refund));
      outcomes.add(
          operator
              .post("/api/v1/admin/refunds/" + refund + "/resolution", doneBody)
              .send()
              .summary());
    }
    assertThat(outcomes).containsExactly("200", "409 refund-state-conflict");
    assertThat(refundedMinor()).isEqualTo(30);
    JsonObject second =
        operator.get(Api.ADMIN_ORDERS + "/" + order + REFUNDS).send().items().get(1);
    assertThat(second.getString("status")).isEqualTo("PENDING");
    assertThat(second.isNull("endedBy")).as("nothing was changed").isTrue();
    assertThat(second.isNull("refundRef")).isTrue();
  }

  /** The money is counted once, whether the operator or the provider is first. */
  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void aRefundThatBothAnOperatorAndAWebhookConfirmCountsOnce(
      boolean isWebhookFirst, boolean hasRefundRef) {
    order = orderPaidBy("acme-pay");
    String refund = refund(shop, amountJson(30)).send().json().getString("id");
    await("manual review").atMost(TIMEOUT).until(() -> firstRefund().getBoolean("needsOperator"));
    String refundRef = "re-" + id;
    String webhookJson =
        "{\"type\":\"payment.refunded\",\"data\":{\"providerRef\":\"%s\",\"currency\":\"EUR\",\"amountMinor\":30,\"refundRef\":\"%s\"}}"
            .formatted(id + order, refundRef);
    String doneBody =
        "{\"outcome\":\"done\",%s\"note\":\"sent there\"}"
            .formatted(hasRefundRef ? "\"refundRef\":\"" + refundRef + "\"," : "");
    Call webhook = app.webhooks().as("acme-pay").deliver(id, webhookJson);
    Call decision =
        app.as(Api.OPERATOR).post("/api/v1/admin/refunds/" + refund + "/resolution", doneBody);
    assertThat(List.of(isWebhookFirst ? webhook : decision, isWebhookFirst ? decision : webhook))
        .extracting(call -> call.send().status())
        .containsOnly(200);
    assertThat(firstRefund().getString("status")).isEqualTo("DONE");
    assertThat(firstRefund().getString("refundRef")).isEqualTo(refundRef);
    assertThat(refundedMinor()).isEqualTo(30);
    assertThat(app.rows().events(order, "order.refunded")).isOne();
    assertThat(refund(shop, amountJson(2 * Api.PRICE - 30)).send().status()).isEqualTo(201);
  }

  @Test
  void onlyAPaidOrderOfTheCallerCanBeRefunded() {
    assertThat(refund(app.globex(), amountJson(1)).send().summary())
        .isEqualTo("404 order-not-found");
    order = shop.newOrder();
    assertThat(refund(shop, amountJson(1)).send().summary()).isEqualTo("409 order-state-conflict");
    assertThat(refund(shop, amountJson(0)).send().summary()).isEqualTo("422 validation-failed");
  }

  @Test
  void anOperatorsRefundNeedsAReason() {
    Api operator = app.as(Api.OPERATOR);
    String path = Api.ADMIN_ORDERS + "/" + order + REFUNDS;
    assertThat(operator.post(path, amountJson(30)).send().summary())
        .isEqualTo("422 validation-failed");
    String body = "{\"amountMinor\":30,\"reason\":\"the customer has called\"}";
    assertThat(operator.post(path, body).key(id).send().status()).isEqualTo(201);
    awaitFirstRefund("DONE");
    assertThat(operator.get(path).send().json().getJsonArray("items")).hasSize(1);
    assertThat(operator.get("/api/v1/admin/refunds?status=DONE&limit=200").send().text())
        .contains("\"items\"");
    assertThat(operator.get(Api.ADMIN_ORDERS + "/" + order + "/history").send().text())
        .contains("the customer has called");
  }
}
