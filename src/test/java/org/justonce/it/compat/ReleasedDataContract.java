package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.EventSubscription;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.Rows;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.WebhookSender;

/**
 * A server of this build on what a release has stored, on any database: nothing is lost, changed or
 * done twice, and what waited goes on.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ReleasedDataContract {

  /** Subscribed to the events of orders before the first one. */
  static final String SUBSCRIBER = "since-the-release";

  final ReleasedPeers peers;
  final JsonObject memory;
  private final Duration age;
  final AppServer server;
  private final Api operator;

  /** Read before any test goes on working with the data. */
  private final Map<Question, JsonObject> atTheStart = new HashMap<>();

  ReleasedDataContract(TestBed bed, ReleasedData data, String name) {
    this(bed, data, name, rows -> {});
  }

  /**
   * With a change of the data.
   *
   * @param beforeStart points stored addresses to the peers of this run
   */
  ReleasedDataContract(TestBed bed, ReleasedData data, String name, Consumer<Rows> beforeStart) {
    this.memory = data.memory();
    this.age = data.layDown(beforeStart);
    this.peers = new ReleasedPeers(bed);
    ServerSetup setup = peers.knownTo(data.server(name, TestArchive.product()));
    this.server = bed.start(ReleasedData.with(memory.getJsonObject(ReleasedData.SETTINGS), setup));
    this.operator = new Api(server, Api.OPERATOR);
    remembered("seen").stream()
        .map(Question::read)
        .forEach(question -> atTheStart.put(question, question.ask(server).json()));
  }

  @AfterAll
  void end() {
    server.close();
  }

  private List<JsonObject> remembered(String what) {
    return memory.getJsonArray(what).getValuesAs(JsonObject.class);
  }

  private String order(String name) {
    return memory.getJsonObject("orders").getString(name);
  }

  private String statusOf(String order) {
    return operator.get(Api.ADMIN_ORDERS + "/" + order(order)).send().json().getString("status");
  }

  private List<JsonObject> items(String list) {
    Answer answer = operator.get(Api.ADMIN + list).send();
    assertThat(answer.status()).as(answer.text()).isEqualTo(200);
    return answer.json().getJsonArray("items").getValuesAs(JsonObject.class);
  }

  @Test
  void whatWasThereIsThereAsItWas() {
    for (JsonObject then : remembered("seen")) {
      Question question = Question.read(then);
      JsonValue expected = later(then.get("answer"));
      assertThat(known(atTheStart.get(question), expected)).as(question.path()).isEqualTo(expected);
    }
  }

  /** The value as it reads with all its times moved as those in the database. */
  private JsonValue later(JsonValue value) {
    if (value instanceof JsonObject object) {
      JsonObjectBuilder moved = Json.createObjectBuilder();
      object.forEach((name, member) -> moved.add(name, later(member)));
      return moved.build();
    }
    if (value instanceof JsonArray array) {
      JsonArrayBuilder moved = Json.createArrayBuilder();
      array.forEach(element -> moved.add(later(element)));
      return moved.build();
    }
    return value instanceof JsonString text
            && ReleasedData.INSTANT.matcher(text.getString()).matches()
        ? Json.createValue(ReleasedData.moved(text.getString(), age))
        : value;
  }

  /** Without the members that the release did not have. */
  private static JsonValue known(JsonValue now, JsonValue then) {
    if (now instanceof JsonObject object && then instanceof JsonObject past) {
      JsonObjectBuilder known = Json.createObjectBuilder();
      past.forEach(
          (name, member) -> {
            if (object.containsKey(name)) {
              known.add(name, known(object.get(name), member));
            }
          });
      return known.build();
    }
    if (now instanceof JsonArray array
        && then instanceof JsonArray past
        && array.size() == past.size()) {
      JsonArrayBuilder known = Json.createArrayBuilder();
      for (int i = 0; i < array.size(); i++) {
        known.add(known(array.get(i), past.get(i)));
      }
      return known.build();
    }
    return now;
  }

  @Test
  void answeredKeysAreReplayedToTheByte() {
    for (JsonObject then : remembered("answers")) {
      Question question = Question.read(then);
      assertThat(Question.lasting(question.ask(server)))
          .as(question.key())
          .isEqualTo(then.getJsonObject("answer"));
    }
  }

  @Test
  void answeredKeysAreRefusedToOtherRequests() {
    for (JsonObject then : remembered("answers")) {
      Question question = Question.read(then);
      assertThat(question.withBody(question.body() + " ").ask(server).summary())
          .as(question.key())
          .isEqualTo("409 idempotency-key-reused");
    }
  }

  @Test
  void aRequestThatWasBrokenOffRunsAgainAndTheProviderKnowsItsKey() {
    JsonObject brokenOff = memory.getJsonObject("brokenOff");
    Answer opened = Question.read(brokenOff).ask(server);
    assertThat(opened.status()).as(opened.text()).isEqualTo(202);
    assertThat(opened.isReplay()).isFalse();
    assertThat(opened.json().getString("providerPaymentId"))
        .isEqualTo(brokenOff.getString("payment"));
  }

  @Test
  void eventsArriveOnceAndInTheirOrderWhicheverBuildSendsThem() {
    await("the last payment").until(() -> statusOf("awaited").equals("PAID"));
    await("all events are sent")
        .until(
            () ->
                Stream.of("", "&order=OLDEST")
                    .flatMap(end -> items("/outbox-events?limit=200" + end).stream())
                    .map(event -> event.getString("state"))
                    .allMatch(List.of("SENT", "PARKED")::contains));
    Map<String, List<String>> told =
        EventSubscription.openEmbedded(server.setup().brokerUrl(), SUBSCRIBER).takeByOrder();
    assertThat(memory.getJsonObject("events"))
        .allSatisfy(
            (order, events) ->
                assertThat(told.get(order))
                    .isEqualTo(
                        events.asJsonArray().getValuesAs(JsonString.class).stream()
                            .map(JsonString::getString)
                            .toList()));
    memory
        .getOrDefault("firstEvents", JsonValue.EMPTY_JSON_OBJECT)
        .asJsonObject()
        .forEach(
            (order, events) ->
                assertThat(told.get(order))
                    .doesNotHaveDuplicates()
                    .startsWith(
                        events
                            .asJsonArray()
                            .getValuesAs(JsonString::getString)
                            .toArray(String[]::new)));
    assertThat(told).doesNotContainKey(order("parked"));
  }

  @Test
  void aMessageThatWaitedTakesEffect() {
    await("the payment").until(() -> statusOf("awaited").equals("PAID"));
  }

  @Test
  void whatWasDeliveredBeforeIsADuplicate() {
    WebhookSender webhooks =
        new WebhookSender(new Api(server, null), Settlement.PROVIDER, ServerSetup.WEBHOOK_SECRET);
    assertThat(webhooks.deliver("callback", memory.getString("callback")).send().text())
        .contains("\"DUPLICATE_DELIVERY\"");
    try (PaymentQueue queue = PaymentQueue.at(server.setup().brokerUrl())) {
      queue.send("event", memory.getString("event"));
    }
    await("the inbox knows it")
        .until(
            () ->
                items("/orders/" + order("told") + "/history").stream()
                    .anyMatch(entry -> entry.getString("stoppedBy", "").equals("message")));
  }

  @Test
  void aDeadLetterIsListedWithItsReason() {
    JsonObject then = memory.getJsonObject("deadLetter");
    assertThat(items("/dead-letters"))
        .singleElement()
        .satisfies(
            letter -> {
              assertThat(letter.get("id")).isEqualTo(then.get("id"));
              assertThat(letter.get("messageId")).isEqualTo(then.get("messageId"));
              assertThat(letter.get("text")).isEqualTo(then.get("text"));
              assertThat(letter.getJsonObject("failure").get("reason"))
                  .isEqualTo(then.getJsonObject("failure").get("reason"));
            });
  }

  @Test
  void moneyThatNoOrderCouldTakeSettlesOneThatWaits() {
    String payment = memory.getString("unapplied");
    assertThat(statusOf("waiting")).isEqualTo("INVENTORY_RESERVED");
    Answer resolved = operator.resolve(payment, Api.applyTo(order("waiting"))).send();
    assertThat(resolved.status()).as(resolved.text()).isEqualTo(200);
    assertThat(statusOf("waiting")).isEqualTo("PAID");
  }

  @Test
  void aKeyThatWasTakenAwayOpensNothing() {
    Api revoked = new Api(server, memory.getString("revoked"));
    assertThat(revoked.get(Api.ORDERS).send().summary()).isEqualTo("401 unauthenticated");
  }

  @Test
  void piecesThatWereSoldAreGone() {
    Api buyer = new Api(server, Api.GLOBEX);
    assertThat(buyer.order("limited-edition", 10).send().summary())
        .isEqualTo("409 insufficient-inventory");
    assertThat(buyer.order("limited-edition", 9).send().status()).isEqualTo(201);
  }
}
