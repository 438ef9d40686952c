package org.justonce.it.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Pages;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.Traces;

/** How operators make, find, replace and revoke the keys of clients. */
@Tag("landing")
class ApiKeysAdminIT {

  private static final String KEYS = Api.ADMIN + "/api-keys";
  private static final int ROUNDS = 5;

  private final String id = UUID.randomUUID().toString();
  private final String client = "client-" + id;
  private final Site site;
  private final Site second;
  private final Api operator;

  ApiKeysAdminIT(TestBed bed) {
    this.site = bed.onPostgres();
    this.second = bed.secondNode();
    this.operator = site.as(Api.OPERATOR);
  }

  private static String body(String client, String tenant, String... roles) {
    var json = Json.createObjectBuilder().add("client", client);
    if (tenant != null) {
      json.add("tenant", tenant);
    }
    return json.add("roles", Json.createArrayBuilder(Arrays.asList(roles)))
        .add("reason", "a new shop")
        .build()
        .toString();
  }

  private String shop() {
    return body(client, "acme", "orders", "payments");
  }

  private JsonObject create(String body) {
    return operator.post(KEYS, body).send().assertStatus(201).json();
  }

  private static Call rotate(Api api, String keyId, String members) {
    return api.post(KEYS + "/" + keyId + "/rotation", "{\"reason\":\"it is old\"" + members + "}");
  }

  private static Call revoke(Api api, String keyId) {
    return api.call("DELETE", KEYS + "/" + keyId, null);
  }

  private JsonObject read(String keyId) {
    return operator.get(KEYS + "/" + keyId).send().json();
  }

  private static int statusWith(Site node, String key) {
    return node.as(key).get(Api.ORDERS + "?limit=1").send().status();
  }

  private static void awaitStopped(Site node, String key) {
    await().until(() -> statusWith(node, key) == 401);
  }

  private List<String> audited(String target) {
    return operator.get(Api.ADMIN + "/audit?target=" + target).send().items().stream()
        .map(
            deed ->
                String.join(
                    " ",
                    deed.getString("actor"),
                    deed.getString("action"),
                    deed.getString("reason", "-")))
        .toList();
  }

  @Test
  void aNewKeyOpensWhatItsRolesSayAndIsShownOnce() {
    Answer first = operator.post(KEYS, shop()).key(id).send();
    assertThat(first.status()).isEqualTo(201);
    JsonObject made = first.json();
    String key = made.getString("key");
    assertThat(key).matches("jo_[A-Za-z0-9_-]{43}");
    assertThat(made.getBoolean("shown")).isFalse();
    assertThat(first.headers("Location")).containsExactly(KEYS + "/" + made.getString("id"));
    assertThat(made.getString("client")).isEqualTo(client);
    assertThat(made.getString("tenant")).isEqualTo("acme");
    assertThat(made.getJsonArray("roles").getValuesAs(JsonString::getString))
        .containsExactly("orders", "payments");
    assertThat(made.isNull("disabledAt")).isTrue();
    assertThat(made.isNull("expiresAt")).isTrue();

    String order = site.as(key).newOrder();
    assertThat(site.acme().statusOf(order)).isEqualTo("INVENTORY_RESERVED");
    assertThat(second.as(key).pay(Settlement.of(order)).send().status()).isEqualTo(201);
    assertThat(site.as(key).get(KEYS).send().summary()).isEqualTo("403 forbidden");

    for (Site node : List.of(site, second)) {
      Answer replay = node.as(Api.OPERATOR).post(KEYS, shop()).key(id).send();
      assertThat(replay.isReplay()).isTrue();
      assertThat(replay.status()).isEqualTo(201);
      assertThat(replay.headers("Location")).isEqualTo(first.headers("Location"));
      assertThat(replay.text())
          .isEqualTo(
              first
                  .text()
                  .replace("\"" + key + "\"", "null")
                  .replace("\"shown\":false", "\"shown\":true"));
    }
    assertThat(audited(made.getString("id")))
        .containsExactly("demo-ops API_KEY_CREATED a new shop");
    assertThat(keysOf(client)).hasSize(1);
  }

  private List<JsonObject> keysOf(String name) {
    return operator
        .get(KEYS + "?client=" + URLEncoder.encode(name, StandardCharsets.UTF_8))
        .send()
        .items();
  }

  @Test
  void noKeyIsAnywhereButInItsFirstAnswerAndItsHashIsInNone() {
    JsonObject unkeyed = create(shop());
    String made = operator.post(KEYS, shop()).key(id).send().json().getString("key");
    String rotated =
        rotate(operator, unkeyed.getString("id"), "").key("r-" + id).send().json().getString("key");
    String answers =
        operator.get(KEYS + "?client=" + client).send().text()
            + read(unkeyed.getString("id"))
            + operator.post(KEYS, shop()).key(id).send().text()
            + rotate(operator, unkeyed.getString("id"), "").key("r-" + id).send().text();
    Traces traces = new Traces(site.rows());
    assertThat(traces.columnsWith(client)).contains("api_key.client", "idempotency_record.body");
    for (String key : List.of(unkeyed.getString("key"), made, rotated)) {
      assertThat(site.as(key).get(KEYS).send().status()).isIn(401, 403);
      String hash = ApiKeys.sha256(key);
      assertThat(traces.columnsWith(key)).isEmpty();
      assertThat(traces.columnsWith(hash)).containsExactly("api_key.key_hash");
      assertThat(answers).doesNotContain(key, hash);
      for (Site node : List.of(site, second)) {
        assertThat(node.server().log()).doesNotContain(key, hash);
      }
    }
  }

  @Test
  void pagesLeadThroughTheKeysOfAClientOnceNewestFirst() {
    List<String> made = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      made.add(create(shop()).getString("id"));
    }
    String elsewhere = create(body(client, "globex", "orders")).getString("id");
    Collections.reverse(made);
    assertThat(walk(KEYS + "?limit=2&tenant=acme&client=" + client)).isEqualTo(made);
    assertThat(walk(KEYS + "?limit=1&tenant=globex&client=" + client)).containsExactly(elsewhere);
    assertThat(walk(KEYS + "?client=" + client)).hasSize(6).startsWith(elsewhere);
    assertThat(walk(KEYS + "?client=nobody-" + id)).isEmpty();
    assertThat(walk(KEYS + "?limit=1").get(0)).isEqualTo(elsewhere);
  }

  /** Through the pages of one client, or the first page of all. */
  private List<String> walk(String start) {
    List<String> seen = new ArrayList<>();
    String path = start;
    while (path != null) {
      Answer page = operator.get(path).send();
      assertThat(page.status()).as(page.text()).isEqualTo(200);
      page.items().stream().map(key -> key.getString("id")).forEach(seen::add);
      path = start.contains("client=") ? page.header("Link").map(Pages::next).orElse(null) : null;
    }
    return seen;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "limit=0",
        "limit=201",
        "after=x",
        "after=018f0000-0000-7000-8000-00000000000a",
        "client=%00",
        "client=a%00b",
        "tenant=a%0Ab"
      })
  void aWrongParameterOfTheListIsInvalid(String query) {
    Answer answer = operator.get(KEYS + "?" + query).send();
    assertThat(answer.summary()).isEqualTo("400 invalid-parameter");
    assertThat(answer.json().getString("detail")).contains(query.substring(0, query.indexOf('=')));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'roles':['ops'],'reason':'r'}                                | client required",
        "{'client':7,'roles':['ops'],'reason':'r'}                     | client wrong-type",
        "{'client':'','roles':['ops'],'reason':'r'}                    | client length",
        "{'client':' c','roles':['ops'],'reason':'r'}                  | client form",
        "{'client':'\u2003','roles':['ops'],'reason':'r'}              | client form",
        "{'client':'a\\nb','roles':['ops'],'reason':'r'}               | client form",
        "{'client':'c','reason':'r'}                                   | roles required",
        "{'client':'c','roles':'ops','reason':'r'}                     | roles wrong-type",
        "{'client':'c','roles':[],'reason':'r'}                        | roles size",
        "{'client':'c','roles':['ops','ops','ops','ops','ops','ops','ops','ops','ops','ops'],'reason':'r'} | roles size",
        "{'client':'c','roles':['ops','ops'],'reason':'r'}             | roles[1] duplicate",
        "{'client':'c','roles':['ops','OPS'],'reason':'r'}             | roles[1] form",
        "{'client':'c','roles':['ops,orders'],'reason':'r'}            | roles[0] form",
        "{'client':'c','roles':[7,'ops'],'reason':'r'}                 | roles[0] wrong-type",
        "{'client':'c','roles':['orders'],'reason':'r'}                | tenant required",
        "{'client':'c','tenant':null,'roles':['payments','ops'],'reason':'r'} | tenant required",
        "{'client':'c','tenant':'','roles':['orders'],'reason':'r'}    | tenant length",
        "{'client':'c','tenant':7,'roles':['orders'],'reason':'r'}     | tenant wrong-type",
        "{'client':'c','tenant':'a ','roles':['orders'],'reason':'r'}  | tenant form",
        "{'client':'c','tenant':'user:demo-ops','roles':['orders'],'reason':'r'} | tenant form",
        "{'client':'c','tenant':'acme','roles':['ops'],'reason':'r'}   | tenant form",
        "{'client':'c','roles':['ops']}                                | reason required",
        "{'client':'c','roles':['ops'],'reason':''}                    | reason length",
        "{'client':'c','roles':['ops'],'reason':'r','key':'jo_x'}      | key unknown-member"
      })
  void aWrongMemberIsToldByItsNameAndNoKeyIsMade(String command, String error) {
    long before = site.rows().count("SELECT COUNT(*) FROM api_key");
    Answer answer = operator.post(KEYS, command.replace('\'', '"')).send();
    assertThat(answer.summary()).isEqualTo("422 validation-failed");
    assertThat(answer.json().getJsonArray("errors").getValuesAs(JsonObject.class))
        .extracting(told -> told.getString("field") + " " + told.getString("code"))
        .containsExactly(error);
    assertThat(site.rows().count("SELECT COUNT(*) FROM api_key")).isEqualTo(before);
  }

  @Test
  void aTenantCannotBeTheHashOfALongName() {
    Answer answer = operator.post(KEYS, body(client, "a1".repeat(32), "orders")).send();
    assertThat(answer.summary()).isEqualTo("422 validation-failed");
  }

  @Test
  void theLongestNamesAndReasonAreTaken() {
    String longest = "é".repeat(64);
    JsonObject made =
        create(
            body(longest, longest, "orders")
                .replace("\"a new shop\"", '"' + "ü".repeat(1024) + '"'));
    assertThat(made.getString("client")).isEqualTo(longest);
    assertThat(statusWith(site, made.getString("key"))).isEqualTo(200);
    for (String tooLong :
        List.of(
            body(longest + "é", null, "ops"),
            body("c", longest + "é", "orders"),
            shop().replace("\"a new shop\"", '"' + "ü".repeat(1025) + '"'))) {
      assertThat(operator.post(KEYS, tooLong).send().summary()).isEqualTo("422 validation-failed");
    }
  }

  @Test
  void anOperatorOfAnyNameStandsInTheAuditLogAndHasKeysOfItsOwn() {
    String name = "Zoë, \"ops\": a/b\\c=d;e {x} 100% " + id.substring(0, 8);
    String key = create(body(name, null, "ops")).getString("key");
    assertThat(keysOf(name)).hasSize(1);
    Answer made = site.as(key).post(KEYS, shop()).key(id).send();
    assertThat(made.status()).isEqualTo(201);
    assertThat(made.json().getString("client")).isEqualTo(client);
    assertThat(audited(made.json().getString("id")))
        .containsExactly(name + " API_KEY_CREATED a new shop");
    assertThat(site.as(key).post(KEYS, shop()).key(id).send().isReplay()).isTrue();
    assertThat(operator.post(KEYS, shop()).key(id).send().isReplay()).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{}                                          | reason required",
        "{'reason':'r','overlap':7}                  | overlap wrong-type",
        "{'reason':'r','overlap':''}                 | overlap length",
        "{'reason':'r','overlap':'1h'}               | overlap form",
        "{'reason':'r','overlap':'P1M'}              | overlap form",
        "{'reason':'r','overlap':'PT0.5S'}           | overlap form",
        "{'reason':'r','overlap':'PT99999999999999999999S'} | overlap form",
        "{'reason':'r','overlap':'-PT1S'}            | overlap range",
        "{'reason':'r','overlap':'P7DT1S'}           | overlap range",
        "{'reason':'r','client':'c'}                 | client unknown-member"
      })
  void aWrongRotationIsRefusedWithItsMember(String command, String error) {
    String keyId = create(shop()).getString("id");
    Answer answer =
        operator.post(KEYS + "/" + keyId + "/rotation", command.replace('\'', '"')).send();
    assertThat(answer.summary()).isEqualTo("422 validation-failed");
    assertThat(answer.json().getJsonArray("errors").getValuesAs(JsonObject.class))
        .extracting(told -> told.getString("field") + " " + told.getString("code"))
        .containsExactly(error);
    assertThat(keysOf(client)).hasSize(1);
  }

  @Test
  void whatIsMissingOrNoJsonIsToldSo() {
    for (String nobody : List.of(UUID.randomUUID().toString(), "no-id")) {
      assertThat(
              List.of(
                  operator.get(KEYS + "/" + nobody).send(),
                  rotate(operator, nobody, "").send(),
                  revoke(operator, nobody).send()))
          .allSatisfy(answer -> assertThat(answer.summary()).isEqualTo("404 api-key-not-found"));
    }
    assertThat(operator.post(KEYS, "{").send().summary()).isEqualTo("400 malformed-request");
  }

  @Test
  void onlyOperatorsMayManageKeys() {
    String keyId = create(shop()).getString("id");
    String paymentsOnly = create(body(client, "acme", "payments")).getString("key");
    for (Api other : List.of(site.acme(), site.globex(), site.as(paymentsOnly))) {
      assertThat(calls(other, keyId))
          .allSatisfy(answer -> assertThat(answer.summary()).isEqualTo("403 forbidden"));
    }
    assertThat(calls(site.as(null), keyId))
        .allSatisfy(answer -> assertThat(answer.summary()).isEqualTo("401 unauthenticated"));
    assertThat(read(keyId).isNull("disabledAt")).isTrue();
    assertThat(keysOf(client)).hasSize(2);
    assertThat(
            site.rows()
                .count("SELECT COUNT(*) FROM idempotency_record WHERE idempotency_key = ?", id))
        .isZero();
  }

  private List<Answer> calls(Api api, String keyId) {
    return List.of(
        api.get(KEYS).send(),
        api.get(KEYS + "/" + keyId).send(),
        api.post(KEYS, shop()).key(id).send(),
        rotate(api, keyId, "").send(),
        rotate(api, keyId, "").key(id).send(),
        revoke(api, keyId).send(),
        revoke(api, keyId).key(id).send());
  }

  @Test
  void aRevokedKeyStopsHereAtOnceAndElsewhereWithinSecondsAndIsRevokedOnce() {
    JsonObject made = create(shop());
    String keyId = made.getString("id");
    String key = made.getString("key");
    assertThat(statusWith(site, key)).isEqualTo(200);
    assertThat(statusWith(second, key)).isEqualTo(200);

    Answer first =
        operator.call("DELETE", KEYS + "/" + keyId + "?reason=it%20leaked", null).key(id).send();
    assertThat(statusWith(site, key)).isEqualTo(401);
    awaitStopped(second, key);

    assertThat(first.status()).isEqualTo(200);
    assertThat(first.json()).isEqualTo(read(keyId));
    assertThat(Instant.parse(first.json().getString("disabledAt")))
        .isAfterOrEqualTo(Instant.parse(made.getString("createdAt")));
    Answer elsewhere = revoke(second.as(Api.OPERATOR), keyId).key(id).send();
    assertThat(elsewhere.status()).isEqualTo(200);
    assertThat(elsewhere.isReplay()).as("idempotent by itself; a key is ignored").isFalse();
    assertThat(elsewhere.body()).isEqualTo(first.body());
    assertThat(
            site.rows()
                .count("SELECT COUNT(*) FROM idempotency_record WHERE idempotency_key = ?", id))
        .isZero();
    Answer again = revoke(operator, keyId).send();
    assertThat(again.status()).isEqualTo(200);
    assertThat(again.body()).isEqualTo(first.body());
    assertThat(audited(keyId))
        .containsExactly(
            "demo-ops API_KEY_REVOKED it leaked", "demo-ops API_KEY_CREATED a new shop");
  }

  @ParameterizedTest
  @ValueSource(strings = {"%00", "a%0Ab", "%20a"})
  void aReasonThatCannotBeKeptIsAnInvalidParameter(String reason) {
    String keyId = create(shop()).getString("id");
    for (String wrong : List.of(reason, "r".repeat(1025))) {
      assertThat(
              operator
                  .call("DELETE", KEYS + "/" + keyId + "?reason=" + wrong, null)
                  .send()
                  .summary())
          .isEqualTo("400 invalid-parameter");
    }
    assertThat(read(keyId).isNull("disabledAt")).isTrue();
    assertThat(
            operator
                .call("DELETE", KEYS + "/" + keyId + "?reason=" + "r".repeat(1024), null)
                .send()
                .status())
        .isEqualTo(200);
  }

  @Test
  void aKeyIsReplacedAtOnce() {
    JsonObject old = create(shop());
    assertThat(statusWith(site, old.getString("key"))).isEqualTo(200);
    Answer answer = rotate(operator, old.getString("id"), "").key(id).send();
    assertThat(answer.status()).isEqualTo(201);
    assertThat(statusWith(site, old.getString("key"))).isEqualTo(401);
    JsonObject made = answer.json();
    assertThat(statusWith(site, made.getString("key"))).isEqualTo(200);
    assertThat(made.getString("client")).isEqualTo(client);
    assertThat(made.getString("tenant")).isEqualTo("acme");
    assertThat(made.getJsonArray("roles")).isEqualTo(old.getJsonArray("roles"));
    assertThat(made.getJsonObject("replaces")).isEqualTo(read(old.getString("id")));
    assertThat(made.getJsonObject("replaces").isNull("disabledAt")).isFalse();
    assertThat(answer.headers("Location")).containsExactly(KEYS + "/" + made.getString("id"));

    Answer replay = rotate(operator, old.getString("id"), "").key(id).send();
    assertThat(replay.isReplay()).isTrue();
    assertThat(replay.json().isNull("key")).isTrue();
    assertThat(replay.json().getBoolean("shown")).isTrue();
    Answer again = rotate(operator, old.getString("id"), "").send();
    assertThat(again.summary()).isEqualTo("409 api-key-state-conflict");
    assertThat(audited(old.getString("id")))
        .containsExactly(
            "demo-ops API_KEY_ROTATED it is old", "demo-ops API_KEY_CREATED a new shop");
    assertThat(audited(made.getString("id"))).containsExactly("demo-ops API_KEY_CREATED it is old");
  }

  @Test
  void withAnOverlapTheOldKeyGoesOnUntilItIsOver() {
    JsonObject old = create(shop());
    JsonObject made = rotate(operator, old.getString("id"), ",\"overlap\":\"P7D\"").send().json();
    for (String key : List.of(old.getString("key"), made.getString("key"))) {
      assertThat(statusWith(site, key)).isEqualTo(200);
      assertThat(statusWith(second, key)).isEqualTo(200);
    }
    assertThat(
            Duration.between(
                Instant.parse(made.getString("createdAt")),
                Instant.parse(made.getJsonObject("replaces").getString("expiresAt"))))
        .isBetween(Duration.ofDays(7).minusSeconds(1), Duration.ofDays(7).plusMinutes(1));
    assertThat(read(old.getString("id")).isNull("disabledAt")).isTrue();
    assertThat(rotate(operator, old.getString("id"), "").send().summary())
        .isEqualTo("409 api-key-state-conflict");

    site.rows()
        .run("UPDATE api_key SET expires_at = CURRENT_TIMESTAMP WHERE id = ?", old.getString("id"));
    awaitStopped(site, old.getString("key"));
    awaitStopped(second, old.getString("key"));
    assertThat(statusWith(site, made.getString("key"))).isEqualTo(200);
  }

  /** Keys that stop by themselves do not count; far in the future they do not disturb anybody. */
  private void withoutOtherLastingOperators(Runnable test) {
    try {
      setAside();
      test.run();
    } finally {
      site.rows().run("UPDATE api_key SET expires_at = NULL WHERE expires_at > '2900-01-01'");
    }
  }

  private void setAside() {
    site.rows()
        .run(
            "UPDATE api_key SET expires_at = '2999-01-01'"
                + " WHERE roles LIKE '%ops%' AND disabled_at IS NULL AND expires_at IS NULL");
  }

  @Test
  void theLastKeyOfAnOperatorStays() {
    withoutOtherLastingOperators(
        () -> {
          String last = create(body(client, null, "ops")).getString("id");
          create(shop());
          assertThat(revoke(operator, last).key(id).send().summary())
              .isEqualTo("409 last-operator-key");
          assertThat(rotate(operator, last, "").send().summary())
              .isEqualTo("409 last-operator-key");
          assertThat(read(last).isNull("disabledAt")).isTrue();

          Answer rotated = rotate(operator, last, ",\"overlap\":\"PT1H\"").send();
          assertThat(rotated.status()).isEqualTo(201);
          assertThat(revoke(operator, rotated.json().getString("id")).send().summary())
              .isEqualTo("409 last-operator-key");
          assertThat(revoke(operator, last).send().status()).isEqualTo(200);
        });
  }

  @Test
  void ofTwoOperatorsWhoRevokeEachOtherAtTwoNodesOneRemains() {
    withoutOtherLastingOperators(
        () -> {
          for (int round = 0; round < ROUNDS; round++) {
            setAside();
            JsonObject anna = create(body("anna-" + id, null, "ops"));
            JsonObject ben = create(body("ben-" + id, null, "ops"));
            CompletableFuture<Answer> one =
                revoke(site.as(anna.getString("key")), ben.getString("id")).sendAsync();
            CompletableFuture<Answer> two =
                revoke(second.as(ben.getString("key")), anna.getString("id"))
                    .key(round + id)
                    .sendAsync();
            List<String> ends = List.of(one.join().summary(), two.join().summary());
            assertThat(ends).containsOnlyOnce("200");
            assertThat(ends).isSubsetOf("200", "409 last-operator-key", "401 unauthenticated");
            assertThat(List.of(anna, ben))
                .filteredOn(key -> read(key.getString("id")).isNull("disabledAt"))
                .hasSize(1);
          }
        });
  }

  @Test
  void anOperatorWhoRevokesItsOwnKeyGetsTheAnswerAndNoOther() {
    JsonObject own = create(body(client, null, "ops"));
    Api api = site.as(own.getString("key"));
    assertThat(revoke(api, own.getString("id")).key(id).send().status()).isEqualTo(200);
    assertThat(revoke(api, own.getString("id")).key(id).send().summary())
        .isEqualTo("401 unauthenticated");
  }
}
