package org.justonce.it.operations;

import static org.apache.activemq.artemis.api.core.Message.TEXT_TYPE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.Wire;
import org.justonce.text.Sha256;

/** What the log and the answers say of a request and a message, and that nobody else says it. */
@Tag("proof")
class LogContextIT {

  private static final String REQUEST_ID = "X-Request-ID";
  private static final String OWN_ID = "[0-9a-f]{16}";
  private static final String TRACE_ID = "[0-9a-f]{32}";
  private static final String FORGED = "forged";

  private final String id = UUID.randomUUID().toString();
  private final String trace = id.replace("-", "");
  private final String parent = "00-" + trace + "-b7ad6b7169203331-01";
  private final Site site;
  private final int logged;

  LogContextIT(TestBed bed) {
    this.site = bed.onPostgres();
    this.logged = site.server().log().length();
  }

  private LogLines log() {
    return new LogLines(site.server().log().substring(logged));
  }

  /** The fields of the warnings that say this. */
  private List<Map<String, String>> warned(String text) {
    return log().containing(text).map(LogLines::fields).toList();
  }

  private Call failing(String order) {
    return site.acme().requestPayment(order, "gone-pay");
  }

  @Test
  void aWarningTellsWhichRequestTenantKeyOrderAndTraceItIsAbout() {
    String order = site.acme().newOrder();
    String key = "key-" + UUID.randomUUID();
    Answer answer =
        failing(order).key(key).header(REQUEST_ID, id).header("traceparent", parent).send();
    assertThat(answer.summary()).isEqualTo("502 provider-failed");
    assertThat(warned("gone-pay failed"))
        .containsExactly(
            Map.of(
                "request", id,
                "tenant", "acme",
                "key", Sha256.hex(key).substring(0, 16),
                "order", order,
                "trace", trace));
    assertThat(log().text()).doesNotContain(key, Api.ACME, "Bearer");
  }

  @Test
  void anErrorTellsTheIdThatItsAnswerHas() {
    Answer failed = site.acme().post("/api/v1/test/failures/bad-view?sku=sku-000").send();
    assertThat(failed.summary()).isEqualTo("503 effect-unknown");
    assertThat(warned(failed.json().getString("instance")))
        .singleElement()
        .satisfies(
            fields ->
                assertThat(fields)
                    .containsEntry("request", failed.header(REQUEST_ID).orElseThrow())
                    .containsEntry("tenant", "acme"));
  }

  @Test
  void aThreadKeepsNothingOfTheRequestsBefore() {
    String order = site.acme().newOrder();
    failing(order).key(id).send();
    for (int i = 0; i < 20; i++) {
      site.as(null).get(Api.ORDERS).send();
    }
    Answer later = failing(site.acme().newOrder()).send();
    assertThat(log().containing("gone-pay failed").map(LogLines::fields).skip(1))
        .singleElement()
        .satisfies(
            fields ->
                assertThat(fields)
                    .containsEntry("request", later.header(REQUEST_ID).orElseThrow())
                    .doesNotContainKey("key")
                    .doesNotContainValue(order));
  }

  private Stream<Call> callsOfAllKinds() {
    return Stream.of(
        site.acme().get(Api.ORDERS),
        site.acme().order(TestArchive.sku(0), 1),
        site.acme().order(TestArchive.sku(0), 1).key("kinds-" + id),
        site.acme().order(TestArchive.sku(0), 1).key("kinds-" + id),
        site.acme().order(TestArchive.sku(0), 2).key("kinds-" + id),
        site.acme().order("no-such-sku", 1).key("refused-" + id),
        site.acme().post(Api.ORDERS, "{"),
        site.acme().order(TestArchive.sku(0), 1).key("a b"),
        site.acme().get(Api.ORDERS + (ServerKind.ofThisRun() == ServerKind.PAYARA ? "/x" : "/%ff")),
        site.acme().get("/api/nowhere"),
        site.acme().call("DELETE", Api.ORDERS, null),
        site.acme().order(TestArchive.sku(0), 1).header("Accept", "text/html"),
        site.acme().order(TestArchive.sku(0), 1).replacing("Content-Type", "text/plain"),
        site.acme().post(Api.ORDERS, " ".repeat(1_048_577)).key("large-" + id),
        site.acme().post("/api/v1/test/failures/bad-view?sku=sku-000"),
        site.acme().post("/api/v1/test/failures/bad-view?sku=sku-000").key("failed-" + id),
        failing(site.acme().newOrder()),
        site.as(null).get(Api.ORDERS),
        site.as("wrong").order(TestArchive.sku(0), 1).key(id),
        site.as(Api.OPERATOR).get(Api.ORDERS),
        site.as(Api.OPERATOR).order(TestArchive.sku(0), 1).key("operator-" + id),
        site.as(null).get("/nowhere"),
        // the other servers refuse that folder before any application sees it
        site.as(null)
            .get(ServerKind.ofThisRun() == ServerKind.LIBERTY ? "/WEB-INF/web.xml" : "/web.xml"),
        site.as(null).get("/problems/"),
        site.as(null).get("/problems/no-such-code"),
        site.webhooks().unsigned(id, "0", "{}"));
  }

  @Test
  void everyAnswerHasTheIdOfItsRequestOnce() {
    assertThat(callsOfAllKinds().map(call -> call.header(REQUEST_ID, id)).map(Call::send))
        .allSatisfy(
            answer ->
                assertThat(answer.headers(REQUEST_ID)).as(answer.summary()).containsExactly(id));
  }

  @Test
  void everyAnswerToARequestWithoutAnIdHasOneOfItsOwn() {
    List<String> ids =
        callsOfAllKinds()
            .map(Call::send)
            .map(answer -> String.join(",", answer.headers(REQUEST_ID)))
            .toList();
    assertThat(ids).doesNotHaveDuplicates().allMatch(each -> each.matches(OWN_ID));
  }

  @Test
  void aReplayHasTheIdOfItsOwnRequestAndNoneIsStored() {
    Call order = site.acme().order(TestArchive.sku(0), 1).key(id).header(REQUEST_ID, "first-" + id);
    assertThat(order.send().headers(REQUEST_ID)).containsExactly("first-" + id);
    Answer again =
        site.acme().order(TestArchive.sku(0), 1).key(id).header(REQUEST_ID, "again-" + id).send();
    assertThat(again.isReplay()).isTrue();
    assertThat(again.headers(REQUEST_ID)).containsExactly("again-" + id);
    assertThat(site.acme().order(TestArchive.sku(0), 1).key(id).send().header(REQUEST_ID))
        .hasValueSatisfying(own -> assertThat(own).matches(OWN_ID));
    assertThat(
            site.rows().run("SELECT headers FROM idempotency_record WHERE idempotency_key = ?", id))
        .singleElement()
        .asString()
        .contains("Location")
        .doesNotContainIgnoringCase(REQUEST_ID)
        .doesNotContain("first-");
  }

  static Stream<String> hostileValues() {
    return Stream.of(
        "a\r[forged] b",
        "a\r\n [forged] b",
        "a\n[forged] b",
        "a\u0000[forged]",
        "a\u0085[forged]",
        "a\u001b[2Kforged",
        "a] [request=forged tenant=forged] x",
        "a tenant=forged key=forged order=forged trace=forged",
        "\"forged\"",
        "\"a] [request=forged]\"",
        "{\"request\":\"forged\"}",
        "a%5D%20%5Brequest%3Dforged",
        "forged\u00e9",
        "forged" + "x".repeat(10_000),
        "00-forged76 51916cd43dd8448eb211c80319c-b7ad6b7169203331-01",
        "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01 request=forged");
  }

  /** The log then says the same as of a request that has not sent it. */
  @ParameterizedTest
  @MethodSource("hostileValues")
  void noHeaderForgesALineOrAField(String value) {
    String order = site.acme().newOrder();
    for (String header :
        List.of(REQUEST_ID, "traceparent", "tracestate", "Idempotency-Key", "Prefer")) {
      try (Wire wire = Wire.to(site.server())) {
        wire.send(request(Api.ORDERS + "/" + order + "/payment-requests", header))
            .send(value(value));
        assertThat(wire.send("\n\n" + Api.paymentRequestBody("gone-pay")).answer())
            .as(header)
            .doesNotContain("\r\n[forged]");
      }
    }
    assertNothingForged();
  }

  private static byte[] value(String value) {
    return value.getBytes(StandardCharsets.ISO_8859_1);
  }

  private static String request(String path, String header) {
    return """
        POST %s HTTP/1.1
        Host: localhost
        Connection: close
        Authorization: Bearer %s
        Content-Type: application/json
        Content-Length: %d
        %s:\s"""
        .formatted(path, Api.ACME, Api.paymentRequestBody("gone-pay").length(), header);
  }

  private void assertNothingForged() {
    assertThat(log().lines()).noneMatch(line -> line.startsWith("[forged"));
    assertThat(log().ofTheApplication().map(LogLines::fields))
        .allSatisfy(
            fields -> {
              assertThat(fields.get("trace")).matches(TRACE_ID);
              assertThat(fields.getOrDefault("request", "")).doesNotContain(FORGED);
              assertThat(fields.getOrDefault("tenant", "acme")).isEqualTo("acme");
              assertThat(fields.getOrDefault("order", "")).doesNotContain(FORGED);
              assertThat(fields.getOrDefault("key", id)).doesNotContain(FORGED);
            });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a%5D%20%5Brequest=forged%5D",
        "a%0A%5Bforged%5D",
        "a%0D%0A%5Bforged%5D",
        "%00forged",
        "forged%20tenant=forged",
        "%E2%80%A8%5Bforged%5D",
      })
  void noPathForgesALineOrAField(String path) {
    site.acme()
        .post(Api.ORDERS + "/" + path + "/payment-requests", "{\"provider\":\"gone-pay\"}")
        .send();
    site.acme().get(Api.ORDERS + "/" + path).send();
    site.acme().get(Api.ORDERS + "/" + path + "x".repeat(4_000) + "/history").send();
    site.acme().pay(Settlement.of(path)).key(id).send();
    site.as(Api.OPERATOR).get("/api/v1/admin/orders/" + path).send();
    site.acme().post("/api/v1/test/failures/bad-view?sku=" + path).send();
    assertNothingForged();
  }

  private String failMessage(String messageId, UnaryOperator<JMSProducer> how) throws JMSException {
    try (PaymentQueue queue = site.queue()) {
      queue.send(
          jms -> jms.createTextMessage("poison"),
          producer -> how.apply(producer.setProperty("messageId", messageId)));
      await().until(() -> queue.deadMessages().contains(messageId));
    }
    return messageId;
  }

  @Test
  void aFailedDeliveryTellsItsMessageAndItsTrace() throws JMSException {
    failMessage(id, producer -> producer.setProperty("traceparent", parent));
    assertThat(warned("of message " + id))
        .hasSize(ServerSetup.FEW_ATTEMPTS)
        .containsOnly(Map.of("message", id, "trace", trace));
  }

  @ParameterizedTest
  @MethodSource("hostileValues")
  void noPropertyOfAMessageForgesALineOrAField(String value) throws JMSException {
    failMessage(
        id,
        producer -> producer.setProperty("traceparent", value).setProperty("tracestate", value));
    assertThat(warned("of message " + id))
        .hasSize(ServerSetup.FEW_ATTEMPTS)
        .allSatisfy(
            fields ->
                assertThat(fields)
                    .containsOnlyKeys("message", "trace")
                    .containsEntry("message", id));
    assertNothingForged();

    int before = log().text().length();
    String hostileId = id + (value.length() > 200 ? value.substring(0, 200) : value);
    failMessage(hostileId, producer -> producer);
    assertThat(new LogLines(log().text().substring(before)).containing("to payment-results failed"))
        .hasSize(ServerSetup.FEW_ATTEMPTS)
        .allSatisfy(line -> assertThat(LogLines.fields(line)).containsOnlyKeys("message", "trace"));
    assertNothingForged();
  }

  @Test
  void aTraceOfAnotherTypeIsNoReasonToFail() throws JMSException, ActiveMQException {
    String order = site.acme().newOrder();
    try (PaymentQueue queue = site.queue()) {
      queue.send(
          jms -> jms.createTextMessage(Settlement.of(order).asEvent()),
          producer ->
              producer
                  .setProperty("messageId", id)
                  .setProperty("traceparent", (Object) 7L)
                  .setProperty("tracestate", true));
      await().until(() -> site.acme().statusOf(order).equals("PAID"));
      queue.sendRaw(
          TEXT_TYPE,
          message -> {
            message.putStringProperty("messageId", id + "-2");
            message.putBytesProperty("traceparent", new byte[] {'\n', '['});
            message.getBodyBuffer().writeNullableSimpleString(SimpleString.of("{\"type\":\"x\"}"));
          });
      await()
          .until(
              () ->
                  site.rows().count("SELECT COUNT(*) FROM inbox WHERE message_id = ?", id + "-2")
                      == 1);
    }
    assertThat(log().containing("of message " + id)).isEmpty();
  }
}
