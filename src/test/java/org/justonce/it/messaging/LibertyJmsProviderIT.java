package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * Tests Justonce on Open Liberty's built-in JMS provider, configured by the file from the manual.
 * The tests use JMS through REST resources of the test archive, because no external client can
 * connect.
 */
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("proof")
@Tag("not-per-server")
class LibertyJmsProviderIT {

  private static final String FIXED_REPLY_QUEUE_QUERY = "replies=answers.partner&by=";

  private final Site app;

  LibertyJmsProviderIT(TestBed bed) {
    app =
        Site.onDerby(
            bed.start(
                ServerSetup.derby("another-provider", bed.testArchive())
                    .withBroker("liberty")
                    .without("justonce.broker.acceptor")
                    .without("justonce.broker.user")
                    .without("justonce.broker.password")));
  }

  @AfterAll
  void stopServer() {
    app.server().close();
  }

  private static String messageJson(String messageId, String text) {
    return Json.createObjectBuilder()
        .add("messageId", messageId)
        .add("text", text)
        .build()
        .toString();
  }

  private static String orderJson(String reference, int quantity) {
    return Api.orderBody(TestArchive.sku(5), quantity)
        .replaceFirst("\\{", "{\"tenant\":\"acme\",\"reference\":\"" + reference + "\",");
  }

  private JsonObject request(String queue, String replyOptions, String messageId, String text) {
    return operator()
        .post(
            "/api/v1/test/requests/justonce." + queue + "?" + replyOptions,
            messageJson(messageId, text))
        .send()
        .assertStatus(200)
        .json();
  }

  private void send(String messageId, String text) {
    operator()
        .post("/api/v1/test/queues/justonce.payment-results", messageJson(messageId, text))
        .send()
        .assertStatus(204);
  }

  private Api operator() {
    return app.as(Api.OPERATOR);
  }

  private List<JsonObject> browse(String queue) {
    return operator()
        .get("/api/v1/test/queues/" + queue)
        .send()
        .assertStatus(200)
        .jsonArray()
        .getValuesAs(JsonObject.class);
  }

  @Test
  void aMessagePaysAnOrderOnceThoughItIsSentTwiceAndItsEventsArriveInOrder() {
    String subscription = "/api/v1/test/subscriptions/" + UUID.randomUUID();
    assertThat(operator().post(subscription).send().status()).isEqualTo(204);
    String order = app.acme().newOrder();
    String payment = Settlement.of(order).asEvent();
    send("msg-" + order, payment);
    send("msg-" + order, payment);
    await("both messages are consumed")
        .until(
            () ->
                app.acme().statusOf(order).equals("PAID")
                    && browse("justonce.payment-results").isEmpty());
    assertThat(app.rows().payments(order)).isEqualTo(1);
    assertThat(app.rows().events(order, "order.paid")).isEqualTo(1);

    List<String> events = new ArrayList<>();
    await("both events have arrived")
        .until(
            () -> {
              operator().get(subscription).send().jsonArray().getValuesAs(JsonString.class).stream()
                  .map(JsonString::getString)
                  .filter(event -> event.contains(order))
                  .forEach(events::add);
              return events.size() >= 2;
            });
    assertThat(events)
        .satisfiesExactly(
            placed -> assertThat(placed).contains("\"order.placed\""),
            paid -> assertThat(paid).contains("\"order.paid\""));
  }

  @Test
  void aPoisonMessageEndsInTheExceptionDestinationWithItsReason() {
    String id = UUID.randomUUID().toString();
    send(id, "poison");
    await("the dead letter")
        .until(
            () ->
                browse("DLQ").stream()
                    .anyMatch(message -> message.getString("messageId", "").equals(id)));
    assertThat(browse("DLQ"))
        .filteredOn(message -> message.getString("messageId").equals(id))
        .singleElement()
        .satisfies(
            message ->
                assertThat(message.getString("JMS_IBM_ExceptionProblemDestination"))
                    .isEqualTo("justonce.payment-results"));
    assertThat(
            app.rows().run("SELECT delivery_count FROM message_failure WHERE message_id = ?", id))
        .containsExactly("10");
    assertThat(deadLetterCount(id, "justonce.payment-results")).isOne();
    assertThat(deadLetterCount(id, "justonce.orders")).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"JMSMessageID", "messageId", "text", "bytes"})
  void anOrderThatIsResentGetsTheSameReplyOnATemporaryAndOnAFixedQueue(String correlation) {
    String id = UUID.randomUUID().toString();
    JsonObject first = request("orders", "by=" + correlation, id, orderJson(id, 1));
    assertThat(first.getInt("status")).isEqualTo(201);
    assertThat(request("orders", FIXED_REPLY_QUEUE_QUERY + correlation, id, orderJson(id, 1)))
        .isEqualTo(first);
    assertThat(
            request("orders", FIXED_REPLY_QUEUE_QUERY + correlation, id, orderJson(id, 2))
                .getInt("status"))
        .isEqualTo(409);
    assertThat(orderCount(id)).isOne();
  }

  @Test
  void aRedrivenOrderIsPlacedOnceItsProductIsInStock() {
    String id = UUID.randomUUID().toString();
    String order = orderJson(id, 1).replace(TestArchive.sku(5), id);
    operator().post("/api/v1/test/queues/justonce.orders", messageJson(id, order)).send();
    await("the dead letter").until(() -> deadLetterCount(id, "justonce.orders") == 1);
    operator()
        .call(
            "PUT",
            "/api/v1/products/" + id,
            "{\"name\":\"R\",\"currency\":\"EUR\",\"priceMinor\":1}"
                .getBytes(StandardCharsets.UTF_8))
        .header("Content-Type", "application/json")
        .send();
    String movement = "{\"sku\":\"%s\",\"quantity\":1,\"reference\":\"1\"}".formatted(id);
    assertThat(request("stock-movements", "by=text", id, movement).getInt("status")).isEqualTo(201);
    String deadLetterId = deadLetters(id, "justonce.orders").get(0).getString("id");
    assertThat(
            operator()
                .post(Api.DEAD_LETTERS + "/" + deadLetterId + "/redrive?queue=justonce.orders")
                .send()
                .text())
        .contains("REDRIVEN");
    await("the order is placed").until(() -> orderCount(id) == 1);
    assertThat(deadLetterCount(id, "justonce.orders")).isZero();
  }

  @Test
  void paymentsThatWereSentJustBeforeAKillPayOnceAfterTheRestart() {
    List<String> orders = Stream.generate(app.acme()::newOrder).limit(20).toList();
    List<String> payments = orders.stream().map(order -> Settlement.of(order).asEvent()).toList();
    for (int i = 0; i < orders.size(); i++) {
      send(orders.get(i), payments.get(i));
    }
    app.server().kill();
    app.server().restart();
    for (int i = 0; i < orders.size(); i++) {
      String order = orders.get(i);
      await("paid " + order).until(() -> app.acme().statusOf(order).equals("PAID"));
      assertThat(request("payment-results", "by=text", order, payments.get(i)).getString("text"))
          .contains("DUPLICATE_DELIVERY");
      assertThat(app.rows().payments(order)).isOne();
    }
  }

  private long orderCount(String reference) {
    return app.rows().count("SELECT COUNT(*) FROM customer_order WHERE reference = ?", reference);
  }

  private int deadLetterCount(String messageId, String queue) {
    return deadLetters(messageId, queue).size();
  }

  private List<JsonObject> deadLetters(String messageId, String queue) {
    return operator()
        .get(Api.DEAD_LETTERS + "?messageId=" + messageId + "&queue=" + queue)
        .send()
        .items();
  }
}
