package org.justonce.idempotency;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.JsonText;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.Product;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.TestDatabase;
import org.justonce.idempotency.FakeExchange.Received;
import org.justonce.idempotency.key.Fingerprint;

/** Tests the API layer's claim, replay and conflict on two nodes that share a database. */
@OnEachDatabase
@ExtendWith(FakeJaxRsRuntime.class)
class IdempotencyFilterTest {

  private static final String BODY = "{\"quantity\":1}";
  private static final String OTHER_BODY = "{\"quantity\":2}";
  private static final String KEY_REUSED = "idempotency-key-reused";
  private static final String KEY_TAKEN = "idempotency-key-taken";
  private static final String IN_PROGRESS = "idempotency-request-in-progress";

  /** Where the filter finds the response of a completed request. */
  enum Source {
    /** The node has just stored the response. */
    CACHE_AFTER_COMMIT,
    /** The node has just read the response for an earlier retry. */
    CACHE_AFTER_REPLAY,
    /** The node knows the key, and so reads its record without trying to claim it. */
    LOOKUP,
    /** The node does not know the key, and its claim meets the record. */
    LOST_CLAIM
  }

  private final String key = UUID.randomUUID().toString();
  private final AtomicInteger runs = new AtomicInteger();
  @AutoClose private final Rivals threads = new Rivals();
  private TestDatabase database;
  private TestedNode node;
  private TestedNode otherNode;

  @BeforeEach
  void createNodes(TestDatabase testDatabase) {
    database = testDatabase;
    node = new TestedNode(testDatabase);
    otherNode = new TestedNode(testDatabase);
  }

  @Test
  void aFirstRequestRunsAndItsResponseIsStoredWithItsEffect() {
    Received response = node.send(request(), () -> createProduct(201));

    assertThat(response).isEqualTo(responseOfRun(1));
    assertThat(database.number("SELECT status FROM idempotency_record" + whereKey()))
        .isEqualTo(201);
    assertThat(createdProducts()).isOne();
  }

  @Test
  void aServerErrorRollsTheEffectBackAndFreesTheKey() {
    assertThat(node.send(request(), () -> createProduct(500)).status()).isEqualTo(500);

    assertThat(createdProducts()).isZero();
    assertThat(send(node, request())).isEqualTo(responseOfRun(2));
  }

  @ParameterizedTest
  @ValueSource(ints = {401, 403, 408, 425, 429})
  void aRejectionOfTheCallerOrTheMomentRollsTheServersOwnOperationBack(int status) {
    assertThat(node.send(request(), () -> createProduct(status)).status()).isEqualTo(status);

    assertThat(createdProducts()).isZero();
    assertThat(send(node, request())).isEqualTo(responseOfRun(2));
  }

  @ParameterizedTest
  @EnumSource(Source.class)
  void aRetryGetsTheStoredResponseAndDoesNotRun(Source source) {
    TestedNode replaying = completeRequestFor(source);

    assertThat(send(replaying, request())).isEqualTo(replayOfRun(1));
    assertThat(runs).hasValue(1);
  }

  @ParameterizedTest
  @EnumSource(Source.class)
  void anotherRequestWithTheKeyIsAConflictAndLeavesTheResponseAlone(Source source) {
    TestedNode replaying = completeRequestFor(source);

    assertConflict(send(replaying, requestWithOtherBody()), KEY_REUSED);

    assertThat(send(replaying, request())).isEqualTo(replayOfRun(1));
    assertThat(runs).hasValue(1);
  }

  @Test
  void anotherMethodPathQueryOrBodyMakesAnotherRequest() {
    send(node, request());

    for (FakeExchange other :
        List.of(
            new FakeExchange(key, "PUT", "/orders", BODY),
            new FakeExchange(key, "POST", "/refunds", BODY),
            new FakeExchange(key, "POST", "/orders?draft=true", BODY),
            new FakeExchange(key, "POST", "/orders", ""))) {
      assertConflict(send(node, other), KEY_REUSED);
    }
    assertThat(runs).hasValue(1);
  }

  @Test
  void theSameRequestWithAnotherKeyRunsAgain() {
    send(node, request());

    assertThat(send(node, new FakeExchange(key + "-2", "POST", "/orders", BODY)))
        .isEqualTo(responseOfRun(2));
  }

  @Test
  void eachTenantAndEachCallerWithoutATenantHasItsOwnKeys() {
    List<Supplier<FakeExchange>> senders =
        List.of(
            () -> request().ofTenant("acme"),
            () -> request().ofTenant("globex"),
            () -> request().from("ann"),
            () -> request().from("ben"));

    for (int i = 0; i < senders.size(); i++) {
      assertThat(send(node, senders.get(i).get())).isEqualTo(responseOfRun(i + 1));
    }
    for (int i = 0; i < senders.size(); i++) {
      assertThat(send(node, senders.get(i).get())).isEqualTo(replayOfRun(i + 1));
      assertThat(send(otherNode, senders.get(i).get())).isEqualTo(replayOfRun(i + 1));
    }
  }

  @Test
  void theCallersOfOneTenantShareItsKeys() {
    send(node, request().from("ann").ofTenant("acme"));

    assertThat(send(node, request().from("ben").ofTenant("acme"))).isEqualTo(replayOfRun(1));
  }

  @Test
  void aCallerWithAPrincipalOrATenantMayRenewItsToken() {
    send(node, request().header("Authorization", "old"));
    send(node, request().anonymous().ofTenant("acme").header("Authorization", "old"));

    assertThat(send(node, request().header("Authorization", "new"))).isEqualTo(replayOfRun(1));
    assertThat(send(node, request().anonymous().ofTenant("acme").header("Authorization", "new")))
        .isEqualTo(replayOfRun(2));
  }

  @ParameterizedTest
  @EnumSource(Source.class)
  void anAnonymousCallerGetsAReplayOnlyWithTheFirstCredentials(Source source) {
    TestedNode replaying = completeRequestFor(source, () -> withToken("ann"));

    assertKeyIsTaken(send(replaying, withToken("ben")));
    assertKeyIsTaken(send(replaying, request().anonymous()));
    assertConflict(send(replaying, requestWithOtherBody().anonymous()), KEY_REUSED);
    assertThat(send(replaying, withToken("ann"))).isEqualTo(replayOfRun(1));
    assertThat(runs).hasValue(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"Cookie", "X-API-KEY", "Client-Secret", "Session-Id", "X-Token", "Remote-User"})
  void eachKindOfCredentialTellsAnonymousCallersApart(String header) {
    send(node, request().anonymous().header(header, "ann").header("User-Agent", "first"));

    assertKeyIsTaken(send(node, request().anonymous().header(header, "ben")));
    assertThat(send(node, request().anonymous().header(header.toLowerCase(Locale.ROOT), "ann")))
        .isEqualTo(replayOfRun(1));
  }

  @Test
  void credentialsAlsoCountInAMultipartRequest() {
    BiFunction<String, String, FakeExchange> upload =
        (token, boundary) ->
            new FakeExchange(key, "POST", "/files", "--%1$s\r\na\r\n--%1$s--".formatted(boundary))
                .anonymous()
                .header("Authorization", token)
                .header("Content-Type", "multipart/mixed; boundary=" + boundary);
    send(node, upload.apply("ann", "x"));

    for (TestedNode receiving : List.of(node, otherNode)) {
      assertKeyIsTaken(send(receiving, upload.apply("ben", "x")));
      assertThat(send(receiving, upload.apply("ann", "y"))).isEqualTo(replayOfRun(1));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void otherCredentialsCannotWaitForTheFirstResponse(boolean onSameNode) {
    FakeExchange other = withToken("ben").preferringToWait();
    AtomicReference<Future<Received>> response = new AtomicReference<>();

    node.send(
        firstRequest(onSameNode).anonymous().header("Authorization", "ann"),
        () -> {
          response.set(threads.start(() -> send(onSameNode ? node : otherNode, other)));
          await().until(() -> other.hasBegunToWait() || response.get().isDone());
          return run(201);
        });

    assertKeyIsTaken(Rivals.result(response.get()));
  }

  @Test
  void anAnonymousKeyThatWasStoredWithoutCredentialsDoesNotRunAgain() {
    send(node, withToken("ann"));
    String released = Fingerprint.of("POST", "/orders", null, BODY.getBytes(UTF_8)).value();
    database.execute("UPDATE idempotency_record SET fingerprint = '" + released + "'" + whereKey());

    assertThat(send(otherNode, withToken("ann"))).isEqualTo(replayOfRun(1));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aKeyInProgressRejectsARetryAndAnotherRequestDifferently(boolean onSameNode) {
    TestedNode receiving = onSameNode ? node : otherNode;

    Received first =
        node.send(
            firstRequest(onSameNode),
            () -> {
              Received retry = sendConcurrently(receiving, request());
              assertConflict(retry, IN_PROGRESS);
              assertThat(retry.headers()).containsKey("Retry-After");
              assertConflict(sendConcurrently(receiving, requestWithOtherBody()), KEY_REUSED);
              return run(201);
            });

    assertThat(first).isEqualTo(responseOfRun(1));
    assertThat(send(receiving, request())).isEqualTo(replayOfRun(1));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRetryThatWaitsGetsTheFirstRequestsResponse(boolean onSameNode) {
    assertThat(retryWhileTheFirstRequestRuns(onSameNode, 201)).isEqualTo(replayOfRun(1));
    assertThat(runs).hasValue(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRetryThatWaitsRunsIfTheFirstRequestFails(boolean onSameNode) {
    assertThat(retryWhileTheFirstRequestRuns(onSameNode, 500)).isEqualTo(responseOfRun(2));
  }

  @Test
  void aRolledBackRequestReplaysTheResponseOfARetryThatOvertookIt() {
    assertThat(rollBackAndLoseTheKeyTo(request())).isEqualTo(replayOfRun(1));
  }

  @Test
  void aRolledBackRequestDoesNotReplayTheResponseOfAnotherRequestThatOvertookIt() {
    assertConflict(rollBackAndLoseTheKeyTo(requestWithOtherBody()), IN_PROGRESS);
  }

  private TestedNode completeRequestFor(Source source) {
    return completeRequestFor(source, this::request);
  }

  /** Completes the request, and returns a node that has its response only in the source. */
  private TestedNode completeRequestFor(Source source, Supplier<FakeExchange> request) {
    send(node, request.get());
    return switch (source) {
      case CACHE_AFTER_COMMIT -> {
        deleteRecord();
        yield node;
      }
      case CACHE_AFTER_REPLAY -> {
        send(otherNode, request.get());
        deleteRecord();
        yield otherNode;
      }
      case LOOKUP -> {
        node.expireCache();
        yield node;
      }
      case LOST_CLAIM -> otherNode;
    };
  }

  private Received retryWhileTheFirstRequestRuns(boolean onSameNode, int firstStatus) {
    FakeExchange retry = request().preferringToWait();
    AtomicReference<Future<Received>> response = new AtomicReference<>();
    node.send(
        firstRequest(onSameNode),
        () -> {
          response.set(threads.start(() -> send(onSameNode ? node : otherNode, retry)));
          await()
              .pollInterval(Duration.ofMillis(5))
              .until(() -> retry.hasBegunToWait() || response.get().isDone());
          return run(firstStatus);
        });
    return Rivals.result(response.get());
  }

  /** A rollback frees the key until the rejection is stored in a second transaction. */
  private Received rollBackAndLoseTheKeyTo(FakeExchange overtaking) {
    return node.send(
        request(),
        () -> {
          node.rollBack();
          assertThat(sendConcurrently(otherNode, overtaking)).isEqualTo(responseOfRun(1));
          return run(422);
        });
  }

  /** Another node sees a lease at once. For an uncommitted claim, it would wait for a lock. */
  private FakeExchange firstRequest(boolean isRetriedOnSameNode) {
    return isRetriedOnSameNode ? request() : request().leased();
  }

  private FakeExchange request() {
    return new FakeExchange(key, "POST", "/orders", BODY);
  }

  private FakeExchange withToken(String token) {
    return request().anonymous().header("Authorization", token);
  }

  private FakeExchange requestWithOtherBody() {
    return new FakeExchange(key, "POST", "/orders", OTHER_BODY);
  }

  private Received send(TestedNode receiving, FakeExchange request) {
    return receiving.send(request, () -> run(201));
  }

  private Received sendConcurrently(TestedNode receiving, FakeExchange request) {
    return Rivals.result(threads.start(() -> send(receiving, request)));
  }

  /** The operation. Each run has another response, so that a replay shows whose it is. */
  private Response run(int status) {
    int run = runs.incrementAndGet();
    return Response.status(status)
        .type("application/json")
        .header("Location", "/orders/" + run)
        .entity(("{\"id\":" + run + "}").getBytes(UTF_8))
        .build();
  }

  private Response createProduct(int status) {
    node.entityManager().persist(new Product(key, "EUR", 100, 1));
    node.entityManager().flush();
    return run(status);
  }

  private long createdProducts() {
    return database.number("SELECT count(*) FROM product WHERE sku = '" + key + "'");
  }

  private void deleteRecord() {
    database.execute("DELETE FROM idempotency_record" + whereKey());
  }

  private String whereKey() {
    return " WHERE idempotency_key = '" + key + "'";
  }

  private static Received responseOfRun(int run) {
    return new Received(
        201,
        Map.of("Content-Type", List.of("application/json"), "Location", List.of("/orders/" + run)),
        "{\"id\":" + run + "}");
  }

  private static Received replayOfRun(int run) {
    Received first = responseOfRun(run);
    Map<String, List<String>> headers = new HashMap<>(first.headers());
    headers.put("Idempotent-Replayed", List.of("true"));
    return new Received(first.status(), headers, first.body());
  }

  private static void assertConflict(Received response, String code) {
    assertThat(response.status()).as(response.body()).isEqualTo(409);
    assertThat(problemType(response)).isEqualTo("/problems/" + code);
    assertThat(response.headers()).doesNotContainKeys("Idempotent-Replayed", "Location");
  }

  private static void assertKeyIsTaken(Received response) {
    assertConflict(response, KEY_TAKEN);
    assertThat(response.body()).doesNotContain("rotate");
  }

  private static String problemType(Received response) {
    return JsonText.object(response.body()).getString("type");
  }
}
