package org.justonce.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.client.Outcome.Kind.DONE;
import static org.justonce.client.Outcome.Kind.NOT_DONE;
import static org.justonce.client.Outcome.Kind.REFUSED;
import static org.justonce.client.Outcome.Kind.UNKNOWN;
import static org.justonce.client.ScriptedServer.created;
import static org.justonce.client.ScriptedServer.errorPage;
import static org.justonce.client.ScriptedServer.hangUp;
import static org.justonce.client.ScriptedServer.overloaded;
import static org.justonce.client.ScriptedServer.partialResponse;
import static org.justonce.client.ScriptedServer.problem;
import static org.justonce.client.ScriptedServer.respond;

import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.client.Outcome.Kind;
import org.justonce.client.ScriptedServer.Step;

/** Tests the client's outcome and number of attempts for each sequence of server responses. */
class OutcomeTest {

  /** A "page" is a proxy's HTML error page. "Doubted" adds {@code Justonce-Effect: unknown}. */
  private static final Map<String, Step> RESPONSES_BY_NAME =
      Map.ofEntries(
          Map.entry("created", created()),
          Map.entry("lost", hangUp()),
          Map.entry("torn", partialResponse(hangUp())), // The response body is cut off.
          Map.entry("overloaded", overloaded()),
          Map.entry("busy", problem(503, "busy", true, "reuse")),
          Map.entry("switched-off", problem(503, "idempotency-unavailable", true, "reuse")),
          Map.entry("internal-error", problem(500, "internal-error", true, "reuse")),
          Map.entry("outcome-unknown", problem(503, "outcome-unknown", true, "reuse")),
          Map.entry("effect-unknown", problem(503, "effect-unknown", false, "reuse")),
          Map.entry("too-large", problem(500, "response-too-large", false, "reuse")),
          Map.entry("new-code", problem(503, "of-a-later-release", true, "something-new")),
          Map.entry("running", problem(409, "idempotency-request-in-progress", true, "reuse")),
          Map.entry("no-stock", problem(409, "insufficient-inventory", false, "rotate")),
          Map.entry("retry-rotate", problem(409, "try-later", true, "rotate")),
          Map.entry("reused", problem(409, "idempotency-key-reused", false, "rotate")),
          Map.entry("reused-422", problem(422, "idempotency-key-reused", false, "rotate")),
          Map.entry("taken", problem(409, "idempotency-key-taken", false, "reuse")),
          Map.entry("expired", problem(410, "idempotency-key-expired", false, "rotate")),
          Map.entry("401", problem(401, "unauthenticated", false, "fix")),
          Map.entry("408", problem(408, "request-timeout", true, "fix")),
          Map.entry("429", problem(429, "too-many-failed-logins", true, "reuse")),
          Map.entry("service-failed", problem(502, "service-failed", true, "reuse")),
          Map.entry("service-timeout", problem(504, "service-timeout", true, "reuse")),
          Map.entry("unreachable", problem(502, "service-unreachable", true, "reuse")),
          Map.entry("unchecked", problem(502, "login-check-failed", true, "reuse")),
          Map.entry("service-422", respond(422, "application/json", "{}")),
          Map.entry("replayed-422", respond(422, "application/json", "{}").replayed()),
          Map.entry("replayed-303", errorPage(303).replayed()),
          Map.entry("replayed-404", errorPage(404).replayed()),
          Map.entry("replayed-later", problem(409, "try-later", true, "reuse").replayed()),
          Map.entry("doubted-504", errorPage(504).with("Justonce-Effect", "unknown")),
          Map.entry("doubted-409", errorPage(409).with("Justonce-Effect", "unknown")),
          Map.entry("doubted-422", errorPage(422).with("Justonce-Effect", "unknown")),
          Map.entry("page-301", errorPage(301)),
          Map.entry("page-303", errorPage(303)),
          Map.entry("page-404", errorPage(404)),
          Map.entry("page-409-later", errorPage(409).with("Retry-After", "0")),
          Map.entry("page-413", errorPage(413)),
          Map.entry("page-429", errorPage(429)),
          Map.entry("page-502", errorPage(502)),
          Map.entry("cut-problem", respond(503, "application/problem+json", "{\"code\":\"busy\"")));

  @AutoClose private final ClientFixture fixture = new ClientFixture();

  private static Step[] script(String names) {
    return Arrays.stream(names.split(" ", -1)).map(RESPONSES_BY_NAME::get).toArray(Step[]::new);
  }

  private void assertOutcome(String responses, Kind kind, int attempts) {
    Outcome outcome = fixture.send(script(responses));
    assertThat(outcome.kind()).isEqualTo(kind);
    assertThat(outcome.tries()).isEqualTo(attempts);
    assertThat(fixture.receivedKeys()).hasSize(attempts).containsOnly(outcome.key().orElseThrow());
  }

  @ParameterizedTest
  @CsvSource({
    "created, 1",
    "lost torn page-502 created, 4",
    "running outcome-unknown 408 created, 4",
    "service-timeout created, 2",
    "page-404 page-429 created, 3",
    "page-303 replayed-303, 2"
  })
  void aSuccessIsDoneWhateverCameBefore(String responses, int attempts) {
    assertOutcome(responses, DONE, attempts);
  }

  @ParameterizedTest
  @CsvSource({
    "no-stock, 1",
    "retry-rotate, 1",
    "reused, 1",
    "401, 1",
    "overloaded 401, 2",
    "page-413, 1",
    "page-301, 1",
    "service-422, 1",
    "page-404 replayed-404, 2",
    "replayed-later, 1"
  })
  void aRejectionEndsTheCallAndNoNewKeyIsSent(String responses, int attempts) {
    assertOutcome(responses, REFUSED, attempts);
  }

  @Test
  void aKeyThatWasUsedWithOtherCredentialsLeavesTheOutcomeUnknown() {
    assertOutcome("taken", UNKNOWN, 1);
  }

  @ParameterizedTest
  @CsvSource({"lost no-stock", "outcome-unknown no-stock", "running no-stock", "lost replayed-422"})
  void aStoredRejectionProvesThatEarlierAttemptsHadNoEffect(String responses) {
    assertOutcome(responses, REFUSED, 2);
  }

  @ParameterizedTest
  @CsvSource({"overloaded", "unreachable", "unchecked", "408", "429", "page-429", "page-404"})
  void theOutcomeIsNotDoneIfNoAttemptCanHaveHadAnEffect(String response) {
    assertOutcome(response, NOT_DONE, 4);
  }

  @ParameterizedTest
  @CsvSource({
    "lost",
    "torn",
    "busy",
    "switched-off",
    "running",
    "internal-error",
    "outcome-unknown",
    "new-code",
    "page-502",
    "page-303",
    "page-409-later",
    "cut-problem",
    "service-failed",
    "service-timeout"
  })
  void oneAttemptWithAPossibleEffectMakesTheOutcomeUnknown(String response) {
    assertOutcome(response + " overloaded 429 page-404", UNKNOWN, 4);
  }

  @ParameterizedTest
  @CsvSource({"401", "page-413", "reused", "reused-422", "service-422"})
  void anUnstoredRejectionAfterALostResponseLeavesTheOutcomeUnknown(String response) {
    assertOutcome("lost " + response, UNKNOWN, 2);
  }

  @ParameterizedTest
  @CsvSource({"service-timeout replayed-422", "service-failed no-stock"})
  void aRejectionDoesNotDisproveThatAnUpstreamServiceActed(String responses) {
    assertOutcome(responses, UNKNOWN, 2);
  }

  @ParameterizedTest
  @CsvSource({"effect-unknown", "expired", "too-large"})
  void someResponsesLeaveTheOutcomeUnknownAndForbidARetry(String response) {
    assertOutcome(response, UNKNOWN, 1);
  }

  @Test
  void theOutcomeIsNotDoneIfNoConnectionWasMade() {
    HttpRequest request = fixture.post().build();
    fixture.server.close();
    Outcome outcome = fixture.client().build().send(request);
    assertThat(outcome.kind()).isEqualTo(NOT_DONE);
    assertThat(outcome.tries()).isEqualTo(4);
    assertThat(outcome.failure()).containsInstanceOf(ConnectException.class);
    assertThat(outcome.response()).isEmpty();
  }

  @Test
  void theOutcomeIsUnknownIfTheServerDiesAfterAnAttemptHasArrived() {
    fixture.duringBackoff = pause -> fixture.server.close();
    Outcome outcome = fixture.send(hangUp());
    assertThat(outcome.kind()).isEqualTo(UNKNOWN);
    assertThat(outcome.failure()).containsInstanceOf(ConnectException.class);
  }

  @Test
  void onlyATimeoutOfTheConnectionProvesThatNothingWasSent() {
    assertThat(Verdict.ofFailure(new HttpConnectTimeoutException("")).evidence())
        .isEqualTo(Verdict.Evidence.NO_EFFECT);
    assertThat(Verdict.ofFailure(new HttpTimeoutException("")).evidence())
        .isEqualTo(Verdict.Evidence.POSSIBLE_EFFECT);
  }

  @ParameterizedTest
  @CsvSource({
    "overloaded, UNKNOWN, NOT_DONE",
    "401, UNKNOWN, REFUSED",
    "reused, UNKNOWN, REFUSED",
    "no-stock, REFUSED, REFUSED",
    "created, DONE, DONE"
  })
  void aCallersKeyCountsAsPossiblySentBeforeExceptWithSendFirst(
      String response, Kind ifSentBefore, Kind ifNewKey) {
    fixture.server.setScript(script(response));
    JustonceClient client = fixture.client().build();
    assertThat(client.send(fixture.post().build(), "mine").kind()).isEqualTo(ifSentBefore);
    assertThat(client.send(fixture.post().header("idempotency-key", "mine").build()).kind())
        .isEqualTo(ifSentBefore);
    assertThat(client.sendFirst(fixture.post().build(), "mine").kind()).isEqualTo(ifNewKey);
    assertThat(fixture.receivedKeys()).containsOnly("mine");
  }

  @ParameterizedTest
  @CsvSource({
    "GET, page-502 created, DONE, 2",
    "GET, torn page-502, NOT_DONE, 4",
    "OPTIONS, internal-error 401, REFUSED, 2",
    "GET, effect-unknown, NOT_DONE, 1",
    "GET, page-404, REFUSED, 1"
  })
  void aSafeMethodHasNoKeyAndIsNeverUnknown(
      String method, String responses, Kind kind, int attempts) {
    fixture.server.setScript(script(responses));
    Outcome outcome =
        fixture
            .client()
            .build()
            .send(fixture.post().method(method, HttpRequest.BodyPublishers.noBody()).build());
    assertThat(outcome.kind()).isEqualTo(kind);
    assertThat(outcome.key()).isEmpty();
    assertThat(fixture.receivedKeys()).hasSize(attempts).containsOnlyNulls();
  }

  @Test
  void theOutcomeHasTheLastResponseAndSaysWhetherItIsAReplay() {
    Outcome first = fixture.send(created());
    assertThat(first.replayed()).isFalse();
    assertThat(first.text()).isEqualTo("{\"id\":\"o-1\"}");
    assertThat(first.problem()).isEmpty();
    Outcome replay = fixture.send(hangUp(), RESPONSES_BY_NAME.get("no-stock").replayed());
    assertThat(replay.replayed()).isTrue();
    assertThat(replay.failure()).isEmpty();
    assertThat(replay.problem().flatMap(Problem::keyAction)).contains(Problem.KeyAction.ROTATE);
    assertThat(replay)
        .hasToString(
            "REFUSED under key %s after 2 tries: 409 insufficient-inventory",
            replay.key().orElseThrow());
  }

  @ParameterizedTest
  @CsvSource({
    "doubted-504 doubted-409 created, DONE, 3",
    "doubted-504 replayed-422, UNKNOWN, 2",
    "doubted-422, UNKNOWN, 1"
  })
  void onlyASuccessResolvesAnEffectThatTheGatewayReportsAsUnknown(
      String responses, Kind kind, int attempts) {
    assertOutcome(responses, kind, attempts);
  }
}
