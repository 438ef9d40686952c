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
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.ProviderServer;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Refunds that are asked for here, on every database. */
abstract class RefundsContract {

  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final String PROVIDER = "test-pay";
  private static final String REFUNDS = "/refunds";

  private final String id = UUID.randomUUID().toString();
  private final String sku = TestArchive.sku(47);
  private final ProviderServer provider;
  private final Site site;
  private final List<Api> nodes;
  private final Api shop;
  private String order;

  RefundsContract(TestBed bed, Site... sites) {
    this.provider = bed.provider();
    this.site = sites[0];
    this.nodes = List.of(sites).stream().map(Site::acme).toList();
    this.shop = site.acme();
  }

  @BeforeEach
  void sell() {
    order = paidBy(PROVIDER);
  }

  private String paidBy(String someProvider) {
    String placed = shop.post(Api.ORDERS, Api.orderBody(sku, 2)).send().orderId();
    Settlement payment =
        Settlement.of(placed)
            .withProvider(someProvider)
            .withReference(id + placed)
            .withAmount(2 * Api.PRICE);
    assertThat(shop.pay(payment).send().status()).isEqualTo(201);
    return placed;
  }

  private static String amount(long minor) {
    return "{\"amountMinor\":" + minor + "}";
  }

  private Call refund(Api caller, String body) {
    return caller.post(Api.ORDERS + "/" + order + REFUNDS, body);
  }

  private JsonObject first() {
    return shop.get(Api.ORDERS + "/" + order + REFUNDS)
        .send()
        .json()
        .getJsonArray("items")
        .getJsonObject(0);
  }

  private void awaitFirst(String status) {
    await("the refund").atMost(PATIENCE).until(() -> first().getString("status").equals(status));
  }

  private int refunded() {
    return shop.get(Api.ORDERS + "/" + order).send().json().getInt("refundedMinor");
  }

  /** Each time as another delivery. */
  private String tell(String type, String members) {
    String event =
        "{\"type\":\"%s\",\"data\":{\"providerRef\":\"%s\",\"currency\":\"EUR\",%s}}"
            .formatted(type, id + order, members);
    return site.webhooks()
        .as(PROVIDER)
        .deliver(UUID.randomUUID().toString(), event)
        .send()
        .json()
        .getString("outcome");
  }

  @Test
  void aRefundIsMadeOnceAtTheProvider() {
    String body = "{\"amountMinor\":30,\"reason\":\"too small\"}";
    Answer first = refund(nodes.get(0), body).key(id).send();
    Answer replay = refund(nodes.get(nodes.size() - 1), body).key(id).send();
    assertThat(first.status()).as(first.text()).isEqualTo(201);
    assertThat(replay.isReplay()).isTrue();
    assertThat(replay.text()).isEqualTo(first.text());
    assertThat(first.json().getString("status")).isEqualTo("PENDING");
    awaitFirst("DONE");
    assertThat(refunded()).isEqualTo(30);
    assertThat(provider.requestCount(refundsOf(order))).isOne();
    assertThat(provider.lastRequest(refundsOf(order)).body())
        .isEqualTo(
            "{\"refundId\":\"%s\",\"orderId\":\"%s\",\"providerRef\":\"%s\",\"amountMinor\":30,\"currency\":\"EUR\",\"reason\":\"too small\"}"
                .formatted(first.json().getString("id"), order, id + order));
    assertThat(site.rows().events(order, "order.refunded")).isOne();
    assertThat(shop.get(Api.ORDERS + "/" + order + "/history").send().text())
        .contains("\"type\":\"refund-requested\"", "\"type\":\"refunded\"");
    String told = "\"amountMinor\":30,\"refundRef\":\"" + first().getString("refundRef") + "\"";
    assertThat(tell("payment.refunded", told)).isEqualTo("NOTED");
    assertThat(refunded()).as("the provider tells what it has answered").isEqualTo(30);
  }

  @Test
  void aReferenceTellsOneRefundFromAnother() {
    String body = "{\"amountMinor\":30,\"reference\":\"R-1\"}";
    Answer first = refund(shop, body).key(id).send();
    Answer again = refund(shop, body).key(id + "-2").send();
    assertThat(List.of(first.status(), again.status())).containsExactly(201, 200);
    assertThat(again.json().getString("id")).isEqualTo(first.json().getString("id"));
    assertThat(refund(shop, body.replace("30", "31")).send().summary())
        .isEqualTo("409 refund-reference-used");
    awaitFirst("DONE");
    assertThat(refunded()).isEqualTo(30);
  }

  @Test
  void neverIsMoreGivenBackThanWasPaid() {
    long part = 2 * Api.PRICE / 5;
    List<CompletableFuture<Answer>> calls = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      calls.add(refund(nodes.get(i % nodes.size()), amount(part)).key(id + i).sendWhileBusyAsync());
    }
    assertThat(calls)
        .extracting(call -> call.join().summary())
        .containsOnly("201", "422 refund-too-high")
        .filteredOn("201"::equals)
        .hasSize(5);
    await("all").atMost(PATIENCE).until(() -> refunded() == 2 * Api.PRICE);
    assertThat(provider.refundedMinor(order)).isEqualTo(2 * Api.PRICE);
    assertThat(refund(shop, amount(1)).send().json().getString("detail")).contains("At most 0 EUR");
  }

  @Test
  void whatCameBackIsInStockOnce() {
    long before = site.rows().pieces(sku);
    String body =
        "{\"amountMinor\":30,\"returnLines\":[{\"sku\":\"%s\",\"quantity\":1}]}".formatted(sku);
    refund(shop, body).key(id).send();
    refund(shop, body).key(id).send();
    assertThat(site.rows().pieces(sku)).isEqualTo(before + 1);
    assertThat(refund(shop, body.replace(":1}", ":2}")).send().summary())
        .isEqualTo("422 return-too-high");
    assertThat(refund(shop, body.replace(sku, "another")).send().summary())
        .isEqualTo("422 return-too-high");
    assertThat(site.rows().pieces(sku)).isEqualTo(before + 1);
    awaitFirst("DONE");
  }

  @ParameterizedTest
  @ValueSource(strings = {"disconnect", "break", "500", "401", "garbage"})
  void aProviderThatFailsIsAskedAgainWithTheSameKey(String how) {
    String about = refundsOf(order);
    switch (how) {
      case "500", "401" -> provider.respond(about, Integer.parseInt(how), "");
      case "garbage" -> provider.respond(about, 200, "{\"id\":\"re-1\",\"status\":\"perhaps\"}");
      default -> provider.fail(about, how);
    }
    refund(shop, amount(30)).send();
    awaitFirst("DONE");
    assertThat(provider.requestCount(refundsOf(order))).isGreaterThan(1);
    assertThat(provider.keys(refundsOf(order))).isOne();
    assertThat(refunded()).isEqualTo(30);
  }

  @Test
  void aRefundThatTheProviderRefusesHasFailed() {
    provider.respond(refundsOf(order), 422, "");
    refund(shop, amount(2 * Api.PRICE)).send();
    awaitFirst("FAILED");
    assertThat(first().getString("failure")).isEqualTo("http-422");
    assertThat(refunded()).isZero();
    assertThat(site.rows().events(order, "order.refund-failed")).isOne();
    assertThat(refund(shop, amount(2 * Api.PRICE)).send().status()).as("it is left").isEqualTo(201);
    await("the second").atMost(PATIENCE).until(() -> refunded() == 2 * Api.PRICE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"payment.refunded", "payment.refund-failed"})
  void aRefundThatTakesItsTimeEndsByTheProvidersWord(String type) {
    provider.respond(
        refundsOf(order), 201, "{\"id\":\"re-%s\",\"status\":\"pending\"}".formatted(id));
    refund(shop, amount(30)).send();
    await("the answer").atMost(PATIENCE).until(() -> !first().isNull("refundRef"));
    assertThat(first().getString("status")).isEqualTo("PENDING");
    assertThat(first().getBoolean("needsOperator")).isFalse();
    assertThat(refund(shop, amount(2 * Api.PRICE)).send().summary())
        .as("it counts")
        .isEqualTo("422 refund-too-high");
    assertThat(tell(type, "\"amountMinor\":30,\"refundRef\":\"re-" + id + "\"")).isEqualTo("NOTED");
    boolean isMade = type.equals("payment.refunded");
    assertThat(first().getString("status")).isEqualTo(isMade ? "DONE" : "FAILED");
    assertThat(refunded()).isEqualTo(isMade ? 30 : 0);
    assertThat(provider.requestCount(refundsOf(order))).isOne();
  }

  /** What it tells of one refund says nothing about another. */
  @Test
  void aRefundThatTheProviderCallsAsAnotherOneWaitsForAnOperator() {
    refund(shop, amount(30)).send();
    awaitFirst("DONE");
    String name = first().getString("refundRef");
    order = paidBy(PROVIDER);
    provider.respond(refundsOf(order), 200, "{\"id\":\"%s\",\"status\":\"done\"}".formatted(name));
    refund(shop, amount(2 * Api.PRICE)).send();
    await("an operator").atMost(PATIENCE).until(() -> first().getBoolean("needsOperator"));
    assertThat(refunded()).isZero();
    assertThat(refund(shop, amount(1)).send().summary())
        .as("the customer may have it")
        .isEqualTo("422 refund-too-high");
  }

  @Test
  void aRefundHasOneAmountWhateverTheProviderTells() {
    provider.respond(
        refundsOf(order), 201, "{\"id\":\"re-%s\",\"status\":\"pending\"}".formatted(id));
    refund(shop, amount(30)).send();
    await("the answer").atMost(PATIENCE).until(() -> !first().isNull("refundRef"));
    String told = "\"amountMinor\":%d,\"refundRef\":\"re-" + id + "\"";
    assertThat(tell("payment.refunded", told.formatted(20))).isEqualTo("IGNORED");
    assertThat(first().getString("status")).isEqualTo("PENDING");
    assertThat(tell("payment.refunded", told.formatted(30))).isEqualTo("NOTED");
    assertThat(tell("payment.refunded", told.formatted(40))).isEqualTo("IGNORED");
    assertThat(refunded()).isEqualTo(30);
  }

  /** Its event overtakes its answer. */
  @Test
  void theProvidersWordEndsARefundWhoseAnswerIsOnTheWay() {
    provider.hold(refundsOf(order));
    String refund = refund(shop, amount(30)).send().json().getString("id");
    await("the question").atMost(PATIENCE).until(() -> provider.waiting(refundsOf(order)) == 1);
    String told =
        "\"amountMinor\":30,\"refundRef\":\"re-%s\",\"refundId\":\"%s\"".formatted(id, refund);
    assertThat(tell("payment.refunded", told)).isEqualTo("NOTED");
    assertThat(first().getString("status")).isEqualTo("DONE");
    provider.release(refundsOf(order));
    assertThat(refunded()).isEqualTo(30);
    assertThat(refund(shop, amount(2 * Api.PRICE - 30)).send().status()).isEqualTo(201);
    await("the rest").atMost(PATIENCE).until(() -> refunded() == 2 * Api.PRICE);
  }

  /** Its provider takes no orders from here: somebody makes the refund by hand. */
  @Test
  void anOperatorEndsARefundThatNoProviderMakes() {
    order = paidBy("by-transfer");
    String refund = refund(shop, amount(30)).send().json().getString("id");
    await("an operator").atMost(PATIENCE).until(() -> first().getBoolean("needsOperator"));
    Api operator = site.as(Api.OPERATOR);
    String path = "/api/v1/admin/refunds/" + refund + "/resolution";
    String done = "{\"outcome\":\"done\",\"note\":\"transferred\"}";
    assertThat(operator.post(path, done).send().json().getString("status")).isEqualTo("DONE");
    assertThat(operator.post(path, done).send().status()).as("again").isEqualTo(200);
    assertThat(operator.post(path, done.replace("done", "failed")).send().summary())
        .isEqualTo("409 refund-state-conflict");
    assertThat(refunded()).isEqualTo(30);
    assertThat(site.rows().events(order, "order.refunded")).isOne();
  }

  @Test
  void twoRefundsOfOneAmountThatAreMadeByHandAreTwo() {
    order = paidBy("by-transfer");
    for (int i = 0; i < 2; i++) {
      String refund = refund(shop, amount(30)).send().json().getString("id");
      String waiting = "SELECT id FROM refund WHERE due_at IS NULL AND order_id = ?";
      await("an operator")
          .atMost(PATIENCE)
          .until(() -> site.rows().run(waiting, order).contains(refund));
      Answer ended =
          site.as(Api.OPERATOR)
              .post(
                  "/api/v1/admin/refunds/" + refund + "/resolution",
                  "{\"outcome\":\"done\",\"note\":\"transferred\"}")
              .send();
      assertThat(ended.json().getString("status")).isEqualTo("DONE");
    }
    assertThat(refunded()).isEqualTo(60);
  }

  @Test
  void theProvidersNameOfARefundBelongsToOne() {
    order = paidBy("by-transfer");
    Api operator = site.as(Api.OPERATOR);
    String done = "{\"outcome\":\"done\",\"refundRef\":\"re-%s\",\"note\":\"sent\"}".formatted(id);
    List<String> outcomes = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      String refund = refund(shop, amount(30)).send().json().getString("id");
      await("an operator")
          .atMost(PATIENCE)
          .until(
              () ->
                  site.rows()
                      .run("SELECT id FROM refund WHERE due_at IS NULL AND order_id = ?", order)
                      .contains(refund));
      outcomes.add(
          operator.post("/api/v1/admin/refunds/" + refund + "/resolution", done).send().summary());
    }
    assertThat(outcomes).containsExactly("200", "409 refund-state-conflict");
    assertThat(refunded()).isEqualTo(30);
    JsonObject second =
        operator
            .get(Api.ADMIN_ORDERS + "/" + order + REFUNDS)
            .send()
            .json()
            .getJsonArray("items")
            .getJsonObject(1);
    assertThat(second.getString("status")).isEqualTo("PENDING");
    assertThat(second.isNull("endedBy")).as("nothing was changed").isTrue();
    assertThat(second.isNull("refundRef")).isTrue();
  }

  /** The money is counted once, whether the operator or the provider is first. */
  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void whatAnOperatorEndsAndTheProviderTellsIsOneRefund(boolean isToldFirst, boolean isNamed) {
    order = paidBy("acme-pay");
    String refund = refund(shop, amount(30)).send().json().getString("id");
    await("an operator").atMost(PATIENCE).until(() -> first().getBoolean("needsOperator"));
    String name = "re-" + id;
    String told =
        "{\"type\":\"payment.refunded\",\"data\":{\"providerRef\":\"%s\",\"currency\":\"EUR\",\"amountMinor\":30,\"refundRef\":\"%s\"}}"
            .formatted(id + order, name);
    String done =
        "{\"outcome\":\"done\",%s\"note\":\"sent there\"}"
            .formatted(isNamed ? "\"refundRef\":\"" + name + "\"," : "");
    Call callback = site.webhooks().as("acme-pay").deliver(id, told);
    Call decision =
        site.as(Api.OPERATOR).post("/api/v1/admin/refunds/" + refund + "/resolution", done);
    assertThat(List.of(isToldFirst ? callback : decision, isToldFirst ? decision : callback))
        .extracting(call -> call.send().status())
        .containsOnly(200);
    assertThat(first().getString("status")).isEqualTo("DONE");
    assertThat(first().getString("refundRef")).isEqualTo(name);
    assertThat(refunded()).isEqualTo(30);
    assertThat(site.rows().events(order, "order.refunded")).isOne();
    assertThat(refund(shop, amount(2 * Api.PRICE - 30)).send().status()).isEqualTo(201);
  }

  @Test
  void onlyAPaidOrderOfTheCallerGivesMoneyBack() {
    assertThat(refund(site.globex(), amount(1)).send().summary()).isEqualTo("404 order-not-found");
    order = shop.newOrder();
    assertThat(refund(shop, amount(1)).send().summary()).isEqualTo("409 order-state-conflict");
    assertThat(refund(shop, amount(0)).send().summary()).isEqualTo("422 validation-failed");
  }

  @Test
  void anOperatorGivesMoneyBackAndSaysWhy() {
    Api operator = site.as(Api.OPERATOR);
    String path = Api.ADMIN_ORDERS + "/" + order + REFUNDS;
    assertThat(operator.post(path, amount(30)).send().summary()).isEqualTo("422 validation-failed");
    String body = "{\"amountMinor\":30,\"reason\":\"the customer has called\"}";
    assertThat(operator.post(path, body).key(id).send().status()).isEqualTo(201);
    awaitFirst("DONE");
    assertThat(operator.get(path).send().json().getJsonArray("items")).hasSize(1);
    assertThat(operator.get("/api/v1/admin/refunds?status=DONE&limit=200").send().text())
        .contains("\"items\"");
    assertThat(operator.get(Api.ADMIN_ORDERS + "/" + order + "/history").send().text())
        .contains("the customer has called");
  }
}
