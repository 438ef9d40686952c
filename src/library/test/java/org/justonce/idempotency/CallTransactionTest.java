package org.justonce.idempotency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.PersistenceException;
import jakarta.transaction.UserTransaction;
import java.lang.reflect.Field;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.LoggedLines;
import org.justonce.fixture.Proxies;
import org.justonce.idempotency.key.RecordId;
import org.justonce.idempotency.store.IdempotencyStore;
import org.justonce.idempotency.store.KeyClaim;
import org.justonce.idempotency.store.OperationNotWrittenException;
import org.justonce.idempotency.store.StoredAnswer;
import org.justonce.platform.ProblemException;
import org.justonce.problem.CommonProblem;
import org.justonce.sql.Database;

/** Tests what a caller is told when the database fails during its request. */
class CallTransactionTest {

  private final CallTransaction transaction = new CallTransaction();

  private void inject(String name, Object value) throws ReflectiveOperationException {
    Field field = CallTransaction.class.getDeclaredField(name);
    field.setAccessible(true);
    field.set(transaction, value);
  }

  /** These are the messages of Open Liberty, WildFly and Payara. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "com.ibm.websphere.ce.j2c.ConnectionWaitTimeoutException: Connection not available",
        "IJ000655: No managed connections available within configured blocking timeout",
        "In-use connections equal max-pool-size and expired max-wait-time."
      })
  void anExhaustedPoolIsAnOverload(String message) throws ReflectiveOperationException {
    inject("transaction", Proxies.of(UserTransaction.class, (proxy, method, arguments) -> null));
    inject("database", new Database());
    inject(
        "store",
        Proxies.of(
            IdempotencyStore.class,
            (proxy, method, arguments) -> {
              throw new PersistenceException(new SQLException(message));
            }));
    KeyClaim claim = KeyClaim.of(new RecordId("acme", "key"), null, null, Duration.ofDays(1));

    assertThatThrownBy(() -> transaction.claim(claim, false))
        .isInstanceOfSatisfying(
            ProblemException.class,
            rejection ->
                assertThat(rejection.problem().type()).isEqualTo(IdempotencyProblem.OVERLOADED));
  }

  @Test
  void aStatementThatTheDatabaseRejectsIsLoggedWithItsCause() throws ReflectiveOperationException {
    SQLException cause = new SQLException("it does not have a replica identity", "55000");
    inject("database", new Database());
    inject(
        "store",
        Proxies.of(
            IdempotencyStore.class,
            (proxy, method, arguments) -> {
              throw new OperationNotWrittenException(new PersistenceException(cause));
            }));
    KeyClaim claim = KeyClaim.of(new RecordId("acme", "key"), null, null, Duration.ofDays(1));
    StoredAnswer response = new StoredAnswer(201, List.of(), new byte[0]);

    try (LoggedLines log = new LoggedLines(CallTransaction.class)) {
      assertThatThrownBy(() -> transaction.complete(claim, response, false))
          .isInstanceOfSatisfying(
              ProblemException.class,
              rejection ->
                  assertThat(rejection.problem().type())
                      .isEqualTo(CommonProblem.STORE_UNAVAILABLE));
      assertThat(log.records())
          .singleElement()
          .satisfies(line -> assertThat(line.getThrown()).hasRootCauseMessage(cause.getMessage()));
    }
  }
}
