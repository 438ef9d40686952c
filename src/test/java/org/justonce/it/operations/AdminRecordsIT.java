package org.justonce.it.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.KeptPayments;
import org.justonce.it.rig.Pages;
import org.justonce.it.rig.ProviderServer;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.text.Sha256;

/**
 * An operator finds out why a retry is refused, and frees its key. The leased calls are real ones,
 * which wait for a payment provider.
 */
class AdminRecordsIT {

  private static final String RECORDS = Api.ADMIN + "/idempotency-records";
  private static final String RUNNING_KEYS = Api.ADMIN + "/running-keys";
  private static final String PROVIDER = "test-pay";
  private static final String IN_PROGRESS = "409 idempotency-request-in-progress";

  private final String key = "k/" + UUID.randomUUID();
  private final ProviderServer provider;
  private final Site site;
  private final Api operator;
  private String order;

  AdminRecordsIT(TestBed bed) {
    this.provider = bed.provider();
    this.site = bed.onPostgres();
    this.operator = site.as(Api.OPERATOR);
  }

  @AfterEach
  void letTheProviderAnswer() {
    if (order != null) {
      provider.release(order);
    }
  }

  private Call request() {
    return site.acme().requestPayment(order, PROVIDER).key(key);
  }

  /** A leased call that waits for the provider. */
  private CompletableFuture<Answer> stuck() {
    order = site.acme().newOrder();
    provider.hold(order);
    CompletableFuture<Answer> stuck = request().sendAsync();
    await("the provider is asked").until(() -> provider.heldRequestCount(order) == 1);
    return stuck;
  }

  private List<JsonObject> search(String query) {
    return operator.get(RECORDS + "?" + query).send().assertStatus(200).items();
  }

  private JsonObject record() {
    List<JsonObject> found = search("key=" + key);
    assertThat(found).hasSize(1);
    return found.get(0);
  }

  private static String path(JsonObject record) {
    return RECORDS + "/" + record.getString("id");
  }

  private Call release(JsonObject record) {
    return operator.post(
        path(record) + "/release",
        Json.createObjectBuilder()
            .add("owner", record.getString("owner"))
            .add("reason", "the customer waits")
            .build()
            .toString());
  }

  private Call expire(JsonObject record) {
    return operator.post(path(record) + "/expiry", "{\"reason\":\"asked for by the customer\"}");
  }

  private List<JsonObject> audit() {
    return operator.get(Api.ADMIN + "/audit?target=acme%20" + key).send().items();
  }

  @Test
  void theKeyOfAStuckCallIsFoundAndReleasedAndTheRetryRuns() {
    CompletableFuture<Answer> stuck = stuck();
    assertThat(request().send().summary()).isEqualTo(IN_PROGRESS);
    JsonObject record = record();
    assertThat(record.getString("state")).isEqualTo("RUNNING");
    assertThat(record.getString("tenant")).isEqualTo("acme");
    assertThat(record.getString("leaseUntil")).isGreaterThan(record.getString("createdAt"));
    assertThat(record.get("status")).isEqualTo(JsonValue.NULL);
    assertThat(runningHere()).contains("acme " + key + " LEASED");

    Answer released = release(record).key("ops-" + key).send();
    assertThat(released.json().getString("outcome")).isEqualTo("RELEASED");
    Answer retry =
        await("the node hears of it")
            .until(() -> request().send(), answer -> !answer.summary().equals(IN_PROGRESS));
    assertThat(retry.status()).isEqualTo(202);
    assertThat(retry.isReplay()).isFalse();
    provider.release(order);
    assertThat(stuck.join().summary()).isEqualTo(IN_PROGRESS);
    assertThat(site.rows().count("SELECT COUNT(*) FROM payment_request WHERE order_id = ?", order))
        .isEqualTo(1);
    assertThat(request().send().isReplay()).isTrue();

    assertThat(release(record).key("ops-" + key).send().isReplay()).isTrue();
    assertThat(release(record).send().json().getString("outcome")).isEqualTo("NOT_HELD");
    assertThat(audit())
        .singleElement()
        .satisfies(
            entry -> {
              assertThat(entry.getString("action")).isEqualTo("KEY_RELEASED");
              assertThat(entry.getString("actor")).isEqualTo("demo-ops");
              assertThat(entry.getString("reason")).isEqualTo("the customer waits");
            });
  }

  private List<String> runningHere() {
    JsonObject answer = operator.get(RUNNING_KEYS).send().json();
    assertThat(answer.getString("node")).isNotBlank();
    return answer.getJsonArray("items").getValuesAs(JsonObject.class).stream()
        .peek(item -> assertThat(item.getJsonNumber("elapsedMs").longValue()).isNotNegative())
        .map(
            item ->
                "%s %s %s"
                    .formatted(
                        item.getString("tenant"), item.getString("key"), item.getString("hold")))
        .toList();
  }

  @Test
  void aReleaseThatNamesAnotherRunChangesNothing() {
    CompletableFuture<Answer> stuck = stuck();
    JsonObject seen = Json.createObjectBuilder(record()).add("owner", "another").build();
    assertThat(release(seen).send().summary()).isEqualTo("409 record-held");
    assertThat(expire(seen).send().summary()).isEqualTo("409 record-held");
    provider.release(order);
    assertThat(stuck.join().status()).isEqualTo(202);
    assertThat(audit()).isEmpty();
  }

  @Test
  void anAnswerIsShownByStatusSizeAndHashAndNeverItself() {
    order = site.acme().newOrder();
    Answer first = request().send();
    JsonObject record = operator.get(path(record())).send().json();
    assertThat(record.getString("state")).isEqualTo("COMPLETED");
    assertThat(record.getInt("status")).isEqualTo(202);
    assertThat(record.getInt("bodyBytes")).isEqualTo(first.body().length);
    assertThat(record.getString("bodySha256")).isEqualTo(Sha256.hex(first.text()));
    assertThat(record.toString()).doesNotContain(first.json().getString("paymentUrl"));
    assertThat(search("key=" + key + "&tenant=acme&state=COMPLETED")).hasSize(1);
    assertThat(search("key=" + key + "&tenant=globex")).isEmpty();
    assertThat(search("key=" + key + "&state=RUNNING")).isEmpty();
    assertThat(search("key=" + key + "&createdBefore=2020-01-01T00:00:00Z")).isEmpty();
    assertThat(search("key=" + key + "&createdAfter=2020-01-01T00:00:00Z")).hasSize(1);
  }

  @Test
  void anExpiredKeyIsNewForAnyRequest() {
    Call placed = site.acme().order(TestArchive.sku(0), 1).key(key);
    Call other = site.acme().order(TestArchive.sku(0), 2).key(key);
    String firstOrder = placed.send().json().getString("id");
    assertThat(other.send().summary()).isEqualTo("409 idempotency-key-reused");
    JsonObject record = record();
    assertThat(expire(record).send().json().getString("outcome")).isEqualTo("EXPIRED");
    assertThat(expire(record).send().json().getString("outcome")).isEqualTo("ALREADY_EXPIRED");
    Answer anew =
        await("no node remembers the answer").until(other::send, answer -> answer.status() == 201);
    assertThat(anew.isReplay()).isFalse();
    assertThat(anew.json().getString("id")).isNotEqualTo(firstOrder);
    assertThat(audit())
        .singleElement()
        .satisfies(entry -> assertThat(entry.getString("action")).isEqualTo("RECORD_EXPIRED"));
  }

  @Test
  void theKeysOfAnOperatorAreFoundToo() {
    String payment = new KeptPayments(site).lost();
    operator.resolve(payment, Api.refund()).key(key).send();
    assertThat(record().getString("tenant")).isEqualTo("user:demo-ops");
  }

  @Test
  void pagesLeadThroughAllRecordsOfASearchOnce() {
    List<String> keys = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      keys.add(0, key + i);
      site.acme().order(TestArchive.sku(0), 1).key(key + i).send();
    }
    List<String> seen = new ArrayList<>();
    String next = RECORDS + "?tenant=acme&state=COMPLETED&limit=2";
    while (next != null && !seen.contains(key + "0")) {
      Answer page = operator.get(next).send();
      assertThat(page.status()).as(next + " " + page.text()).isEqualTo(200);
      page.items().stream().map(record -> record.getString("key")).forEach(seen::add);
      next = page.header("Link").map(Pages::next).orElse(null);
    }
    assertThat(seen).doesNotHaveDuplicates().containsSubsequence(keys);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "state=COMPLETE",
        "state=completed",
        "createdBefore=yesterday",
        "createdAfter=2020-01-01",
        "createdAfter=-0001-01-01T00:00:00Z",
        "createdAfter=+20000-01-01T00:00:00Z",
        "key=%00",
        "tenant=%00",
        "after=x",
        "limit=0"
      })
  void aWrongParameterIsInvalid(String query) {
    Answer answer = operator.get(RECORDS + "?" + query).send();
    assertThat(answer.summary()).isEqualTo("400 invalid-parameter");
    assertThat(answer.json().getString("detail")).contains(query.substring(0, query.indexOf('=')));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "release | {'reason':'r'}                   | owner",
        "release | {'owner':'o'}                    | reason",
        "release | {'owner':'','reason':''}         | owner",
        "release | {'owner':1,'reason':'r'}         | owner",
        "release | {'owner':'o','reason':'r','x':1} | x",
        "expiry  | {}                               | reason",
        "expiry  | {'reason':null}                  | reason",
        "expiry  | {'reason':'r','owner':'o'}       | owner"
      })
  void aWrongCommandTellsWhatIsWrong(String change, String body, String field) {
    Answer answer = operator.post(RECORDS + "/x/" + change, body.replace('\'', '"')).send();
    assertThat(answer.summary()).isEqualTo("422 validation-failed");
    assertThat(answer.json().getJsonArray("errors").toString())
        .contains("\"field\":\"" + field + "\"");
  }

  @Test
  void whatIsNoRecordIsNotFound() {
    String none = "WyJhY21lIiwibm8tc3VjaC1rZXkiXQ";
    for (String id : List.of(none, "x", "%20", none + "%3D")) {
      String path = RECORDS + "/" + id;
      assertThat(
              List.of(
                  operator.get(path).send().summary(),
                  operator
                      .post(path + "/release", "{\"owner\":\"o\",\"reason\":\"r\"}")
                      .send()
                      .summary(),
                  operator.post(path + "/expiry", "{\"reason\":\"r\"}").send().summary()))
          .containsOnly("404 record-not-found");
    }
  }

  @Test
  void onlyOperatorsMaySeeAndChangeRecords() {
    order = site.acme().newOrder();
    request().send();
    JsonObject record = Json.createObjectBuilder(record()).add("owner", "o").build();
    for (String caller : new String[] {Api.ACME, Api.GLOBEX, null}) {
      Api other = site.as(caller);
      assertThat(
              List.of(
                  other.get(RECORDS).send().status(),
                  other.get(path(record)).send().status(),
                  other.get(RUNNING_KEYS).send().status(),
                  other.post(path(record) + "/release", "{}").send().status(),
                  other.post(path(record) + "/expiry", "{\"reason\":\"r\"}").send().status()))
          .containsOnly(caller == null ? 401 : 403);
    }
    assertThat(request().send().isReplay()).isTrue();
  }
}
