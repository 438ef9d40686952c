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
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.EventSubscription;
import org.justonce.it.rig.OpenApiDocument;
import org.justonce.it.rig.OpenApiValidator;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.WebhookSender;

/**
 * Upgrade tests that start this build on the data of an earlier release. No data may be lost or
 * changed, no effect may be repeated, and pending work must continue.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ReleasedDataContract {

  /** The durable subscription to order events, which was created before the first order. */
  static final String SUBSCRIBER = "since-the-release";

  /** The fields that hold a day of the journal. */
  private static final Set<String> JOURNAL_DAY_FIELDS = Set.of("day", "journalFrom");

  /** This field is not compared: it is the day of a timestamp that may shift across midnight. */
  private static final String UNSTABLE_DAY_FIELD = "journalTo";

  final UpgradeStubs stubs;

  /** The ids, requests and responses that were recorded when the snapshot was written. */
  final JsonObject recordedValues;

  private final Duration snapshotAge;
  private final long snapshotAgeDays;
  final AppServer server;
  private final Api operator;

  /** The responses to the recorded GET requests, read before any test changes the data. */
  private final Map<RecordedRequest, JsonObject> initialResponses = new HashMap<>();

  ReleasedDataContract(TestBed bed, ReleasedData data, String name) {
    this(bed, data, name, rows -> {});
  }

  /**
   * Restores the release's data and starts the server.
   *
   * @param beforeStart updates stored URLs so that they point to the stubs of this test run
   */
  ReleasedDataContract(TestBed bed, ReleasedData data, String name, Consumer<Rows> beforeStart) {
    this.recordedValues = data.recordedValues();
    this.snapshotAge = data.restore(beforeStart);
    this.snapshotAgeDays = data.calendarDaysOf(snapshotAge);
    this.stubs = new UpgradeStubs(bed);
    ServerSetup setup = stubs.addTo(data.serverSetup(name, TestArchive.product()));
    this.server =
        bed.start(
            ReleasedData.withSettings(
                recordedValues.getJsonObject(ReleasedData.SETTINGS_FIELD), setup));
    this.operator = new Api(server, Api.OPERATOR);
    recorded("seen").stream()
        .map(RecordedRequest::fromJson)
        .forEach(request -> initialResponses.put(request, request.send(server).json()));
  }

  @AfterAll
  void stopServer() {
    server.close();
  }

  /** The section "seen" has GET responses, and "answers" has responses to idempotent POSTs. */
  private List<JsonObject> recorded(String section) {
    return recordedValues.getJsonArray(section).getValuesAs(JsonObject.class);
  }

  /** Order "told" was paid by JMS, "awaited" has a queued payment, "parked" a held-back event. */
  private String orderId(String name) {
    return recordedValues.getJsonObject("orders").getString(name);
  }

  private String statusOf(String order) {
    return operator.get(Api.ADMIN_ORDERS + "/" + orderId(order)).send().json().getString("status");
  }

  private List<JsonObject> items(String list) {
    return operator.get(Api.ADMIN + list).send().assertStatus(200).items();
  }

  @Test
  void storedDataReadsTheSameAfterTheUpgrade() {
    for (JsonObject recorded : recorded("seen")) {
      RecordedRequest request = RecordedRequest.fromJson(recorded);
      assertReadsAsRecorded(request.path(), initialResponses.get(request), recorded.get("answer"));
    }
  }

  /** Asserts that a value equals the release's, apart from new fields and the snapshot's age. */
  void assertReadsAsRecorded(String description, JsonValue current, JsonValue recorded) {
    JsonValue expected = withShiftedTimes(recorded);
    assertThat(withoutNewFields(current, expected)).as(description).isEqualTo(expected);
  }

  /** Returns the day to which the restore has moved a day of the release's journal. */
  String shiftedDay(String recordedDay) {
    return LocalDate.parse(recordedDay).plusDays(snapshotAgeDays).toString();
  }

  @Test
  void theJournalAddsUpToEachProvidersDailyTotals() {
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(
            () -> assertThat(journalBalances()).isNotEmpty().isEqualTo(reportBalances()));
  }

  private Map<String, Long> journalBalances() {
    Map<String, Long> balances = new HashMap<>();
    String query = "/journal?limit=200";
    JsonObject page = operator.get(Api.ADMIN + query).send().assertStatus(200).json();
    while (!page.getJsonArray("items").isEmpty()) {
      for (JsonObject entry : page.getJsonArray("items").getValuesAs(JsonObject.class)) {
        addToBalance(balances, entry, entry.getInt("amountMinor"));
      }
      page = operator.get(Api.ADMIN + query + "&after=" + page.getString("cursor")).send().json();
    }
    return balances;
  }

  private Map<String, Long> reportBalances() {
    Map<String, Long> balances = new HashMap<>();
    for (JsonObject day : items("/money")) {
      addToBalance(
          balances,
          day,
          day.getInt("arrivedMinor") - day.getInt("givenBackMinor") - day.getInt("disputedMinor"));
    }
    return balances;
  }

  private static void addToBalance(Map<String, Long> balances, JsonObject row, long amountMinor) {
    balances.merge(row.get("provider") + " " + row.get("currency"), amountMinor, Long::sum);
    balances.values().removeIf(balance -> balance == 0);
  }

  /** Shifts all timestamps in the value by the same amount as the timestamps in the database. */
  private JsonValue withShiftedTimes(JsonValue value) {
    if (value instanceof JsonObject object) {
      JsonObjectBuilder shifted = Json.createObjectBuilder();
      object.forEach(
          (name, field) -> {
            if (JOURNAL_DAY_FIELDS.contains(name)) {
              shifted.add(name, shiftedDay(object.getString(name)));
            } else if (!name.equals(UNSTABLE_DAY_FIELD)) {
              shifted.add(name, withShiftedTimes(field));
            }
          });
      return shifted.build();
    }
    if (value instanceof JsonArray array) {
      JsonArrayBuilder shifted = Json.createArrayBuilder();
      array.forEach(element -> shifted.add(withShiftedTimes(element)));
      return shifted.build();
    }
    return value instanceof JsonString text
            && ReleasedData.INSTANT.matcher(text.getString()).matches()
        ? Json.createValue(ReleasedData.shiftTimes(text.getString(), snapshotAge))
        : value;
  }

  /** Removes from the current value all fields that the release's value did not have. */
  private static JsonValue withoutNewFields(JsonValue current, JsonValue recorded) {
    if (current instanceof JsonObject object && recorded instanceof JsonObject original) {
      JsonObjectBuilder result = Json.createObjectBuilder();
      original.forEach(
          (name, field) -> {
            if (object.containsKey(name)) {
              result.add(name, withoutNewFields(object.get(name), field));
            }
          });
      return result.build();
    }
    if (current instanceof JsonArray array
        && recorded instanceof JsonArray original
        && array.size() == original.size()) {
      JsonArrayBuilder result = Json.createArrayBuilder();
      for (int i = 0; i < array.size(); i++) {
        result.add(withoutNewFields(array.get(i), original.get(i)));
      }
      return result.build();
    }
    return current;
  }

  @Test
  void completedKeysAreReplayedByteForByte() {
    for (JsonObject recorded : recorded("answers")) {
      RecordedRequest request = RecordedRequest.fromJson(recorded);
      assertThat(RecordedRequest.replayedParts(request.send(server)))
          .as(request.key())
          .isEqualTo(recorded.getJsonObject("answer"));
    }
  }

  /** A field that a replay lacks must not be required, or a generated client would reject it. */
  @Test
  void replaysAndStoredDataFitTheOpenApiDocument() {
    OpenApiValidator validator = new OpenApiValidator(OpenApiDocument.of(server));
    assertThat(Stream.of("answers", "seen").flatMap(section -> recorded(section).stream()))
        .map(RecordedRequest::fromJson)
        .filteredOn(request -> request.path().startsWith("/api/"))
        .isNotEmpty()
        .allSatisfy(request -> validator.assertValid(request.send(server)));
  }

  @Test
  void completedKeysRejectDifferentRequests() {
    for (JsonObject recorded : recorded("answers")) {
      RecordedRequest request = RecordedRequest.fromJson(recorded);
      assertThat(request.withBody(request.body() + " ").send(server).summary())
          .as(request.key())
          .isEqualTo("409 idempotency-key-reused");
    }
  }

  @Test
  void anInterruptedRequestRunsAgainWithTheSameProviderKey() {
    JsonObject interrupted = recordedValues.getJsonObject("brokenOff");
    Answer retry = RecordedRequest.fromJson(interrupted).send(server);
    assertThat(retry.status()).as(retry.text()).isEqualTo(202);
    assertThat(retry.isReplay()).isFalse();
    assertThat(retry.json().getString("providerPaymentId"))
        .isEqualTo(interrupted.getString("payment"));
  }

  @Test
  void eventsArriveOnceAndInTheirOrderWhicheverBuildSendsThem() {
    await("the queued payment is applied").until(() -> statusOf("awaited").equals("PAID"));
    await("all events are sent")
        .until(
            () ->
                Stream.of("", "&order=OLDEST", "&state=WAITING", "&state=BEING_SENT")
                    .flatMap(parameter -> items("/outbox-events?limit=200" + parameter).stream())
                    .map(event -> event.getString("state"))
                    .allMatch(List.of("SENT", "PARKED")::contains));
    Map<String, List<String>> eventsByOrder =
        EventSubscription.openEmbedded(server.setup().brokerUrl(), SUBSCRIBER).takeByOrder();
    assertThat(recordedValues.getJsonObject("events"))
        .allSatisfy(
            (order, events) ->
                assertThat(eventsByOrder.get(order))
                    .isEqualTo(events.asJsonArray().getValuesAs(JsonString::getString)));
    recordedValues
        .getOrDefault("firstEvents", JsonValue.EMPTY_JSON_OBJECT)
        .asJsonObject()
        .forEach(
            (order, events) ->
                assertThat(eventsByOrder.get(order))
                    .doesNotHaveDuplicates()
                    .startsWith(
                        events
                            .asJsonArray()
                            .getValuesAs(JsonString::getString)
                            .toArray(String[]::new)));
    assertThat(eventsByOrder).doesNotContainKey(orderId("parked"));
  }

  @Test
  void aQueuedMessageTakesEffect() {
    await("the queued payment is applied").until(() -> statusOf("awaited").equals("PAID"));
  }

  @Test
  void messagesProcessedBeforeTheUpgradeAreStillDeduplicated() {
    WebhookSender webhooks =
        new WebhookSender(new Api(server, null), Settlement.PROVIDER, ServerSetup.WEBHOOK_SECRET);
    assertThat(webhooks.deliver("callback", recordedValues.getString("callback")).send().text())
        .contains("\"DUPLICATE_DELIVERY\"");
    try (PaymentQueue queue = PaymentQueue.at(server.setup().brokerUrl())) {
      queue.send("event", recordedValues.getString("event"));
    }
    await("the message is recognized as a duplicate")
        .until(
            () ->
                items("/orders/" + orderId("told") + "/history").stream()
                    .anyMatch(entry -> entry.getString("stoppedBy", "").equals("message")));
  }

  @Test
  void aDeadLetterIsListedWithItsReason() {
    JsonObject recorded = recordedValues.getJsonObject("deadLetter");
    assertThat(items("/dead-letters"))
        .singleElement()
        .satisfies(
            letter -> {
              assertThat(letter.get("id")).isEqualTo(recorded.get("id"));
              assertThat(letter.get("messageId")).isEqualTo(recorded.get("messageId"));
              assertThat(letter.get("text")).isEqualTo(recorded.get("text"));
              assertThat(letter.getJsonObject("failure").get("reason"))
                  .isEqualTo(recorded.getJsonObject("failure").get("reason"));
            });
  }

  @Test
  void anUnappliedPaymentCanBeAppliedToAnUnpaidOrder() {
    String payment = recordedValues.getString("unapplied");
    assertThat(statusOf("waiting")).isEqualTo("INVENTORY_RESERVED");
    operator.resolve(payment, Api.applyTo(orderId("waiting"))).send().assertStatus(200);
    assertThat(statusOf("waiting")).isEqualTo("PAID");
  }

  @Test
  void aRevokedApiKeyStaysRevoked() {
    Api revokedClient = new Api(server, recordedValues.getString("revoked"));
    assertThat(revokedClient.get(Api.ORDERS).send().summary()).isEqualTo("401 unauthenticated");
  }

  @Test
  void orderedUnitsStayUnavailable() {
    Api buyer = new Api(server, Api.GLOBEX);
    assertThat(buyer.order("limited-edition", 10).send().summary())
        .isEqualTo("409 insufficient-inventory");
    assertThat(buyer.order("limited-edition", 9).send().status()).isEqualTo(201);
  }
}
