package org.justonce.platform;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.TransactionalException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.commitwatch.CommitWatch;
import org.justonce.fixture.Proxies;
import org.justonce.platform.EffectCheck.OnFailure;

/** Tests when a failed request is repeatable, that is, safe to retry without a second effect. */
class EffectCheckTest {

  private static final String REQUEST_TRANSACTION = "the layer's";

  private final List<Synchronization> synchronizations = new ArrayList<>();
  private final CommitWatch commitWatch = new CommitWatch(stubRegistry());

  /** The key of the thread's current transaction; null if there is none. */
  private String currentTransactionKey = REQUEST_TRANSACTION;

  private TransactionSynchronizationRegistry stubRegistry() {
    return Proxies.of(
        TransactionSynchronizationRegistry.class,
        (registry, invoked, arguments) ->
            switch (invoked.getName()) {
              case "getTransactionKey" -> currentTransactionKey;
              case "registerInterposedSynchronization" -> {
                synchronizations.add((Synchronization) arguments[0]);
                yield null;
              }
              default -> throw new UnsupportedOperationException(invoked.getName());
            });
  }

  private static HttpServletRequest request(String method) {
    Map<Object, Object> attributes = new HashMap<>();
    return Proxies.of(
        HttpServletRequest.class,
        (request, invoked, arguments) ->
            switch (invoked.getName()) {
              case "setAttribute" -> attributes.put(arguments[0], arguments[1]);
              case "getAttribute" -> attributes.get(arguments[0]);
              case "getMethod" -> method;
              default -> throw new UnsupportedOperationException(invoked.getName());
            });
  }

  private void simulateBeanCall(String transactionKey, int outcome) {
    currentTransactionKey = transactionKey;
    commitWatch.recordCall();
    synchronizations.forEach(listener -> listener.afterCompletion(outcome));
    synchronizations.clear();
    currentTransactionKey = REQUEST_TRANSACTION;
  }

  @Test
  void aRequestThatFailsBeforeItsOperationIsRepeatable() {
    assertThat(new EffectCheck(commitWatch, false).isRepeatable(request("POST"))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET", "PUT", "DELETE"})
  void anIdempotentMethodCanBeSentAgainWhateverItHasDone(String method) {
    EffectCheck check = new EffectCheck(commitWatch, false);
    HttpServletRequest request = request(method);
    check.operationBegins(request);
    simulateBeanCall("another", Status.STATUS_COMMITTED);
    assertThat(check.isRepeatable(request)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "ROLLED_BACK, false, true",
    "ROLLED_BACK, true, false",
    "REPEATABLE, true, true",
    "UNKNOWN, false, false",
    ", false, true",
    ", true, false"
  })
  void theDeclaredOnFailureModeOverridesTheDefault(
      OnFailure onFailure, boolean commitsSeparately, boolean repeatable) {
    EffectCheck check = new EffectCheck(commitWatch, true);
    HttpServletRequest request = request("POST");
    if (onFailure != null) {
      EffectCheck.expect(request, onFailure);
    }
    check.operationBegins(request);
    simulateBeanCall(
        "another", commitsSeparately ? Status.STATUS_COMMITTED : Status.STATUS_ROLLEDBACK);
    assertThat(check.isRepeatable(request)).isEqualTo(repeatable);
  }

  @Test
  void aStartedOperationIsNotRepeatableByDefault() {
    EffectCheck check = new EffectCheck(commitWatch, false);
    HttpServletRequest request = request("PATCH");
    check.operationBegins(request);
    assertThat(check.isRepeatable(request)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void workWithoutATransactionIsRepeatableOnlyIfEffectsAreDeclaredTransactional(
      boolean effectsInTransactions) {
    EffectCheck check = new EffectCheck(commitWatch, effectsInTransactions);
    HttpServletRequest request = request("POST");
    EffectCheck.expect(request, OnFailure.ROLLED_BACK);
    check.operationBegins(request);
    simulateBeanCall(null, Status.STATUS_NO_TRANSACTION);
    assertThat(check.isRepeatable(request)).isEqualTo(effectsInTransactions);
  }

  @Test
  void theOperationsOwnTransactionIsNoSeparateCommit() {
    CommitWatch.WatchedOperation operation = commitWatch.begin();
    simulateBeanCall(REQUEST_TRANSACTION, Status.STATUS_COMMITTED);
    assertThat(operation.hasCommittedSeparately()).isFalse();
  }

  @Test
  void aLostConnectionLeavesTheOutcomeUnknownOnlyDuringCommit() {
    Throwable commitFailure = new HeuristicMixedException("commit failed");
    commitFailure.initCause(new SQLException("the connection is gone", "08006"));
    assertThat(
            EffectCheck.isCommitOutcomeUnknown(new TransactionalException("failed", commitFailure)))
        .isTrue();
    assertThat(EffectCheck.isCommitOutcomeUnknown(commitFailure.getCause())).isFalse();
    assertThat(EffectCheck.isCommitOutcomeUnknown(new RollbackException("timed out"))).isFalse();
  }

  @Test
  void unknownCommitOutcomesOfPayaraAndWildFlyAreRecognised() {
    assertThat(EffectCheck.isCommitOutcomeUnknown(new SystemException())).isTrue();

    RollbackException rollback = new RollbackException();
    rollback.addSuppressed(new Exception(new SQLException("refused", "23505")));
    assertThat(EffectCheck.isCommitOutcomeUnknown(rollback)).isFalse();
    rollback.addSuppressed(new Exception(new SQLException("gone", "08006")));
    assertThat(EffectCheck.isCommitOutcomeUnknown(rollback)).isTrue();
  }
}
