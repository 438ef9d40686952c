package org.justonce.platform;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.commitwatch.CommitWatch;
import org.justonce.container.NodeSingleton;
import org.justonce.dialect.SqlFailures;
import org.justonce.dialect.StoreFailure;

/**
 * Tells whether a request that has failed may be sent again without harm. Its operation (the REST
 * resource method) may commit something before it fails: in a transaction of its own, or without
 * any.
 */
@NodeSingleton
public class EffectCheck {

  private static final String ON_FAILURE = OnFailure.class.getName();
  private static final String WATCHED_OPERATION = CommitWatch.WatchedOperation.class.getName();

  /** Source: RFC 9110, section 9.2.2, and RFC 5789. */
  private static final Set<String> NON_IDEMPOTENT_METHODS = Set.of("POST", "PATCH");

  /** What happens to the changes that an operation has made when the operation fails. */
  public enum OnFailure {
    /** The operation's transaction is rolled back. Commits of other transactions remain. */
    ROLLED_BACK,
    /** The idempotency key makes a retry harmless, whatever the operation has done. */
    REPEATABLE,
    /** The effects may remain. */
    UNKNOWN
  }

  @Inject private CommitWatch commitWatch;

  /** Whether the application declares that all its effects are in container transactions. */
  @Inject
  @ConfigProperty(name = "justonce.idempotency.effects-in-transactions", defaultValue = "false")
  private boolean effectsInTransactions;

  /** For the container. */
  EffectCheck() {}

  EffectCheck(CommitWatch commitWatch, boolean effectsInTransactions) {
    this.commitWatch = commitWatch;
    this.effectsInTransactions = effectsInTransactions;
  }

  /** Records what happens to the effects of the request's operation if it fails. */
  public static void expect(HttpServletRequest request, OnFailure onFailure) {
    request.setAttribute(ON_FAILURE, onFailure);
  }

  /** Records that the request has reached its operation. An earlier failure has no effect. */
  public void operationBegins(HttpServletRequest request) {
    if (NON_IDEMPOTENT_METHODS.contains(request.getMethod())) {
      request.setAttribute(WATCHED_OPERATION, commitWatch.begin());
    }
  }

  /** Like {@link #isRepeatable(HttpServletRequest, Throwable)}, without a known exception. */
  public boolean isRepeatable(HttpServletRequest request) {
    return isRepeatable(request, null);
  }

  /**
   * Whether the failed request can be sent again without taking effect twice. Always true for
   * idempotent HTTP methods.
   *
   * <p>Transaction: none is used. Transactions that the idempotency filter has begun for the
   * request may still be open, and count as rolled back.
   *
   * @param thrown the operation's exception; may be null
   */
  public boolean isRepeatable(HttpServletRequest request, Throwable thrown) {
    if (!(request.getAttribute(WATCHED_OPERATION)
        instanceof CommitWatch.WatchedOperation operation)) {
      return true;
    }
    return switch (onFailure(request)) {
      case ROLLED_BACK ->
          !operation.hasCommittedSeparately()
              && (effectsInTransactions || !operation.hasRunWithoutTransaction())
              && !isCommitOutcomeUnknown(thrown);
      case REPEATABLE -> true;
      case UNKNOWN -> false;
    };
  }

  /** Whether the transaction manager reports a commit whose outcome it does not know. */
  static boolean isCommitOutcomeUnknown(Throwable thrown) {
    for (Throwable t = thrown; t != null && !t.equals(t.getCause()); t = t.getCause()) {
      if (t instanceof HeuristicMixedException
          || t instanceof HeuristicRollbackException
          || t instanceof SystemException
          || hasSuppressedConnectionLoss(t)) {
        return true;
      }
    }
    return false;
  }

  /** WildFly reports every failed commit as a rollback, with the cause as suppressed exception. */
  private static boolean hasSuppressedConnectionLoss(Throwable thrown) {
    return thrown instanceof RollbackException
        && Stream.of(thrown.getSuppressed())
            .anyMatch(reason -> SqlFailures.classify(reason) == StoreFailure.UNAVAILABLE);
  }

  /** The value given to {@link #expect}, or else the configured default. */
  private OnFailure onFailure(HttpServletRequest request) {
    return Objects.requireNonNullElse(
        (OnFailure) request.getAttribute(ON_FAILURE),
        effectsInTransactions ? OnFailure.ROLLED_BACK : OnFailure.UNKNOWN);
  }
}
