package org.justonce.it.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.client.JustonceClient;
import org.justonce.client.Outcome;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.BackendStub;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.GatewayFixture;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/**
 * Tests retries through the gateway, a proxy that adds idempotency. The header X-Do tells the stub
 * service how to respond. Only the route "again" delivers at least once.
 */
@Tag("landing")
class GatewayRetriesIT {

  private final String id = UUID.randomUUID().toString();
  private final Site app;
  private final BackendStub service;

  GatewayRetriesIT(TestBed bed) {
    this.app = bed.gateway().site();
    this.service = bed.gateway().service();
  }

  private Call postWithKey(String route, String body) {
    return app.as(GatewayFixture.ACME_KEY).post("/gateway/" + route + "/" + id, body).key(id);
  }

  private Answer sendWithUpstreamStatus(String route, int status) {
    return postWithKey(route, "{}").header("X-Do", "status " + status).send();
  }

  @ParameterizedTest
  @CsvSource({"shop, 500", "shop, 503", "shop, 524", "shop, 408", "tuned, 500", "tuned, 429"})
  void atMostOnceNeverRunsAgainAfterAnError(String route, int status) {
    Answer first = sendWithUpstreamStatus(route, status);

    assertThat(first.status()).isEqualTo(status);
    assertThat(first.header("Justonce-Effect")).contains("unknown");
    assertThat(sendWithUpstreamStatus(route, 201).summary()).isEqualTo("503 effect-unknown");
    assertThat(service.requests(id)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"shop, 401", "shop, 429", "tuned, 503"})
  void aStatusThatRulesOutAnEffectFreesTheKey(String route, int status) {
    assertThat(sendWithUpstreamStatus(route, status).header("Justonce-Effect")).isEmpty();
    assertThat(postWithKey(route, "[]").send().status()).isEqualTo(201);
  }

  @ParameterizedTest
  @CsvSource({"504, 409", "500, 422", "503, 404"})
  void aRejectionAfterAnErrorIsNotStoredAndTheOutcomeStaysUnknown(int error, int rejection) {
    sendWithUpstreamStatus("again", error);

    Outcome outcome =
        JustonceClient.builder()
            .deadline(Duration.ofSeconds(2))
            .build()
            .send(
                HttpRequest.newBuilder(app.server().uri("/gateway/again/" + id))
                    .header("Authorization", "Bearer " + GatewayFixture.ACME_KEY)
                    .header("Content-Type", "application/json")
                    .header("X-Do", "status " + rejection)
                    .POST(HttpRequest.BodyPublishers.ofString("{}"))
                    .build(),
                id);

    assertThat(outcome.kind()).isEqualTo(Outcome.Kind.UNKNOWN);
    postWithKey("again", "{}").header("Prefer", "wait=30").send().assertStatus(201);
  }

  @Test
  void reserializedJsonIsTheSameRequestBeforeAndAfterItsResponse() {
    postWithKey("again", "{\"a\":1,\"b\":2}").header("X-Do", "drop").send();

    assertThat(postWithKey("again", "{\"b\":2,\"a\":1}").send().status()).isEqualTo(201);
    assertThat(postWithKey("again", "{ \"a\":1, \"b\":2 }").send().isReplay()).isTrue();
    assertThat(app.acme().post(Api.ORDERS, "{}").key(id).send().summary())
        .isEqualTo("409 idempotency-key-reused");
  }

  @Test
  void aRouteCanFingerprintHeadersAndReplayCookies() {
    postWithKey("tuned", "{}").header("X-Account", "a").send();

    assertThat(
            Stream.of(
                    postWithKey("tuned", "{}").header("X-Account", "b"), postWithKey("tuned", "{}"))
                .map(call -> call.send().summary()))
        .containsOnly("409 idempotency-key-reused");
    assertThat(postWithKey("tuned", "{}").header("x-account", "a").send().headers("Set-Cookie"))
        .containsExactly("a=1", "b=2");
    assertThat(service.requests(id)).hasSize(1);
  }

  @Test
  void theFirstCallerGetsAResponseThatIsTooLargeToStore() {
    int bytes = 3 * GatewayFixture.MAX_BYTES;

    assertThat(postWithKey("shop", "{}").header("X-Do", "stream " + bytes).send().body())
        .hasSize(bytes);
    assertThat(postWithKey("shop", "{}").send().summary()).isEqualTo("502 service-answer-lost");
    assertThat(service.requests(id)).hasSize(1);
  }

  @Test
  void anOpenPathNeedsNoLoginAndReplaysOnlyForTheSameCredentials() {
    String path = "/gateway/own/login/" + id;
    Api anonymous = app.as(null);

    anonymous.post(path, "{}").key(id).header("Justonce-Client", "bob").send().assertStatus(201);
    assertThat(anonymous.post(path, "{}").key(id).send().isReplay()).isTrue();
    assertThat(app.as("bob.1").post(path, "{}").key(id).send().summary())
        .isEqualTo("409 idempotency-key-taken");
    anonymous.post(path, "{}").key(id).header("X-Api-Key", "b").send().assertStatus(409);
    assertThat(anonymous.get(path).send().status()).isEqualTo(401);
    assertThat(anonymous.post("/gateway/own/logins/" + id, "{}").send().status()).isEqualTo(401);
    assertThat(service.requests(id))
        .singleElement()
        .returns(null, request -> request.header("Justonce-Client"));
  }

  @Test
  void theLogNamesTheDeliveryOfEachRoute() {
    assertThat(app.server().log())
        .containsPattern("/gateway/shop/ to \\S+, with the delivery at-most-once")
        .containsPattern("/gateway/again/ to \\S+, with the delivery at-least-once");
  }

  @Test
  void aKeyThatAnotherRouteHasUsedIsRejectedWithoutShowingItsResponse() {
    postWithKey("shop", "{}").send().assertStatus(201);

    assertThat(postWithKey("again", "{}").send().summary()).isEqualTo("409 idempotency-key-reused");
    assertThat(service.requests(id)).hasSize(1);
  }

  @Test
  void aByteFingerprintFromThePreviousReleaseStillMatches() {
    Api acme = app.as(GatewayFixture.ACME_KEY);
    acme.post("/gateway/tuned/released", "{ }").key(id).send();
    app.rows()
        .run(
            "UPDATE idempotency_record SET fingerprint = ? WHERE idempotency_key = ?",
            "v1:da81be3350b58c4c39637a6056cfda227e1137fd8be2823f719ab9d1ca6f7fe9",
            id);

    assertThat(acme.post("/gateway/tuned/released", "{ }").key(id).send().isReplay()).isTrue();
    assertThat(acme.post("/gateway/tuned/released", "[]").key(id).send().json().getString("detail"))
        .contains("If this is a retry");
  }
}
