package org.justonce.it.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.BackendStub;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.GatewayFixture;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/**
 * Tests the gateway with a stub booking service that ignores idempotency keys and responds as the
 * header {@code X-Do} says. Routes: "shop" has the defaults, "again" delivers at least once,
 * "hasty" times out quickly, "narrow" admits one request at a time, and "gone" is unreachable.
 */
@Tag("landing")
class GatewayIT {

  private static final String IN_PROGRESS = "409 idempotency-request-in-progress";
  private static final String KEY_REUSED = "409 idempotency-key-reused";
  private static final String EFFECT_UNKNOWN = "503 effect-unknown";

  private final String id = UUID.randomUUID().toString();
  private final Site app;
  private final Api acme;
  private final BackendStub service;

  GatewayIT(TestBed bed) {
    this.app = bed.gateway().site();
    this.acme = app.as(GatewayFixture.ACME_KEY);
    this.service = bed.gateway().service();
  }

  @AfterEach
  void unblockService() {
    service.release(id);
  }

  private Call booking(String route, String body) {
    return acme.post("/gateway/" + route + "/" + id, body);
  }

  private Call keyedBooking(String route) {
    return booking(route, "{}").key(id);
  }

  private CompletableFuture<Answer> startBlockedRequest(String route) {
    CompletableFuture<Answer> response =
        keyedBooking(route).header("X-Do", "wait " + id).sendAsync();
    await().until(() -> service.requests(id).size() == 1);
    return response;
  }

  @Test
  void aRetryGetsTheFirstResponseAndADifferentRequestIsRejected() {
    Metrics before = Metrics.of(app);
    Answer first = keyedBooking("shop").send();
    Answer retry = keyedBooking("shop").send();
    Answer other = booking("shop", "[]").key(id).send();

    assertThat(List.of(first, retry)).extracting(Answer::status).containsOnly(201);
    assertThat(List.of(first, retry)).extracting(Answer::isReplay).containsExactly(false, true);
    assertThat(retry.body()).isEqualTo(first.body());
    for (String header : List.of("Content-Type", "Location", "ETag", "X-Booking")) {
      assertThat(retry.headers(header)).hasSize(1).isEqualTo(first.headers(header));
    }
    assertThat(retry.headers("Set-Cookie")).isEmpty();
    assertThat(other.summary()).isEqualTo(KEY_REUSED);
    assertThat(other.json().getString("keyAction")).isEqualTo("rotate");
    assertThat(acme.post("/gateway/shop/" + id + "?a", "{}").key(id).send().summary())
        .isEqualTo(KEY_REUSED);
    assertThat(service.requests(id)).hasSize(1);
    await("both rejections are counted")
        .until(
            () -> app.rows().run("SELECT times FROM key_refusal WHERE idempotency_key = ?", id),
            List.of("2")::equals);
    String metric = "justonce_gateway_requests_total{outcome=%s,route=shop}";
    assertThat(Metrics.of(app).countsSince(before, "justonce_gateway_requests_total"))
        .isEqualTo(
            Map.of(
                metric.formatted("first"),
                1,
                metric.formatted("replayed"),
                1,
                metric.formatted("reused"),
                2));
  }

  @Test
  void concurrentRequestsWithOneKeyBookOnce() {
    List<CompletableFuture<Answer>> responses =
        IntStream.range(0, 32).mapToObj(i -> keyedBooking("shop").sendAsync()).toList();
    assertThat(responses.stream().map(CompletableFuture::join))
        .allMatch(response -> response.status() == 201 || response.summary().equals(IN_PROGRESS))
        .filteredOn(response -> response.status() == 201 && !response.isReplay())
        .hasSize(1);
    assertThat(service.requests(id)).hasSize(1);
  }

  @Test
  void twoTenantsShareNeitherResponsesNorDownstreamKeys() {
    keyedBooking("shop").send();
    assertThat(
            app.as(GatewayFixture.GLOBEX_KEY)
                .post("/gateway/shop/" + id, "{}")
                .key(id)
                .send()
                .isReplay())
        .isFalse();
    assertThat(service.requests(id))
        .extracting(request -> request.header("Idempotency-Key"))
        .hasSize(2)
        .doesNotHaveDuplicates();
  }

  @Test
  void aRunningRequestRenewsItsLeaseAndItsRetriesWaitOrGet409() {
    CompletableFuture<Answer> first = startBlockedRequest("shop");
    String leaseQuery =
        "SELECT CAST(lease_until AS VARCHAR(64)) FROM idempotency_record WHERE idempotency_key = ?";
    List<String> initialLease = app.rows().run(leaseQuery, id);
    await().until(() -> !app.rows().run(leaseQuery, id).equals(initialLease));

    Answer shortWaitResponse = keyedBooking("shop").header("Prefer", "wait=1").send();
    assertThat(shortWaitResponse.summary()).isEqualTo(IN_PROGRESS);
    assertThat(shortWaitResponse.header("Retry-After")).isPresent();
    assertThat(shortWaitResponse.header("Preference-Applied")).contains("wait=1");
    assertThat(booking("shop", "other").key(id).send().summary()).isEqualTo(KEY_REUSED);
    CompletableFuture<Answer> longWaitResponse =
        keyedBooking("shop").header("Prefer", "wait=30").sendAsync();
    service.release(id);

    assertThat(longWaitResponse.join().body()).isEqualTo(first.join().body());
    assertThat(service.requests(id)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "204, true",
    "302, true",
    "404, true",
    "422, true",
    "401, false",
    "429, false",
    "500, false",
    "502, false"
  })
  void everyStatusIsRelayedButOnlyAFinalOneIsStored(int status, boolean isStored) {
    Answer first = keyedBooking("again").header("X-Do", "status " + status).send();
    assertThat(first.status()).isEqualTo(status);
    assertThat(first.body()).hasSize(status == 204 ? 0 : 4);
    assertThat(keyedBooking("again").send().status()).isEqualTo(isStored ? status : 201);
    assertThat(service.requests(id)).hasSize(isStored ? 1 : 2);
  }

  @ParameterizedTest
  @CsvSource({"again, drop, 502 service-failed", "hasty-again, wait, 504 service-timeout"})
  void afterALostResponseOnlyARetryIsForwardedWithTheSameKey(
      String route, String fault, String problem) {
    Answer first = keyedBooking(route).header("X-Do", fault + " " + id).send();
    assertThat(first.summary()).isEqualTo(problem);
    assertThat(first.json().getBoolean("retryable")).isTrue();
    assertThat(booking(route, "other").key(id).send().summary()).isEqualTo(KEY_REUSED);

    await().until(() -> keyedBooking(route).send().status() == 201);
    List<String> keys =
        service.requests(id).stream().map(request -> request.header("Idempotency-Key")).toList();
    assertThat(keys).hasSizeGreaterThan(1).containsOnly(keys.get(0)).doesNotContainNull();
  }

  @ParameterizedTest
  @CsvSource({"shop, drop", "hasty, wait", "shop, status 502", "shop, status 504"})
  void byDefaultARouteReportsAnUnknownEffect(String route, String fault) {
    Answer first =
        keyedBooking(route).header("X-Do", fault.equals("wait") ? "wait " + id : fault).send();
    assertThat(first.summary()).isEqualTo(EFFECT_UNKNOWN);
    assertThat(first.json().getBoolean("retryable")).isFalse();
    await()
        .until(() -> keyedBooking(route).send().summary(), summary -> !summary.equals(IN_PROGRESS));
    assertThat(keyedBooking(route).send().summary()).isEqualTo(EFFECT_UNKNOWN);
    assertThat(service.requests(id)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {400, 404, 409, 422, 429, 500})
  void aRejectedRetryLeavesTheKeyBoundToItsRequest(int status) {
    keyedBooking("again").header("X-Do", "drop").send();
    await()
        .until(
            () -> keyedBooking("again").header("X-Do", "status " + status).send().code().isEmpty());
    assertThat(booking("again", "other").key(id).send().summary()).isEqualTo(KEY_REUSED);
    await().until(() -> keyedBooking("again").send().status() == 201);
    assertThat(service.requests(id)).hasSize(3);
  }

  @Test
  void aServiceThatCannotBeReachedUsesUpNoKey() {
    assertThat(keyedBooking("gone").send().summary()).isEqualTo("502 service-unreachable");
    assertThat(keyedBooking("gone").send().summary()).isEqualTo("502 service-unreachable");
    assertThat(booking("gone", "{}").send().summary()).isEqualTo("502 service-unreachable");
    assertThat(keyedBooking("shop").send().status()).isEqualTo(201);
  }

  @Test
  void withoutAKeyALostResponseIsRetryableOnlyForIdempotentMethods() {
    assertThat(booking("shop", "{}").header("X-Do", "drop").send().summary())
        .isEqualTo(EFFECT_UNKNOWN);
    assertThat(acme.get("/gateway/shop/" + id).header("X-Do", "drop").send().summary())
        .isEqualTo("502 service-failed");
    assertThat(service.requests(id)).hasSize(2);
  }

  @Test
  void aTruncatedResponseIsReportedAndItsRequestNeverRunsAgain() {
    Answer first = keyedBooking("shop").header("X-Do", "cut").send();
    Answer retry = keyedBooking("shop").send();
    assertThat(first.summary()).isEqualTo("502 service-answer-lost");
    assertThat(first.json().getString("detail")).contains("status 201");
    assertThat(first.json().getBoolean("retryable")).isFalse();
    assertThat(retry.text()).isEqualTo(first.text());
    assertThat(retry.header("Location")).isPresent();
    assertThat(service.requests(id)).hasSize(1);
  }

  @Test
  void anOversizedRequestIsRejectedButAnOversizedResponseIsRelayed() {

    String path = "/gateway/shop/" + id;
    int limit = GatewayFixture.MAX_BYTES;
    assertThat(acme.chunked(path, new byte[limit + 1]).key(id).send().summary())
        .isEqualTo("413 payload-too-large");
    assertThat(service.requests(id)).isEmpty();
    assertThat(
            acme.chunked(path, new byte[limit])
                .key(id)
                .header("X-Do", "stream " + limit)
                .send()
                .body())
        .hasSize(limit);
    assertThat(service.requests(id).get(0).body()).hasSize(limit);
    assertThat(acme.get(path).header("X-Do", "stream " + (limit + 1)).send().body())
        .hasSize(limit + 1);
  }

  @Test
  void aRequestWithAnInvalidOrMissingKeyIsNotForwarded() {
    assertThat(booking("shop", "{}").key("a b").send().summary())
        .isEqualTo("400 idempotency-key-invalid");
    assertThat(booking("once", "{}").send().summary()).isEqualTo("400 idempotency-key-missing");
    assertThat(service.requests(id)).isEmpty();
  }

  @Test
  void aSlowServiceOverloadsOnlyItsOwnRoute() {
    CompletableFuture<Answer> slow = startBlockedRequest("narrow");
    assertThat(booking("narrow", "{}").send().summary()).isEqualTo("503 overloaded");
    assertThat(booking("shop", "{}").send().status()).isEqualTo(201);
    service.release(id);
    assertThat(slow.join().status()).isEqualTo(201);
  }

  @Test
  void anOperatorCanMakeTheGatewayRejectEverythingButReads() {
    setFailFast("closed");
    try {
      await()
          .until(
              () -> booking("shop", "{}").send().summary().equals("503 idempotency-unavailable"));
      acme.get("/gateway/shop/" + id).send().assertStatus(201);
    } finally {
      setFailFast("automatic");
      await().until(() -> booking("shop", "{}").send().status() == 201);
    }
  }

  private void setFailFast(String mode) {
    byte[] body = ("{\"mode\":\"" + mode + "\",\"reason\":\"a test\"}").getBytes(UTF_8);
    Call call = app.as(Api.OPERATOR).call("PUT", "/api/v1/admin/fail-fast", body);
    assertThat(call.header("Content-Type", "application/json").send().status()).isEqualTo(200);
  }
}
