package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSException;
import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.EventSubscription;
import org.justonce.it.rig.JdbcRows;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.StripeServer;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;
import org.justonce.it.rig.WebhookSender;

/**
 * Makes the {@link ReleasedData} of a release: its server is used through all doors, killed in the
 * middle of a payment request, and stopped with messages and events that wait. Not part of any
 * build; to add a release, run in its checkout, or with {@code -Drelease.war=} its archive:
 *
 * <pre>
 * ./mvnw verify -Dit.test=ReleasedDataWriter -Drelease=schema-55
 * </pre>
 */
@ExtendWith(TestBedExtension.class)
class ReleasedDataWriter {

  private static final String RELEASE = System.getProperty("release");
  private static final String PROVIDER = "test-pay";
  private static final String SKU = "espresso-beans-1kg";
  private static final long PRICE = 1290;
  private static final String PAYMENTS = "/payments";

  /** Longer than the server still runs. */
  private static final Duration ON_ITS_WAY = Duration.ofMinutes(2);

  private final TestBed bed;
  private final ReleasedPeers peers;
  private final KeyedProvider provider;
  private final JsonObjectBuilder memory = Json.createObjectBuilder();
  private final JsonArrayBuilder answers = Json.createArrayBuilder();
  private final Map<String, String> orders = new LinkedHashMap<>();
  private final List<String> looks = new ArrayList<>();
  private AppServer server;
  private String shop;

  ReleasedDataWriter(TestBed bed) {
    this.bed = bed;
    this.peers = new ReleasedPeers(bed);
    this.provider = peers.provider();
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
    Map<String, String> needed = new TreeMap<>(Schema39Writer.SETTINGS);
    needed.putAll(Schema55Writer.SETTINGS);
    JsonObject settings = Json.createObjectBuilder(needed).build();
    memory.add(ReleasedData.SETTINGS, settings);
    ServerSetup usual =
        ReleasedData.with(settings, peers.knownTo(data.server(name, archive())))
            .with("justonce.idempotency.lease", "PT3S");
    server = bed.start(usual);
    EventSubscription.openEmbedded(usual.brokerUrl(), ReleasedDataContract.SUBSCRIBER);
    useAllDoors();
    Schema30Writer later = new Schema30Writer(server, shop, this::command, memory, looks);
    later.write();
    breakOffAPaymentRequest();
    data.database()
        .change(
            rows ->
                new JdbcRows(rows)
                    .run(
                        "UPDATE customer_order SET expires_at = created_at WHERE id = ?",
                        orders.get("expired")));
    data.database().change(rows -> Schema39Writer.addAccountant(new JdbcRows(rows)));
    data.database().change(rows -> Schema55Writer.prepare(new JdbcRows(rows)));
    StripeServer stripe = bed.keep(new StripeServer());

    // Artemis rejects a message with such a property, so events wait from now on
    server =
        bed.start(
            stripe
                .providerOf(usual, "PT2M")
                .named(name + "-2")
                .with("justonce.outbox.duplicate-id-property", "JMS_ACTIVEMQ_RESERVED"));
    NamedOrders named = new NamedOrders(server);
    Schema55Writer money = new Schema55Writer(named, this::command, memory, looks);
    money.checkTheRecovery();
    await("the expiry")
        .until(() -> new Api(server, shop).statusOf(order("expired")).equals("EXPIRED"));
    provider.speakAgain();
    new Schema39Writer(server, shop, this::command, memory, looks).write();
    Schema55Holds holds = new Schema55Holds(money, named, peers.cards(), memory);
    holds.write();
    holds.writeAt(stripe.ledger);
    money.write();
    money.remember();
    holds.leaveOutcomesUnknown();
    leaveThingsWaiting();
    remember();
    provider.fallSilent();
    later.leaveARefundUnanswered(new Api(server, shop), provider);
    server.stop();
    data.database().change(rows -> Schema39Writer.assertSecretsAreEncrypted(new JdbcRows(rows)));
    data.database().change(rows -> Schema55Writer.assertNewTablesHaveRows(new JdbcRows(rows)));
    data.save(memory.build());
  }

  private String order(String name) {
    return orders.get(name);
  }

  private Api operator() {
    return new Api(server, Api.OPERATOR);
  }

  /** Sends a command twice: the second answer is the one that all later ones are like. */
  private Answer command(String apiKey, String key, String path, String body) {
    Question question = new Question(apiKey, path, key, body);
    Answer first = question.ask(server);
    Answer replay = question.ask(server);
    if (!replay.isReplay()) {
      throw new IllegalStateException(key + ": " + replay.text());
    }
    answers.add(question.json().add("answer", Question.lasting(replay)));
    return first;
  }

  private void place(String name) {
    Answer placed = command(shop, "place-" + name, Api.ORDERS, Api.orderBody(SKU, 1));
    orders.put(name, placed.orderId());
  }

  private String ofOrder(String name, String what) {
    return Api.ORDERS + "/" + order(name) + what;
  }

  private Settlement money(String name, String reference) {
    return Settlement.of(order(name)).withReference(reference).withAmount(PRICE);
  }

  private void useAllDoors() {
    makeClients();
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
      place(name);
    }
    command(
        shop,
        "place-two-lines",
        Api.ORDERS,
        """
        {"currency":"EUR","lines":[{"sku":"%s","quantity":2},{"sku":"limited-edition","quantity":1}]}"""
            .formatted(SKU));
    refuse();
    command(shop, "pay", ofOrder("paid", PAYMENTS), money("paid", "ref-1").asRequest());
    command(shop, "pay-again", ofOrder("paid", PAYMENTS), money("paid", "ref-1").asRequest());
    command(shop, "pay-twice", ofOrder("paid", PAYMENTS), money("paid", "ref-2").asRequest());
    command(shop, "cancel", ofOrder("cancelled", "/cancellation"), "");
    command(shop, "open", ofOrder("opened", "/payment-requests"), Api.paymentRequestBody(PROVIDER));
    takeMessages();
    resolve();
  }

  private void makeClients() {
    String path = Api.ADMIN + "/api-keys";
    String client =
        "{\"client\":\"%s\",\"tenant\":\"acme\",\"roles\":[\"orders\",\"payments\"],\"reason\":\"new\"}";
    JsonObject made = command(Api.OPERATOR, "shop", path, client.formatted("shop")).json();
    JsonObject left = command(Api.OPERATOR, "left", path, client.formatted("left")).json();
    shop = made.getString("key");
    memory.add("revoked", left.getString("key"));
    operator().call("DELETE", path + "/" + left.getString("id") + "?reason=left", null).send();
    for (JsonObject each : List.of(made, left)) {
      looks.add(path + "/" + each.getString("id"));
      looks.add(Api.ADMIN + "/audit?target=" + each.getString("id"));
    }
  }

  private void refuse() {
    command(shop, "unknown-sku", Api.ORDERS, Api.orderBody("café-crème", 1));
    command(shop, "too-many", Api.ORDERS, Api.orderBody("limited-edition", 11));
    command(shop, "not-valid", Api.ORDERS, Api.orderBody(SKU, 0));
    command(
        shop,
        "too-little",
        ofOrder("waiting", PAYMENTS),
        money("waiting", "r").withAmount(1).asRequest());
    command(Api.GLOBEX, "of-others", ofOrder("paid", "/cancellation"), "");
  }

  private void takeMessages() {
    WebhookSender webhooks =
        new WebhookSender(new Api(server, null), Settlement.PROVIDER, ServerSetup.WEBHOOK_SECRET);
    String callback = money("called-back", "ref-3").asCallback();
    webhooks.deliver("callback", callback).send();
    String event = money("told", "ref-4").asEvent();
    String lost = money("told", "ref-5").withOrder("nobody-knows").asEvent();
    String dead = money("told", "ref-6").withAmount(-1).asEvent();
    try (PaymentQueue queue = PaymentQueue.at(server.setup().brokerUrl())) {
      queue.send("event", event);
      queue.send("dead", dead);
      queue.send("kept", lost);
      queue.send("kept-to-refund", lost.replace("ref-5", "ref-7"));
      queue.send("kept-to-apply", lost.replace("ref-5", "ref-8"));
    }
    memory.add("callback", callback).add("event", event);
    await("the messages")
        .until(() -> items("/inbox-entries").size() == 5 && items("/dead-letters").size() == 1);
    command(Api.OPERATOR, "redrive", Api.DEAD_LETTERS + "/redrive?limit=1", "");
    for (String id : List.of("callback", "event", "kept")) {
      looks.add(Api.ADMIN + "/inbox-entries?messageId=" + id);
    }
    looks.add(Api.ADMIN + "/message-failures?messageId=dead");
  }

  private List<JsonObject> items(String list) {
    return operator()
        .get(Api.ADMIN + list)
        .send()
        .json()
        .getJsonArray("items")
        .getValuesAs(JsonObject.class);
  }

  private String payment(String reference) {
    return items(PAYMENTS).stream()
        .filter(payment -> payment.getString("providerRef").equals(reference))
        .findFirst()
        .orElseThrow()
        .getString("id");
  }

  private void resolve() {
    String applied = Api.ADMIN_PAYMENTS + "/" + payment("ref-8");
    String refunded = Api.ADMIN_PAYMENTS + "/" + payment("ref-7");
    command(Api.OPERATOR, "apply", applied + "/resolution", Api.applyTo(order("resolved")));
    command(Api.OPERATOR, "refund", refunded + "/resolution", Api.refund());
    looks.addAll(List.of(applied, refunded, Api.ADMIN_PAYMENTS + "/" + payment("ref-1")));
    looks.add(Api.ADMIN + "/audit?target=" + payment("ref-8"));
    memory.add("unapplied", payment("ref-5"));
  }

  /** The key stays held, as by a node that is gone. */
  private void breakOffAPaymentRequest() {
    provider.fallSilent();
    Question question =
        new Question(
            shop, ofOrder("asked", "/payment-requests"), "ask", Api.paymentRequestBody(PROVIDER));
    CompletableFuture<Answer> cutOff =
        new Api(server, shop)
            .post(question.path(), question.body())
            .key(question.key())
            .sendAsync();
    await("the provider is asked").until(() -> provider.unanswered().isPresent());
    server.kill();
    assertThat(cutOff).failsWithin(Duration.ofMinutes(1));
    memory.add("brokenOff", question.json().add("payment", provider.unanswered().orElseThrow()));
  }

  private void leaveThingsWaiting() {
    await("it is dead again").until(() -> items("/dead-letters").size() == 1);
    for (String name : List.of("untold", "untold-end", "parked")) {
      place(name);
    }
    command(shop, "pay-untold", ofOrder("untold", PAYMENTS), money("untold", "ref-9").asRequest());
    command(shop, "cancel-untold", ofOrder("untold-end", "/cancellation"), "");
    String stream = "/outbox-events?stream=" + order("parked");
    String parked = Api.ADMIN + "/outbox-events/" + items(stream).get(0).getString("id") + "/park";
    await("it rests")
        .until(() -> operator().post(parked, "{\"reason\":\"not yet\"}").send().status() == 200);
    assertThat(items(stream).get(0).getString("state")).isEqualTo("PARKED");
    looks.add(Api.ADMIN + stream);
    try (PaymentQueue queue = PaymentQueue.at(server.setup().brokerUrl())) {
      queue.send(
          jms -> jms.createTextMessage(money("awaited", "ref-10").asEvent()),
          producer ->
              producer.setProperty("messageId", "awaited").setDeliveryDelay(ON_ITS_WAY.toMillis()));
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  /** What is there, and does not change any more. */
  private void remember() {
    JsonArrayBuilder seen = Json.createArrayBuilder();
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
      looks.add(Api.ADMIN_ORDERS + "/" + order(name));
      String history = Api.ADMIN_ORDERS + "/" + order(name) + "/history?limit=";
      int length = items(history.substring(Api.ADMIN.length()) + "200").size();
      looks.add(history + length);
      seen.add(see(Question.look(shop, ofOrder(name, ""))));
    }
    looks.add(Api.ADMIN + "/idempotency-records?tenant=acme&key=pay");
    looks.forEach(path -> seen.add(see(Question.look(Api.OPERATOR, path))));
    JsonObjectBuilder named = Json.createObjectBuilder();
    orders.forEach(named::add);
    memory
        .add("orders", named)
        .add("answers", answers)
        .add("seen", seen)
        .add("deadLetter", items("/dead-letters").get(0))
        .add("events", events());
  }

  private JsonObjectBuilder see(Question question) {
    Answer answer = question.ask(server);
    if (answer.status() != 200) {
      throw new IllegalStateException(question.path() + ": " + answer.text());
    }
    JsonValue body = answer.json();
    return question.json().add("answer", body);
  }

  /** Of each order whose story is over, in the order in which they happened. */
  private JsonObjectBuilder events() {
    Map<String, JsonArrayBuilder> told = new LinkedHashMap<>();
    List<JsonObject> all =
        orders.values().stream()
            .flatMap(order -> items("/outbox-events?order=OLDEST&stream=" + order).stream())
            .toList();
    for (JsonObject event : all) {
      told.computeIfAbsent(event.getString("stream"), stream -> Json.createArrayBuilder())
          .add(event.getInt("sequence") + " " + event.getString("type"));
    }
    told.get(order("awaited")).add("2 order.paid");
    told.keySet().removeAll(List.of(order("waiting"), order("parked")));
    JsonObjectBuilder events = Json.createObjectBuilder();
    told.forEach(events::add);
    return events;
  }
}
