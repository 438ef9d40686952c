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
import org.justonce.platform.EffectCheck.OnFailure;

class EffectCheckTest {

  private static final String OUTER = "the layer's";

  private final List<Synchronization> synchronizations = new ArrayList<>();
  private final CommitWatch commits = new CommitWatch(transactions());

  /** The key of the thread's current transaction; null if there is none. */
  private String transaction = OUTER;

  private TransactionSynchronizationRegistry transactions() {
    return Proxies.of(
        TransactionSynchronizationRegistry.class,
        (registry, invoked, arguments) ->
            switch (invoked.getName()) {
              case "getTransactionKey" -> transaction;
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

  private void workIn(String other, int outcome) {
    transaction = other;
    commits.recordCall();
    synchronizations.forEach(listener -> listener.afterCompletion(outcome));
    synchronizations.clear();
    transaction = OUTER;
  }

  @Test
  void aRequestThatFailsBeforeItsOperationIsRepeatable() {
    assertThat(new EffectCheck(commits, false).isRepeatable(request("POST"))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET", "PUT", "DELETE"})
  void anIdempotentMethodCanBeSentAgainWhateverItHasDone(String method) {
    EffectCheck effect = new EffectCheck(commits, false);
    HttpServletRequest request = request(method);
    effect.operationBegins(request);
    workIn("another", Status.STATUS_COMMITTED);
    assertThat(effect.isRepeatable(request)).isTrue();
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
  void theRequestsExpectationDecidesAndTheSettingIsTheDefault(
      OnFailure onFailure, boolean commitsSeparately, boolean repeatable) {
    EffectCheck effect = new EffectCheck(commits, true);
    HttpServletRequest request = request("POST");
    if (onFailure != null) {
      EffectCheck.expect(request, onFailure);
    }
    effect.operationBegins(request);
    workIn("another", commitsSeparately ? Status.STATUS_COMMITTED : Status.STATUS_ROLLEDBACK);
    assertThat(effect.isRepeatable(request)).isEqualTo(repeatable);
  }

  @Test
  void withoutExpectationOrSettingARequestIsNotRepeatable() {
    EffectCheck effect = new EffectCheck(commits, false);
    HttpServletRequest request = request("PATCH");
    effect.operationBegins(request);
    assertThat(effect.isRepeatable(request)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void workWithoutATransactionIsRepeatableOnlyWithTheSetting(boolean effectsInTransactions) {
    EffectCheck effect = new EffectCheck(commits, effectsInTransactions);
    HttpServletRequest request = request("POST");
    EffectCheck.expect(request, OnFailure.ROLLED_BACK);
    effect.operationBegins(request);
    workIn(null, Status.STATUS_NO_TRANSACTION);
    assertThat(effect.isRepeatable(request)).isEqualTo(effectsInTransactions);
  }

  @Test
  void theOperationsOwnTransactionIsNoSeparateCommit() {
    CommitWatch.WatchedOperation operation = commits.begin();
    workIn(OUTER, Status.STATUS_COMMITTED);
    assertThat(operation.hasCommitted()).isFalse();
  }

  @Test
  void onlyAConnectionLostDuringCommitLeavesTheOutcomeUnknown() {
    Throwable lost = new HeuristicMixedException("commit failed");
    lost.initCause(new SQLException("the connection is gone", "08006"));
    assertThat(EffectCheck.isCommitOutcomeUnknown(new TransactionalException("failed", lost)))
        .isTrue();
    assertThat(EffectCheck.isCommitOutcomeUnknown(lost.getCause())).isFalse();
    assertThat(EffectCheck.isCommitOutcomeUnknown(new RollbackException("timed out"))).isFalse();
  }

  @Test
  void unknownCommitOutcomesOfPayaraAndWildFlyAreRecognised() {
    assertThat(EffectCheck.isCommitOutcomeUnknown(new SystemException())).isTrue();

    RollbackException failed = new RollbackException();
    failed.addSuppressed(new Exception(new SQLException("refused", "23505")));
    assertThat(EffectCheck.isCommitOutcomeUnknown(failed)).isFalse();
    failed.addSuppressed(new Exception(new SQLException("gone", "08006")));
    assertThat(EffectCheck.isCommitOutcomeUnknown(failed)).isTrue();
  }
}
