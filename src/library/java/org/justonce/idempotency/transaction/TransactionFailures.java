package org.justonce.idempotency.transaction;

import jakarta.inject.Inject;
import jakarta.persistence.PersistenceException;
import org.justonce.container.NodeSingleton;
import org.justonce.dialect.StoreFailure;
import org.justonce.idempotency.FailFastSwitch;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.idempotency.claim.PostponedWritesFailedException;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Database;
import org.justonce.platform.Log;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.sql.EmptyPool;

/**
 * Translates a failure in the transaction of a {@link KeyedRequest} into the problem for its
 * caller. It also logs the failure, and reports an unavailable database to the {@link
 * FailFastSwitch}.
 */
@NodeSingleton
public class TransactionFailures {

  private static final Log LOG = Log.of(TransactionFailures.class);

  @Inject private Database database;
  @Inject private FailFastSwitch failFast;

  /** Ends a series of failures. */
  void storeWorked() {
    failFast.storeWorked();
  }

  ProblemException ofClaim(Exception cause) {
    if (database.classify(cause) == StoreFailure.BUSY) {
      LOG.trace("Could not get a lock for an idempotency key in time", cause);
      return busy();
    }
    if (EmptyPool.isCauseOf(cause)) {
      return new ProblemException(IdempotencyProblem.OVERLOADED, "No database connection is free.");
    }
    LOG.warn("Cannot store an idempotency key", cause);
    return unavailable(cause);
  }

  ProblemException ofBegin(Exception cause) {
    LOG.warn("Cannot begin a transaction", cause);
    return unavailable(cause);
  }

  /**
   * Whether another request has changed the rows that the operation read without a lock. An
   * operation that offers a {@code SecondAttempt} writes its updates so that they violate a CHECK
   * constraint in that case, for example by a negative stock. Any other violation just fails again
   * in that attempt.
   */
  boolean isLostRace(PostponedWritesFailedException failure) {
    return database.violatesCheck(failure);
  }

  /**
   * Maps the failure of SQL that the operation has postponed until its response is stored. Only an
   * outage of the whole database counts towards the fail-fast switch.
   */
  ProblemException ofOperation(PostponedWritesFailedException cause) {
    if (database.isNoFaultOfTheWork(cause) || database.mayBeOfOneTable(cause)) {
      LOG.warn("Cannot write an operation", cause);
      return new ProblemException(
          CommonProblem.STORE_UNAVAILABLE,
          "The database did not save the request. The server's log names the cause.");
    }
    return switch (database.classify(cause)) {
      case BUSY -> busy();
      case UNAVAILABLE -> {
        LOG.warn("Cannot store an answer", cause);
        yield unavailable(cause);
      }
      case OTHER -> {
        Problem problem = Problem.of(CommonProblem.INTERNAL_ERROR, "The operation failed.");
        LOG.error("Operation failed: " + problem.instance(), cause);
        yield new ProblemException(problem);
      }
    };
  }

  ProblemException ofStoringResponse(PersistenceException cause) {
    LOG.warn("Cannot store an answer", cause);
    return switch (database.classify(cause)) {
      case BUSY -> busy();
      case UNAVAILABLE -> unavailable(cause);
      case OTHER ->
          new ProblemException(CommonProblem.INTERNAL_ERROR, "The answer could not be stored.");
    };
  }

  ProblemException ofCommit(Exception cause) {
    if (database.classify(cause) == StoreFailure.UNAVAILABLE) {
      noteFailure(cause);
    }
    LOG.warn(
        "A commit failed, or the database connection was lost during it; a retry with the same key finds out what happened",
        cause);
    return new ProblemException(
        IdempotencyProblem.OUTCOME_UNKNOWN, "The database did not confirm the commit.");
  }

  static ProblemException unsafeSetup() {
    return new ProblemException(
        CommonProblem.INTERNAL_ERROR,
        "The server is not set up to commit this operation safely. Its log says what to change.");
  }

  static ProblemException successRolledBack() {
    return new ProblemException(
        CommonProblem.INTERNAL_ERROR, "The transaction of the operation was rolled back.");
  }

  static ProblemException keyTakenOver() {
    return new ProblemException(
        IdempotencyProblem.REQUEST_IN_PROGRESS, "Another request is using the key now.");
  }

  static ProblemException effectUnknown() {
    return new ProblemException(
        CommonProblem.EFFECT_UNKNOWN,
        "The operation was rolled back, but had saved something by itself before.");
  }

  private static ProblemException busy() {
    return new ProblemException(CommonProblem.BUSY, "Could not get a lock in time.");
  }

  private ProblemException unavailable(Exception cause) {
    noteFailure(cause);
    return new ProblemException(
        CommonProblem.IDEMPOTENCY_UNAVAILABLE, "The server cannot check idempotency keys.");
  }

  private void noteFailure(Exception cause) {
    if (!EmptyPool.isCauseOf(cause)) {
      failFast.storeFailed();
    }
  }
}
