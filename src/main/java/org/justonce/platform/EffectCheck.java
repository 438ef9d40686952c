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

/**
 * Tells whether a request that has failed may be sent again without harm. An operation may commit
 * something before it fails: in a transaction of its own, or without any.
 */
@NodeSingleton
public class EffectCheck {

  /** Source: RFC 9110, section 9.2.2, and RFC 5789. */
  private static final Set<String> NOT_IDEMPOTENT = Set.of("POST", "PATCH");

  /** What becomes of an operation that fails. */
  public enum OnFailure {
    /**
     * The transaction in which it works is rolled back. What it has committed in another one
     * stands.
     */
    ROLLED_BACK,
    /** Its idempotency key keeps a repetition from doing harm, whatever it has done. */
    REPEATABLE,
    /** Nothing is known to undo what it has done. */
    UNKNOWN
  }

  @Inject private CommitWatch commits;

  /** Whether the application says that it changes nothing but in the container's transactions. */
  @Inject
  @ConfigProperty(name = "justonce.idempotency.effects-in-transactions", defaultValue = "false")
  private boolean inTransactions;

  /** For the container. */
  EffectCheck() {}

  /** With the given watch, and the given word of the application. */
  EffectCheck(CommitWatch commits, boolean inTransactions) {
    this.commits = commits;
    this.inTransactions = inTransactions;
  }

  /** Notes what becomes of the request's operation if it fails. */
  public static void expect(HttpServletRequest request, OnFailure onFailure) {
    RequestState.of(request).onFailure = onFailure;
  }

  /** Notes that the request has reached its operation. What fails before has no effect. */
  public void operationBegins(HttpServletRequest request) {
    if (NOT_IDEMPOTENT.contains(request.getMethod())) {
      RequestState.of(request).operation = commits.begin();
    }
  }

  /** As {@link #isRepeatable(HttpServletRequest, Throwable)}, whatever was thrown. */
  public boolean isRepeatable(HttpServletRequest request) {
    return isRepeatable(request, null);
  }

  /**
   * Whether the request, which has failed, can be sent again without taking effect twice. True also
   * for methods that are idempotent by themselves.
   *
   * <p>Transaction: none is used. Those that this layer has begun for the request may still be
   * open, and count as rolled back.
   *
   * @param thrown by the operation; null for nothing
   */
  public boolean isRepeatable(HttpServletRequest request, Throwable thrown) {
    CommitWatch.Watched operation = RequestState.of(request).operation;
    if (operation == null) {
      return true;
    }
    return switch (onFailure(request)) {
      case ROLLED_BACK ->
          !operation.hasCommitted()
              && (inTransactions || !operation.hasWorkedOutside())
              && !wasLostDuringCommit(thrown);
      case REPEATABLE -> true;
      case UNKNOWN -> false;
    };
  }

  /** So says the transaction manager, which cannot tell what has become of it. */
  static boolean wasLostDuringCommit(Throwable thrown) {
    for (Throwable t = thrown; t != null && t != t.getCause(); t = t.getCause()) {
      if (t instanceof HeuristicMixedException
          || t instanceof HeuristicRollbackException
          || t instanceof SystemException
          || hidesALostConnection(t)) {
        return true;
      }
    }
    return false;
  }

  /** WildFly calls each commit that has failed a rollback, and tells why only on the side. */
  private static boolean hidesALostConnection(Throwable thrown) {
    return thrown instanceof RollbackException
        && Stream.of(thrown.getSuppressed())
            .anyMatch(reason -> SqlFailures.classify(reason) == StoreFailure.UNAVAILABLE);
  }

  /** Unless a layer has noted it, the application's word counts. */
  private OnFailure onFailure(HttpServletRequest request) {
    return Objects.requireNonNullElse(
        RequestState.of(request).onFailure,
        inTransactions ? OnFailure.ROLLED_BACK : OnFailure.UNKNOWN);
  }
}
