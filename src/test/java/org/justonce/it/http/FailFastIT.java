package org.justonce.it.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** The fail-fast switch in the hands of an operator, with two nodes on one database. */
@Tag("proof")
class FailFastIT {

  private static final String PATH = Api.ADMIN + "/fail-fast";
  private static final int CALLS = 400;
  private static final Duration OWN_WORK = Duration.ofSeconds(2);

  private final String id = UUID.randomUUID().toString();
  private final Site site;
  private final Site second;
  private final Api operator;

  FailFastIT(TestBed bed) {
    this.site = bed.onPostgres();
    this.second = bed.secondNode();
    this.operator = site.as(Api.OPERATOR);
  }

  @AfterEach
  void openOnAllNodes() {
    assertThat(set("automatic", "end of " + id).status()).isEqualTo(200);
    await().until(() -> !isClosed(second));
  }

  /** A node that has not shown it closed yet might do so when the next test has begun. */
  private void closeOnAllNodes(String reason) {
    set("closed", reason);
    await().until(() -> isClosed(second));
  }

  private Answer set(String mode, String reason) {
    return put(operator, "{\"mode\":\"%s\",\"reason\":\"%s\"}".formatted(mode, reason));
  }

  private static Answer put(Api api, String body) {
    return api.call("PUT", PATH, body.getBytes(StandardCharsets.UTF_8))
        .header("Content-Type", "application/json")
        .send();
  }

  private static boolean isClosed(Site node) {
    return node.as(Api.OPERATOR).get(PATH).send().json().getBoolean("closed");
  }

  @Test
  void anOperatorClosesTheProtectedOperationsOfAllNodesAndNothingElse() {
    Answer answered = order(site, "answered").send();
    String unpaid = site.acme().newOrder();
    Answer closed = set("closed", "maintenance " + id);

    assertThat(closed.status()).isEqualTo(200);
    assertThat(closed.json().getString("mode")).isEqualTo("closed");
    assertThat(closed.json().getString("reason")).isEqualTo("maintenance " + id);
    assertThat(closed.json().getString("changedBy")).isEqualTo("demo-ops");
    assertThat(closed.json().getBoolean("closed")).isTrue();
    assertThat(closed.json().getJsonArray("causes").getString(0)).isEqualTo("manual");
    assertRefused(order(site, "new").send());
    assertRefused(site.acme().order(TestArchive.sku(0), 1).send());
    assertRefused(order(site, "answered").send());
    assertRefused(site.acme().cancel(unpaid).key(id + "-cancel").send());
    await().until(() -> isClosed(second));
    assertRefused(order(second, "new").send());

    assertThat(site.acme().get(Api.ORDERS + "/" + unpaid).send().status()).isEqualTo(200);
    assertThat(site.webhooks().deliver(id, Settlement.of(unpaid).asCallback()).send().text())
        .contains("\"APPLIED\"");
    assertThat(site.server().status("/health/ready")).isEqualTo(200);

    assertThat(set("automatic", "over").json().getBoolean("closed")).isFalse();
    await().until(() -> !isClosed(second));
    assertThat(order(second, "new").send().status()).isEqualTo(201);
    Answer replay = order(site, "answered").send();
    assertThat(replay.isReplay()).isTrue();
    assertThat(replay.body()).isEqualTo(answered.body());
  }

  /** A key that has leaked does not wait for the end of the maintenance. */
  @Test
  void anApiKeyIsRevokedAlsoWhileTheSwitchIsClosedAndNoneIsMade() {
    ApiKeys.add(site.rows(), id, "acme", "orders");
    assertThat(site.as(id).get(Api.ORDERS).send().status()).isEqualTo(200);
    closeOnAllNodes("maintenance " + id);
    String keys = Api.ADMIN + "/api-keys";
    assertRefused(
        operator
            .post(keys, "{\"client\":\"c\",\"roles\":[\"ops\"],\"reason\":\"r\"}")
            .key(id)
            .send());
    assertRefused(operator.post(keys + "/" + id + "/rotation", "{\"reason\":\"r\"}").send());
    for (int i = 0; i < 2; i++) {
      Answer revoked = operator.call("DELETE", keys + "/" + id, null).key(id).send();
      assertThat(revoked.status()).isEqualTo(200);
      assertThat(revoked.json().isNull("disabledAt")).isFalse();
    }
    assertThat(site.as(id).get(Api.ORDERS).send().status()).isEqualTo(401);
    assertThat(operator.get(Api.ADMIN + "/audit?target=" + id).send().json().getJsonArray("items"))
        .hasSize(1);
  }

  private Call order(Site node, String name) {
    return node.acme().order(TestArchive.sku(0), 1).key(id + "-" + name);
  }

  private static void assertRefused(Answer answer) {
    assertThat(answer.summary()).isEqualTo("503 idempotency-unavailable");
    assertThat(answer.header("Retry-After")).isPresent();
    assertThat(answer.json().getString("detail"))
        .isEqualTo("An operator has paused this operation.");
  }

  /**
   * But for the look at the caller's API key, every few seconds, and what nodes do by themselves,
   * which is counted before.
   */
  @Test
  void aRefusedOperationCostsTheDatabaseNothing() throws InterruptedException {
    closeOnAllNodes("costs");
    assertRefused(order(site, "first").send());
    long ownBegin = System.nanoTime();
    long before = transactions();
    Thread.sleep(OWN_WORK.toMillis());
    double ownPerNano = (transactions() - before) / (double) (System.nanoTime() - ownBegin);

    long begin = System.nanoTime();
    before = transactions();
    IntStream.range(0, CALLS)
        .mapToObj(i -> order(site, "refused-" + i).sendAsync())
        .toList()
        .forEach(call -> assertRefused(call.join()));
    double own = ownPerNano * (System.nanoTime() - begin);
    assertThat(transactions() - before - own).isLessThan(CALLS / 2.0);
  }

  private long transactions() {
    return site.rows()
        .count(
            """
            SELECT xact_commit + xact_rollback FROM pg_stat_database
            WHERE datname = current_database()""");
  }

  @Test
  void whoHasSetItWhenAndWhyIsInTheAuditLogNewestFirst() {
    closeOnAllNodes("first " + id);
    set("automatic", "second " + id);
    List<JsonObject> newest = operator.get(Api.ADMIN + "/audit?limit=2").send().items();
    assertThat(newest)
        .extracting(
            entry -> entry.getString("actor"),
            entry -> entry.getString("action"),
            entry -> entry.getString("reason"))
        .containsExactly(
            tuple("demo-ops", "FAIL_FAST_AUTOMATIC", "second " + id),
            tuple("demo-ops", "FAIL_FAST_CLOSED", "first " + id));
  }

  @ParameterizedTest
  @ValueSource(strings = {"target=%00", "target=a%0Ab", "after=x", "limit=0", "limit=201"})
  void aWrongParameterOfTheAuditLogIsInvalid(String query) {
    assertThat(operator.get(Api.ADMIN + "/audit?" + query).send().summary())
        .isEqualTo("400 invalid-parameter");
  }

  @Test
  void thePagesOfTheAuditLogLeadFromTheNewestBack() {
    closeOnAllNodes("first " + id);
    set("automatic", "second " + id);
    Answer newest = operator.get(Api.ADMIN + "/audit?limit=1").send();
    String link = newest.header("Link").orElseThrow();
    Answer before = operator.get(link.substring(1, link.indexOf('>'))).send();
    assertThat(onlyReason(newest)).isEqualTo("second " + id);
    assertThat(onlyReason(before)).isEqualTo("first " + id);
  }

  private static String onlyReason(Answer page) {
    assertThat(page.json().getJsonArray("items")).hasSize(1);
    return page.json().getJsonArray("items").getJsonObject(0).getString("reason");
  }

  @Test
  void nobodyButAnOperatorReadsOrSetsIt() {
    for (Api other : List.of(site.acme(), site.globex())) {
      assertThat(Stream.of(other.get(PATH).send(), put(other, "{}"), auditOf(other)))
          .allSatisfy(answer -> assertThat(answer.summary()).isEqualTo("403 forbidden"));
    }
    Api nobody = site.as(null);
    assertThat(Stream.of(nobody.get(PATH).send(), put(nobody, "{}"), auditOf(nobody)))
        .allSatisfy(answer -> assertThat(answer.summary()).isEqualTo("401 unauthenticated"));
  }

  private static Answer auditOf(Api api) {
    return api.get(Api.ADMIN + "/audit").send();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{\"mode\":\"open\",\"reason\":\"x\"} | mode",
        "{\"mode\":\"CLOSED\",\"reason\":\"x\"} | mode",
        "{\"reason\":\"x\"} | mode",
        "{\"mode\":\"closed\"} | reason",
        "{\"mode\":\"closed\",\"reason\":\"\"} | reason",
        "{\"mode\":\"closed\",\"reason\":\"x\",\"until\":1} | until"
      })
  void aWrongSettingIsRefusedByItsField(String body, String field) {
    Answer refused = put(operator, body);
    assertThat(refused.summary()).isEqualTo("422 validation-failed");
    assertThat(refused.json().getJsonArray("errors").getJsonObject(0).getString("field"))
        .isEqualTo(field);
    assertThat(isClosed(site)).isFalse();
  }
}
