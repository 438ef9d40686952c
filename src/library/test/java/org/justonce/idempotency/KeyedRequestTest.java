package org.justonce.idempotency;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.PersistenceException;
import jakarta.ws.rs.core.Response;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.JsonText;
import org.justonce.fixture.LoggedLines;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.Proxies;
import org.justonce.fixture.TestDatabase;
import org.justonce.http.SecondAttempt;
import org.justonce.idempotency.FakeExchange.Received;
import org.justonce.idempotency.claim.IdempotencyStore;
import org.justonce.idempotency.claim.PostponedWritesFailedException;
import org.justonce.idempotency.transaction.TransactionFailures;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Problem;
import org.justonce.problem.AnswerException;

/** Tests what a caller is told when the database fails during its request. */
@OnEachDatabase
@ExtendWith(FakeJaxRsRuntime.class)
class KeyedRequestTest {

  private final String key = UUID.randomUUID().toString();
  private TestDatabase database;

  @BeforeEach
  void useDatabase(TestDatabase testDatabase) {
    database = testDatabase;
  }

  /** These are the messages of Open Liberty, WildFly and Payara. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "com.ibm.websphere.ce.j2c.ConnectionWaitTimeoutException: Connection not available",
        "IJ000655: No managed connections available within configured blocking timeout",
        "In-use connections equal max-pool-size and expired max-wait-time."
      })
  void anExhaustedPoolIsAnOverload(String message) {
    TestedNode node = failingOnce("claim", new PersistenceException(new SQLException(message)));

    Received response = node.send(request(), KeyedRequestTest::created);

    assertThat(JsonText.object(response.body()).getString("type"))
        .isEqualTo("/problems/" + IdempotencyProblem.OVERLOADED.code());
  }

  @Test
  void aStatementThatTheDatabaseRejectsIsLoggedWithItsCause() {
    SQLException cause = new SQLException("it does not have a replica identity", "55000");
    TestedNode node = failingPostponedWrites(cause);

    try (LoggedLines log = new LoggedLines(TransactionFailures.class)) {
      assertThatThrownBy(() -> node.send(request(), KeyedRequestTest::created))
          .isInstanceOfSatisfying(
              AnswerException.class,
              rejection ->
                  assertThat(((Problem) rejection.getResponse().getEntity()).type())
                      .isEqualTo(CommonProblem.STORE_UNAVAILABLE));
      assertThat(log.records())
          .singleElement()
          .satisfies(line -> assertThat(line.getThrown()).hasRootCauseMessage(cause.getMessage()));
    }
  }

  @Test
  void postponedWritesThatLoseARaceGiveWayToTheSecondAttempt() {
    TestedNode node = failingPostponedWrites(new SQLException("a check is violated", "23514"));
    FakeExchange first = request();
    SecondAttempt.offer(
        first.servletRequest(),
        () ->
            Response.status(200)
                .type("application/json")
                .entity(JsonText.object("{\"attempt\":2}"))
                .build());

    Received response = node.send(first, KeyedRequestTest::created);
    Received replay = new TestedNode(database).send(request(), KeyedRequestTest::created);

    assertThat(response.status()).isEqualTo(200);
    assertThat(response.body()).isEqualTo("{\"attempt\":2}");
    assertThat(response.headers()).doesNotContainKey("Idempotent-Replayed");
    assertThat(replay.body()).isEqualTo(response.body());
  }

  private TestedNode failingPostponedWrites(SQLException cause) {
    return failingOnce(
        "complete", new PostponedWritesFailedException(new PersistenceException(cause)));
  }

  private TestedNode failingOnce(String storeMethod, PersistenceException failure) {
    AtomicBoolean hasFailed = new AtomicBoolean();
    return new TestedNode(
        database,
        store ->
            Proxies.of(
                IdempotencyStore.class,
                (proxy, method, arguments) -> {
                  if (method.getName().equals(storeMethod) && !hasFailed.getAndSet(true)) {
                    throw failure;
                  }
                  return method.invoke(store, arguments);
                }));
  }

  private FakeExchange request() {
    return new FakeExchange(key, "POST", "/orders", "{}");
  }

  private static Response created() {
    return Response.status(201).type("application/json").entity("{}".getBytes(UTF_8)).build();
  }
}
