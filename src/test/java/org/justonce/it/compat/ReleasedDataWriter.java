package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSException;
import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.JdbcRows;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.EventSubscription;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.StripeServer;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.WebhookSender;

/**
 * Writes the {@link ReleasedData} snapshot of a release. It uses the server by API, webhook and
 * JMS, kills it during a payment request, and finally kills it with messages and events pending.
 *
 * <p>No build runs this class. To add a release, run this command in the release's checkout, or
 * pass its WAR as {@code -Drelease.war}:
 *
 * <pre>
 * ./mvnw verify -Dit.test=ReleasedDataWriter -Drelease=schema-84
 * </pre>
 */
class ReleasedDataWriter {

  private static final String RELEASE = System.getProperty("release");
  private static final String PROVIDER = "test-pay";
  private static final String SKU = "espresso-beans-1kg";
  private static final long PRICE = 1290;
  private static final String PAYMENTS = "/payments";

  /** Long enough that a delayed message is still queued when the server stops. */
  private static final Duration DELIVERY_DELAY = Duration.ofMinutes(2);

  private final TestBed bed;
  private final UpgradeStubs stubs;
  private final KeyedProvider provider;
  private final JsonObjectBuilder recordedValues = Json.createObjectBuilder();
  private final JsonArrayBuilder replays = Json.createArrayBuilder();
  private final Map<String, String> orderIdsByName = new LinkedHashMap<>();
  private final List<String> pathsToRecord = new ArrayList<>();
  private AppServer server;
  private String shopApiKey;

  ReleasedDataWriter(TestBed bed) {
    this.bed = bed;
    this.stubs = new UpgradeStubs(bed);
    this.provider = stubs.provider();
  }

  private static Path archive() {
    return Path.of(System.getProperty("release.war", TestArchive.product().toString()));
  }

  @Test
  void onDerby() {
    write(ReleasedData.onDerby(RELEASE), "writer-derby");
  }

  @Test
  void onPostgres() {
    write(ReleasedData.onPostgres(RELEASE, bed.postgres().create("writer")), "writer-postgres");
  }

  private void write(ReleasedData data, String name) {
    Map<String, String> requiredSettings = new TreeMap<>(Schema39Writer.SETTINGS);
    requiredSettings.putAll(Schema55Writer.SETTINGS);
    requiredSettings.putAll(Schema71Writer.SETTINGS);
    JsonObject settings = Json.createObjectBuilder(requiredSettings).build();
    recordedValues.add(ReleasedData.SETTINGS_FIELD, settings);
    ServerSetup setup =
        ReleasedData.withSettings(settings, stubs.addTo(data.serverSetup(name, archive())))
            .with("justonce.idempotency.lease", "PT3S");
    server = bed.start(Schema71Writer.onTheDayBefore(setup));
    EventSubscription.openEmbedded(setup.brokerUrl(), ReleasedDataContract.SUBSCRIBER);
    useAllChannels();
    Schema30Writer schema30 =
        new Schema30Writer(server, shopApiKey, this::postAndRecord, recordedValues, pathsToRecord);
    schema30.write();
    Schema71Writer.writeTheDayBefore(server, recordedValues);
    interruptPaymentRequest();
    String expireSql = "UPDATE customer_order SET expires_at = created_at WHERE id = ?";
    data.database().withDataSource(rows -> new JdbcRows(rows).run(expireSql, orderId("expired")));
    data.database().withDataSource(rows -> Schema39Writer.addAccountant(new JdbcRows(rows)));
    data.database().withDataSource(rows -> Schema55Writer.prepare(new JdbcRows(rows)));
    data.database().withDataSource(rows -> Schema71Writer.addFinanceKeys(new JdbcRows(rows)));
    data.database().withDataSource(rows -> Schema84Writer.addTreasurer(new JdbcRows(rows)));
    StripeServer stripe = bed.keep(new StripeServer());

    // Artemis rejects messages with this property, so new events stay in the outbox
    server =
        bed.start(
            stripe
                .applyTo(setup, "PT2M")
                .named(name + "-2")
                .with("justonce.outbox.duplicate-id-property", "JMS_ACTIVEMQ_RESERVED"));
    OrdersClient namedOrders = new OrdersClient(server);
    Schema55Writer schema55 =
        new Schema55Writer(namedOrders, this::postAndRecord, recordedValues, pathsToRecord);
    schema55.confirmRecovery();
    await("the expiry")
        .until(() -> new Api(server, shopApiKey).statusOf(orderId("expired")).equals("EXPIRED"));
    provider.resumeResponding();
    new Schema39Writer(server, shopApiKey, this::postAndRecord, recordedValues, pathsToRecord)
        .write();
    Schema55HoldsWriter holdsWriter =
        new Schema55HoldsWriter(schema55, namedOrders, stubs.cardProvider(), recordedValues);
    holdsWriter.write();
    holdsWriter.writeStripeHold(stripe.ledger);
    schema55.write();
    BooksClient books = new BooksClient(namedOrders);
    Schema71Writer schema71 = new Schema71Writer(schema55, books, recordedValues, pathsToRecord);
    schema71.write();
    new Schema84Writer(schema55, books, recordedValues, pathsToRecord).write();
    schema55.recordExpectedState();
    holdsWriter.leaveOutcomesUnknown();
    leaveWorkPending();
    schema71.recordExpectedState();
    recordExpectedState();
    provider.stopResponding();
    schema30.leaveARefundUnanswered(new Api(server, shopApiKey), provider);
    schema71.leaveAnEntryUnposted();
    // An orderly stop can take so long that the posting job runs once more.
    server.kill();
    data.database()
        .withDataSource(rows -> Schema39Writer.assertSecretsAreEncrypted(new JdbcRows(rows)));
    data.database()
        .withDataSource(rows -> Schema55Writer.assertNewTablesHaveRows(new JdbcRows(rows)));
    data.database()
        .withDataSource(rows -> Schema71Writer.assertNewTablesHaveRows(new JdbcRows(rows)));
    data.database()
        .withDataSource(rows -> Schema84Writer.assertNewColumnsHaveValues(new JdbcRows(rows)));
    data.save(recordedValues.build());
  }

  private String orderId(String name) {
    return orderIdsByName.get(name);
  }

  private Api operator() {
    return new Api(server, Api.OPERATOR);
  }

  /** Sends a POST twice, records the replay, and returns the first response. */
  private Answer postAndRecord(String apiKey, String key, String path, String body) {
    RecordedRequest request = new RecordedRequest(apiKey, path, key, body);
    Answer first = request.send(server);
    Answer replay = request.send(server);
    if (!replay.isReplay()) {
      throw new IllegalStateException(key + ": " + replay.text());
    }
    replays.add(request.toJson().add("answer", RecordedRequest.replayedParts(replay)));
    return first;
  }

  private void placeOrder(String name) {
    Answer placed = postAndRecord(shopApiKey, "place-" + name, Api.ORDERS, Api.orderBody(SKU, 1));
    orderIdsByName.put(name, placed.orderId());
  }

  private String orderPath(String name, String suffix) {
    return Api.ORDERS + "/" + orderId(name) + suffix;
  }

  private Settlement settlement(String name, String reference) {
    return Settlement.of(orderId(name)).withReference(reference).withAmount(PRICE);
  }

  private void pay(String key, String orderName, String providerRef) {
    String body = settlement(orderName, providerRef).asRequest();
    postAndRecord(shopApiKey, key, orderPath(orderName, PAYMENTS), body);
  }

  private void useAllChannels() {
    createApiKeys();
    for (String name :
        List.of(
            "paid",
            "cancelled",
            "expired",
            "called-back",
            "told",
            "resolved",
            "opened",
            "asked",
            "waiting",
            "awaited")) {
      placeOrder(name);
    }
    postAndRecord(
        shopApiKey,
        "place-two-lines",
        Api.ORDERS,
        """
        {"currency":"EUR","lines":[{"sku":"%s","quantity":2},{"sku":"limited-edition","quantity":1}]}"""
            .formatted(SKU));
    sendRejectedRequests();
    pay("pay", "paid", "ref-1");
    pay("pay-again", "paid", "ref-1");
    pay("pay-twice", "paid", "ref-2");
    postAndRecord(shopApiKey, "cancel", orderPath("cancelled", "/cancellation"), "");
    postAndRecord(
        shopApiKey,
        "open",
        orderPath("opened", "/payment-requests"),
        Api.paymentRequestBody(PROVIDER));
    sendMessages();
    resolvePayments();
  }

  private void createApiKeys() {
    String path = Api.ADMIN + "/api-keys";
    String bodyTemplate =
        "{\"client\":\"%s\",\"tenant\":\"acme\",\"roles\":[\"orders\",\"payments\"],\"reason\":\"new\"}";
    JsonObject activeKey =
        postAndRecord(Api.OPERATOR, "shop", path, bodyTemplate.formatted("shop")).json();
    JsonObject revokedKey =
        postAndRecord(Api.OPERATOR, "left", path, bodyTemplate.formatted("left")).json();
    shopApiKey = activeKey.getString("key");
    recordedValues.add("revoked", revokedKey.getString("key"));
    operator()
        .call("DELETE", path + "/" + revokedKey.getString("id") + "?reason=left", null)
        .send();
    for (JsonObject each : List.of(activeKey, revokedKey)) {
      pathsToRecord.add(path + "/" + each.getString("id"));
      pathsToRecord.add(Api.ADMIN + "/audit?target=" + each.getString("id"));
    }
  }

  private void sendRejectedRequests() {
    postAndRecord(shopApiKey, "unknown-sku", Api.ORDERS, Api.orderBody("café-crème", 1));
    postAndRecord(shopApiKey, "too-many", Api.ORDERS, Api.orderBody("limited-edition", 11));
    postAndRecord(shopApiKey, "not-valid", Api.ORDERS, Api.orderBody(SKU, 0));
    postAndRecord(
        shopApiKey,
        "too-little",
        orderPath("waiting", PAYMENTS),
        settlement("waiting", "r").withAmount(1).asRequest());
    postAndRecord(Api.GLOBEX, "of-others", orderPath("paid", "/cancellation"), "");
  }

  private void sendMessages() {
    WebhookSender webhooks =
        new WebhookSender(new Api(server, null), Settlement.PROVIDER, ServerSetup.WEBHOOK_SECRET);
    String webhook = settlement("called-back", "ref-3").asCallback();
    webhooks.deliver("callback", webhook).send();
    String event = settlement("told", "ref-4").asEvent();
    String unmatchedEvent = settlement("told", "ref-5").withOrder("nobody-knows").asEvent();
    String invalidEvent = settlement("told", "ref-6").withAmount(-1).asEvent();
    try (PaymentQueue queue = PaymentQueue.at(server.setup().brokerUrl())) {
      queue.send("event", event);
      queue.send("dead", invalidEvent);
      queue.send("kept", unmatchedEvent);
      queue.send("kept-to-refund", unmatchedEvent.replace("ref-5", "ref-7"));
      queue.send("kept-to-apply", unmatchedEvent.replace("ref-5", "ref-8"));
    }
    recordedValues.add("callback", webhook).add("event", event);
    await("all messages are processed")
        .until(() -> items("/inbox-entries").size() == 5 && items("/dead-letters").size() == 1);
    postAndRecord(Api.OPERATOR, "redrive", Api.DEAD_LETTERS + "/redrive?limit=1", "");
    for (String id : List.of("callback", "event", "kept")) {
      pathsToRecord.add(Api.ADMIN + "/inbox-entries?messageId=" + id);
    }
    pathsToRecord.add(Api.ADMIN + "/message-failures?messageId=dead");
  }

  private List<JsonObject> items(String list) {
    return operator().get(Api.ADMIN + list).send().items();
  }

  private String paymentId(String reference) {
    return items(PAYMENTS).stream()
        .filter(payment -> payment.getString("providerRef").equals(reference))
        .findFirst()
        .orElseThrow()
        .getString("id");
  }

  private void resolvePayments() {
    String appliedPath = Api.ADMIN_PAYMENTS + "/" + paymentId("ref-8");
    String refundedPath = Api.ADMIN_PAYMENTS + "/" + paymentId("ref-7");
    postAndRecord(
        Api.OPERATOR, "apply", appliedPath + "/resolution", Api.applyTo(orderId("resolved")));
    postAndRecord(Api.OPERATOR, "refund", refundedPath + "/resolution", Api.refund());
    pathsToRecord.addAll(
        List.of(appliedPath, refundedPath, Api.ADMIN_PAYMENTS + "/" + paymentId("ref-1")));
    pathsToRecord.add(Api.ADMIN + "/audit?target=" + paymentId("ref-8"));
    recordedValues.add("unapplied", paymentId("ref-5"));
  }

  /** Kills the server during a provider call, which leaves the idempotency key claimed. */
  private void interruptPaymentRequest() {
    provider.stopResponding();
    RecordedRequest request =
        new RecordedRequest(
            shopApiKey,
            orderPath("asked", "/payment-requests"),
            "ask",
            Api.paymentRequestBody(PROVIDER));
    CompletableFuture<Answer> pendingResponse =
        new Api(server, shopApiKey)
            .post(request.path(), request.body())
            .key(request.key())
            .sendAsync();
    await("a provider call").until(() -> provider.lastUnansweredPaymentId().isPresent());
    server.kill();
    assertThat(pendingResponse).failsWithin(Duration.ofMinutes(1));
    recordedValues.add(
        "brokenOff",
        request.toJson().add("payment", provider.lastUnansweredPaymentId().orElseThrow()));
  }

  /** Leaves unsent events (orders "untold"), a held-back event and a queued payment message. */
  private void leaveWorkPending() {
    await("the redriven message fails again").until(() -> items("/dead-letters").size() == 1);
    for (String name : List.of("untold", "untold-end", "parked")) {
      placeOrder(name);
    }
    pay("pay-untold", "untold", "ref-9");
    postAndRecord(shopApiKey, "cancel-untold", orderPath("untold-end", "/cancellation"), "");
    String eventsPath = "/outbox-events?stream=" + orderId("parked");
    String parkPath =
        Api.ADMIN + "/outbox-events/" + items(eventsPath).get(0).getString("id") + "/park";
    await("the event is parked, so that it is not sent")
        .until(() -> operator().post(parkPath, "{\"reason\":\"not yet\"}").send().status() == 200);
    assertThat(items(eventsPath).get(0).getString("state")).isEqualTo("PARKED");
    pathsToRecord.add(Api.ADMIN + eventsPath);
    try (PaymentQueue queue = PaymentQueue.at(server.setup().brokerUrl())) {
      queue.send(
          jms -> jms.createTextMessage(settlement("awaited", "ref-10").asEvent()),
          producer ->
              producer
                  .setProperty("messageId", "awaited")
                  .setDeliveryDelay(DELIVERY_DELAY.toMillis()));
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Records the ids and GET responses that must be the same after an upgrade. */
  private void recordExpectedState() {
    JsonArrayBuilder recordedReads = Json.createArrayBuilder();
    for (String name :
        List.of(
            "paid",
            "cancelled",
            "expired",
            "called-back",
            "told",
            "resolved",
            "opened",
            "untold")) {
      pathsToRecord.add(Api.ADMIN_ORDERS + "/" + orderId(name));
      String history = Api.ADMIN_ORDERS + "/" + orderId(name) + "/history?limit=";
      int length = items(history.substring(Api.ADMIN.length()) + "200").size();
      pathsToRecord.add(history + length);
      recordedReads.add(recordResponse(RecordedRequest.get(shopApiKey, orderPath(name, ""))));
    }
    pathsToRecord.add(Api.ADMIN + "/idempotency-records?tenant=acme&key=pay");
    pathsToRecord.forEach(
        path -> recordedReads.add(recordResponse(RecordedRequest.get(Api.OPERATOR, path))));
    JsonObjectBuilder namedOrders = Json.createObjectBuilder();
    orderIdsByName.forEach(namedOrders::add);
    recordedValues
        .add("orders", namedOrders)
        .add("answers", replays)
        .add("seen", recordedReads)
        .add("deadLetter", items("/dead-letters").get(0))
        .add("events", expectedEvents());
  }

  private JsonObjectBuilder recordResponse(RecordedRequest request) {
    Answer response = request.send(server);
    if (response.status() != 200) {
      throw new IllegalStateException(request.path() + ": " + response.text());
    }
    return request.toJson().add("answer", response.json());
  }

  /** Returns the expected sequence of events for each order whose events are known in full. */
  private JsonObjectBuilder expectedEvents() {
    Map<String, JsonArrayBuilder> eventsByOrder = new LinkedHashMap<>();
    List<JsonObject> all =
        orderIdsByName.values().stream()
            .flatMap(order -> items("/outbox-events?order=OLDEST&stream=" + order).stream())
            .toList();
    for (JsonObject event : all) {
      eventsByOrder
          .computeIfAbsent(event.getString("stream"), orderId -> Json.createArrayBuilder())
          .add(event.getInt("sequence") + " " + event.getString("type"));
    }
    eventsByOrder.get(orderId("awaited")).add("2 order.paid");
    eventsByOrder.keySet().removeAll(List.of(orderId("waiting"), orderId("parked")));
    JsonObjectBuilder events = Json.createObjectBuilder();
    eventsByOrder.forEach(events::add);
    return events;
  }
}
