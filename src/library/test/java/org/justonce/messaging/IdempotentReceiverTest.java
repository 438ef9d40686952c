package org.justonce.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.PersistenceException;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.commitwatch.EffectTransaction;
import org.justonce.fixture.LoggedLines;
import org.justonce.fixture.Proxies;
import org.justonce.messaging.inbox.InboxStore;
import org.justonce.messaging.retry.StoreOutage;

/** Tests message delivery while the database is reachable but rejects statements. */
class IdempotentReceiverTest {
  private final RuntimeException inboxPermissionError = permissionError("inbox");

  @AutoClose private final LoggedLines log = new LoggedLines(StoreOutage.class);

  /** One action for each coming attempt, which runs before the message's handler. */
  private final Queue<Runnable> attemptHooks = new ArrayDeque<>();

  private IdempotentReceiver receiver = receiver(Optional.empty());
  private int handledCount;

  private IdempotentReceiver receiver(Optional<Duration> maxOutageWait) {
    InboxStore inbox =
        new FakeInboxStore() {
          @Override
          public boolean claim(Delivery delivery, boolean comparesBodies) {
            Optional.ofNullable(attemptHooks.poll()).ifPresent(Runnable::run);
            return true;
          }
        };
    // Each attempt has a new transaction, whatever became of the one before.
    TransactionSynchronizationRegistry alwaysActive =
        Proxies.of(
            TransactionSynchronizationRegistry.class,
            (proxy, method, arguments) ->
                method.getName().equals("getTransactionStatus") ? Status.STATUS_ACTIVE : null);
    return new TestedReceiver(inbox, new EffectTransaction(), maxOutageWait, alwaysActive);
  }

  private static RuntimeException permissionError(String table) {
    return new PersistenceException(
        new SQLException("ERROR: permission denied for table " + table, "42501"));
  }

  private void queueInboxFailures(RuntimeException... failures) {
    for (RuntimeException failure : failures) {
      attemptHooks.add(
          () -> {
            throw failure;
          });
    }
  }

  private void deliver(RuntimeException... handlerFailures) {
    Queue<RuntimeException> remainingFailures = new ArrayDeque<>(List.of(handlerFailures));
    try {
      receiver.receive(
          "payments",
          TestedReceiver.message(),
          delivery -> {
            if (!remainingFailures.isEmpty()) {
              throw remainingFailures.remove();
            }
            handledCount++;
          });
    } catch (DeliveryFailedException e) {
      throw (RuntimeException) e.failure();
    }
  }

  @Test
  @Tag("landing")
  void theCauseIsLoggedOnceForAllMessagesThatWaitAndAgainInTheNextOutage() {
    queueInboxFailures(inboxPermissionError, inboxPermissionError);
    attemptHooks.add(this::deliver);
    queueInboxFailures(inboxPermissionError, inboxPermissionError);
    deliver();

    assertThat(handledCount).isEqualTo(2);
    assertThat(log.messages())
        .singleElement()
        .asString()
        .contains("permission denied for table inbox", "42501")
        .doesNotContain("disk");

    queueInboxFailures(inboxPermissionError, inboxPermissionError);
    deliver();
    assertThat(log.messages()).hasSize(2);
  }

  @Test
  @Tag("landing")
  void eachNewCauseIsLogged() {
    queueInboxFailures(
        inboxPermissionError,
        inboxPermissionError,
        permissionError("payment"),
        new IllegalStateException("not set up"));
    deliver();

    assertThat(log.messages())
        .satisfiesExactly(
            line -> assertThat(line).contains("table inbox"),
            line -> assertThat(line).contains("table payment"),
            line -> assertThat(line).contains("not set up"));
  }

  @Test
  void theCauseIsLoggedOnceAndWithoutValuesWhenMessagesMayNotWait() {
    receiver = receiver(Optional.of(Duration.ZERO));
    SQLException batch = new BatchUpdateException("INSERT … ('secret')", "53100", new int[0]);
    batch.setNextException(new SQLException("No space left\n  Detail: secret", "53100"));

    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> deliver(new PersistenceException(batch))).hasCause(batch);
    }
    assertThat(log.messages())
        .singleElement()
        .asString()
        .contains("No space left")
        .doesNotContain("secret", "waits");
  }

  /** The cases are the errors of PostgreSQL, Derby, H2, and MariaDB or MySQL. */
  @ParameterizedTest
  @CsvSource({"42501,0", "42500,30000", "90096,90096", "42000,1142"})
  void aMissingPrivilegeIsRetriedWithinTheSameDelivery(String sqlState, int code) {
    deliver(new PersistenceException(new SQLException("denied", sqlState, code)));

    assertThat(handledCount).isEqualTo(1);
  }

  @Test
  @Tag("landing")
  void anEffectThatLosesItsConnectionRunsThreeTimesWhateverFailedBeforeIt() {
    RuntimeException lost = new PersistenceException(new SQLException("lost", "08006"));
    RuntimeException third = new PersistenceException(new SQLException("lost", "08006"));
    attemptHooks.add(() -> {});
    queueInboxFailures(lost);

    assertThatThrownBy(() -> deliver(lost, lost, third)).isSameAs(third);
    assertThat(handledCount).isZero();
  }

  @ParameterizedTest
  @CsvSource({"42501,new row violates row-level security policy", "42000,syntax", "23514,check"})
  void anSqlErrorCausedByTheHandlerFailsTheDelivery(String sqlState, String text) {
    RuntimeException fault = new PersistenceException(new SQLException(text, sqlState));

    assertThatThrownBy(() -> deliver(fault)).isSameAs(fault);
    assertThat(log.messages()).isEmpty();
  }
}
