package org.justonce.it.messaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.it.rig.Subscriber.ENDPOINTS;

import jakarta.json.JsonObject;
import java.time.Instant;
import java.util.Base64;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Receiver;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.Subscriber;
import org.justonce.node.http.WebhookSignature;

/** Tests outbound webhooks: managing endpoints, and delivering, retrying and resending events. */
abstract class OutboundWebhooksContract {

  private static final String RESENDS = Api.ADMIN + "/event-resends";

  private final Instant testStart = Instant.now().minusSeconds(1);
  private final Receiver receiver = new Receiver();
  private final Site app;
  private final Subscriber shop;
  private final Api operator;

  OutboundWebhooksContract(Site app) {
    this.app = app;
    this.shop = new Subscriber(app);
    this.operator = app.as(Api.OPERATOR);
  }

  @AfterEach
  void close() {
    shop.close();
    receiver.close();
  }

  private String placePaidOrder() {
    String order = shop.api.newOrder();
    assertThat(shop.api.pay(Settlement.of(order)).send().status()).isEqualTo(201);
    return order;
  }

  private static String signature(String secret, Receiver.Request request) {
    return WebhookSignature.compute(
        Base64.getDecoder().decode(secret.substring("whsec_".length())),
        request.id(),
        request.header("webhook-timestamp"),
        request.body().getBytes(UTF_8));
  }

  @Test
  void aTenantReceivesOnlyItsOwnEventsSignedAndUnchanged() {
    Call create = shop.endpointRequest(receiver.url()).key("endpoint-1");
    Answer creation = create.send();
    String id = creation.json().getString("id");
    assertThat(creation.header("Location").orElseThrow()).endsWith(ENDPOINTS + "/" + id);
    assertThat(create.send().json().isNull("secret")).isTrue();
    assertThat(shop.list("")).singleElement().asString().doesNotContain("whsec_");

    app.globex().newOrder();
    String paid = placePaidOrder();
    String cancelled = shop.api.newOrder();
    shop.api.cancel(cancelled).send();
    shop.awaitAllDelivered(id);
    assertThat(receiver.eventSummaries(paid)).containsExactly("1 order.placed", "2 order.paid");
    assertThat(receiver.eventSummaries(cancelled))
        .containsExactly("1 order.placed", "2 order.cancelled");
    assertThat(receiver.requests())
        .hasSize(4)
        .allSatisfy(
            request -> {
              assertThat(request.header("webhook-signature"))
                  .isEqualTo(signature(creation.json().getString("secret"), request));
              assertThat(app.rows().run("SELECT payload FROM outbox WHERE id = ?", request.id()))
                  .containsExactly(request.body());
            });

    Answer page =
        shop.api
            .get(ENDPOINTS + "/" + id + "/deliveries?limit=1&state=TAKEN&orderId=" + paid)
            .send();
    assertThat(page.text()).contains("order.paid");
    Answer last = shop.api.get(page.header("Link").orElseThrow().replaceAll("<|>.*", "")).send();
    assertThat(last.text()).contains("order.placed", paid);
    assertThat(last.header("Link")).isEmpty();
  }

  @Test
  void aFailedDeliveryIsListedAndRetriedWithoutBlockingOtherEndpointsOrOrders() {
    String id = shop.subscribe(receiver);
    try (Receiver silentReceiver = new Receiver()) {
      silentReceiver.setResponder(Receiver.neverResponding());
      shop.subscribe(silentReceiver);
      receiver.setResponder(Receiver.responding(500, "the till is broken"));
      String first = placePaidOrder();
      await().until(() -> !shop.list("/" + id + "/attempts").isEmpty());
      receiver.setResponder(
          (request, exchange) ->
              exchange.sendResponseHeaders(request.orderId().equals(first) ? 500 : 200, -1));
      String second = placePaidOrder();
      await()
          .until(
              () ->
                  receiver.eventSummaries(second).contains("2 order.paid")
                      && receiver.eventSummaries(first).size() > 1);
      assertThat(receiver.eventSummaries(first)).containsOnly("1 order.placed");
      String event = receiver.requests().get(0).id();
      assertThat(receiver.requests())
          .filteredOn(item -> item.orderId().equals(first))
          .allMatch(item -> item.id().equals(event));
      assertThat(
              operator
                  .get(Api.ADMIN + "/webhook-endpoints/" + id + "/attempts?eventId=" + event)
                  .send()
                  .text())
          .contains("\"status\":500", "the till is broken");
      assertThat(shop.read(id).isNull("oldestWaitingSince")).isFalse();

      receiver.setResponder(Receiver.responding(200, "ok"));
      Subscriber.patch(shop.api, ENDPOINTS + "/" + id, "{\"enabled\":true}").send();
      shop.awaitAllDelivered(id);
      assertThat(receiver.eventSummaries(first)).endsWith("1 order.placed", "2 order.paid");
      assertThat(silentReceiver.requests()).isNotEmpty();
    }
  }

  @Test
  void anEndpointDisabledByA410CanBeFoundAndEnabledByAnOperator() {
    String id = shop.subscribe(receiver);
    receiver.setResponder(Receiver.responding(410, ""));
    String order = placePaidOrder();
    await().until(() -> shop.read(id).getString("state").equals("GONE"));
    assertThat(shop.api.post(ENDPOINTS + "/" + id + "/test").send().summary())
        .isEqualTo("409 endpoint-off");
    String adminEndpoints = Api.ADMIN + "/webhook-endpoints";
    assertThat(operator.get(adminEndpoints + "/" + id).send().json().getString("state"))
        .isEqualTo("GONE");
    assertThat(operator.get(adminEndpoints + "?troubled=true&tenant=" + shop.tenant).send().text())
        .contains(id);
    assertThat(shop.api.get(ENDPOINTS + "?troubled=false").send().text()).doesNotContain(id);
    assertThat(
            operator
                .get(adminEndpoints + "/" + id + "/deliveries?state=WAITING")
                .send()
                .json()
                .getJsonArray("items"))
        .hasSize(2);

    receiver.setResponder(Receiver.responding(204, ""));
    assertThat(
            Subscriber.patch(
                    operator,
                    adminEndpoints + "/" + id,
                    "{\"enabled\":true,\"reason\":\"it is back\"}")
                .send()
                .status())
        .isEqualTo(200);
    shop.awaitAllDelivered(id);
    assertThat(receiver.eventSummaries(order))
        .containsExactly("1 order.placed", "1 order.placed", "2 order.paid");
    assertThat(operator.get(Api.ADMIN + "/audit?target=" + id).send().text())
        .contains("ENDPOINT_ENABLED", "it is back");
  }

  @Test
  void aTestEventCarriesBothSignaturesWhileSecretsOverlap() {
    JsonObject creation = shop.endpointRequest(receiver.url()).send().json();
    String path = ENDPOINTS + "/" + creation.getString("id");
    String newSecret = shop.api.post(path + "/rotation").send().json().getString("secret");
    assertThat(shop.api.post(path + "/test").send().status()).isEqualTo(202);
    shop.awaitAllDelivered(creation.getString("id"));
    Receiver.Request request = receiver.requests().get(0);
    assertThat(request.eventSummary()).isEqualTo("1 endpoint.test");
    assertThat(request.header("webhook-signature"))
        .isEqualTo(
            signature(newSecret, request) + " " + signature(creation.getString("secret"), request));

    assertThat(Stream.generate(() -> shop.api.post(path + "/rotation").send().status()).limit(4))
        .containsExactly(200, 200, 200, 409);
    assertThat(shop.api.post(path + "/rotation", "{\"overlap\":\"PT0S\"}").send().status())
        .isEqualTo(200);
    assertThat(shop.api.post(path + "/rotation", "{\"overlap\":\"P8D\"}").send().status())
        .isEqualTo(422);
  }

  @Test
  void earlierEventsCanBeResentByTimeOrById() {
    String order = placePaidOrder();
    app.globex().newOrder();
    String id = shop.subscribe(receiver);
    String resends = "/" + id + "/resends";
    assertThat(
            shop.api.post(ENDPOINTS + resends, "{\"from\":\"" + testStart + "\"}").send().status())
        .isEqualTo(202);
    await().until(() -> !shop.list(resends).get(0).isNull("endedAt"));
    shop.awaitAllDelivered(id);
    assertThat(receiver.requests()).hasSize(2);

    String paidId = receiver.requests().get(1).id();
    Call resend =
        shop.api.post(ENDPOINTS + resends, "{\"eventId\":\"" + paidId + "\"}").key("again");
    assertThat(resend.send().status()).isEqualTo(202);
    shop.awaitAllDelivered(id);
    assertThat(resend.send().isReplay()).isTrue();
    assertThat(shop.list(resends)).extracting(item -> item.getInt("events")).containsExactly(1, 2);
    assertThat(receiver.eventSummaries(order))
        .containsExactly("1 order.placed", "2 order.paid", "2 order.paid");
  }

  @Test
  void anotherTenantsEndpointAndADeletedEndpointAreNotFound() {
    String id = shop.subscribe(receiver);
    assertIsNotFound(app.globex(), id);
    assertThat(app.globex().get(ENDPOINTS).send().text()).doesNotContain(id);
    Call delete = shop.api.call("DELETE", ENDPOINTS + "/" + id, null).key("delete");
    assertThat(delete.send().status()).isEqualTo(204);
    assertThat(delete.send().status()).isEqualTo(204);
    assertIsNotFound(shop.api, id);
    assertIsNotFound(shop.api, "no-id");
    placePaidOrder();
    assertThat(app.rows().count("SELECT COUNT(*) FROM webhook_delivery WHERE endpoint_id = ?", id))
        .isZero();
  }

  private void assertIsNotFound(Api caller, String id) {
    String path = ENDPOINTS + "/" + id;
    assertThat(
            Stream.of(
                    caller.get(path),
                    caller.get(path + "/deliveries"),
                    caller.get(path + "/attempts"),
                    caller.get(path + "/resends"),
                    caller.post(path + "/test"),
                    caller.post(path + "/rotation"),
                    caller.post(path + "/resends", "{\"from\":\"" + testStart + "\"}"),
                    Subscriber.patch(caller, path, "{\"enabled\":false}"),
                    caller.call("DELETE", path, null))
                .map(call -> call.send().summary()))
        .containsOnly("404 endpoint-not-found");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      {}                                  | url
      {"url":7}                           | url
      {"url":"ftp://127.0.0.1/"}          | url
      {"url":"URL","events":[]}           | events
      {"url":"URL","events":"order.paid"} | events
      {"url":"URL","events":["paid"]}     | events[0]
      {"url":"URL","events":[null]}       | events[0]
      {"url":"URL","secret":"mine"}       | secret
      """)
  void anInvalidEndpointIsRejectedWithTheFieldName(String body, String field) {
    assertInvalidField(shop.api.post(ENDPOINTS, body.replace("URL", receiver.url())), field);
    assertThat(shop.list("")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      "from":"2020-01-01T00:00:00Z"                                          | endpointId
      "topic":true,"endpointId":"a","from":"2020-01-01T00:00:00Z"            | endpointId
      "topic":true                                                           | from
      "topic":true,"from":"yesterday"                                        | from
      "topic":true,"from":"2999-01-01T00:00:00Z"                             | from
      "topic":true,"from":"2020-01-02T00:00:00Z","to":"2020-01-01T00:00:00Z" | to
      "topic":true,"eventId":"a"                                             | eventId
      """)
  void anInvalidResendIsRejectedWithTheFieldName(String fields, String field) {
    assertInvalidField(operator.post(RESENDS, "{\"reason\":\"lost\"," + fields + "}"), field);
  }

  private static void assertInvalidField(Call call, String field) {
    Answer response = call.send();
    assertThat(response.summary()).isEqualTo("422 validation-failed");
    assertThat(response.json().getJsonArray("errors").getValuesAs(JsonObject.class))
        .extracting(error -> error.getString("field"))
        .containsExactly(field);
  }

  @Test
  void aTenantHasTwentyEndpointsAtMost() {
    IntStream.range(0, 20).forEach(i -> shop.subscribe(receiver));
    assertThat(shop.endpointRequest(receiver.url()).send().summary())
        .isEqualTo("409 endpoint-limit");
  }
}
