package org.justonce.idempotency;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.persistence.PersistenceException;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.container.NodeSingleton;
import org.justonce.container.SetupException;
import org.justonce.dialect.StoreFailure;
import org.justonce.idempotency.key.RecordId;
import org.justonce.idempotency.store.IdempotencyStore;
import org.justonce.idempotency.store.KeyClaim;
import org.justonce.idempotency.store.OperationNotWrittenException;
import org.justonce.idempotency.store.StoredAnswer;
import org.justonce.log.Log;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.problem.CommonProblem;
import org.justonce.sql.Database;
import org.justonce.sql.EmptyPool;
import org.justonce.transaction.MixedResources;

/**
 * The transaction of the calling thread's protected call, in which the operation works: begun with
 * the claim, ended here and nowhere else. Says what its failures mean to the caller.
 */
@NodeSingleton
class CallTransaction {

  private static final Log LOG = Log.of(CallTransaction.class);

  @Resource private UserTransaction transaction;
  @Inject private IdempotencyStore store;
  @Inject private Database database;
  @Inject private FailFastSwitch failFast;

  @Inject
  @ConfigProperty(name = "justonce.idempotency.claim-wait", defaultValue = "PT0.1S")
  private Duration claimWait;

  /**
   * Claims the key, unless a look before finds it answered. After {@code Claimed} the operation's
   * transaction is active: the one of the claim, or for a lease, which is committed first, a new
   * one.
   *
   * @param look whether to look before, which is cheaper for a key that is answered
   * @throws ProblemException 503 {@code busy}, {@code overloaded} or {@code
   *     idempotency-unavailable}
   */
  IdempotencyStore.ClaimResult claim(KeyClaim claim, boolean look) {
    try {
      if (look) {
        Optional<IdempotencyStore.ClaimResult.Completed> answered = find(claim.id());
        if (answered.isPresent()) {
          failFast.storeWorked();
          return answered.get();
        }
      }
      if (!look || store.finderWithoutTransaction().isPresent()) {
        transaction.begin();
      }
      IdempotencyStore.ClaimResult result = store.claim(claim, claimWait);
      if (result instanceof IdempotencyStore.ClaimResult.Claimed && claim.isLeased()) {
        transaction.commit();
        transaction.begin();
      }
      failFast.storeWorked();
      return result;
    } catch (PersistenceException
        | SystemException
        | NotSupportedException
        | RollbackException
        | HeuristicMixedException
        | HeuristicRollbackException e) {
      if (database.classify(e) == StoreFailure.BUSY) {
        LOG.trace("Could not get a lock for an idempotency key in time", e);
        throw new ProblemException(CommonProblem.BUSY, "Could not get a lock in time.");
      }
      if (EmptyPool.isCauseOf(e)) {
        throw new ProblemException(
            IdempotencyProblem.OVERLOADED, "No database connection is free.");
      }
      LOG.warn("Cannot store an idempotency key", e);
      throw unavailable(e);
    }
  }

  /** Begins the transaction if the store needs one for this. */
  private Optional<IdempotencyStore.ClaimResult.Completed> find(RecordId key)
      throws SystemException, NotSupportedException {
    var finder = store.finderWithoutTransaction();
    if (finder.isPresent()) {
      return finder.get().apply(key);
    }
    transaction.begin();
    return store.find(key);
  }

  /** Whether what the operation has done can still be committed. */
  boolean isActive() {
    try {
      return transaction.getStatus() == Status.STATUS_ACTIVE;
    } catch (SystemException e) {
      throw unknown(e);
    }
  }

  /**
   * Begins anew after a rollback.
   *
   * @throws ProblemException 503 {@code idempotency-unavailable}
   */
  void begin() {
    try {
      transaction.begin();
    } catch (SystemException | NotSupportedException e) {
      LOG.warn("Cannot begin a transaction", e);
      throw unavailable(e);
    }
  }

  /**
   * Records the answer and commits.
   *
   * @param isOptimistic whether the operation expects that its postponed writes may be rejected
   * @return whether the claim still held the key; if not, everything is rolled back
   * @throws OperationNotWrittenException if the writes of an optimistic operation are rejected
   * @throws ProblemException 503 {@code outcome-unknown}, {@code busy}, {@code
   *     idempotency-unavailable}, {@code store-unavailable}; 500 {@code internal-error}
   */
  boolean complete(KeyClaim claim, StoredAnswer answer, boolean isOptimistic) {
    return commitAfter(() -> store.complete(claim, answer), isOptimistic);
  }

  /**
   * Frees the key and commits. Rolls back if the claim has lost the key.
   *
   * @throws ProblemException as {@link #complete} does
   */
  void releaseAndCommit(KeyClaim claim) {
    commitAfter(() -> store.release(claim), false);
  }

  private boolean commitAfter(BooleanSupplier endClaim, boolean isOptimistic) {
    try {
      if (!endClaim.getAsBoolean()) {
        rollBack();
        return false;
      }
      MixedResources.requireNoMoreThan(1);
    } catch (SetupException e) {
      rollBack();
      throw new ProblemException(
          CommonProblem.INTERNAL_ERROR,
          "The server is not set up to commit this operation safely. Its log says what to change.");
    } catch (OperationNotWrittenException e) {
      throw isOptimistic && database.violatesCheck(e) ? e : operationFailed(e);
    } catch (PersistenceException e) {
      LOG.warn("Cannot store an answer", e);
      throw switch (database.classify(e)) {
        case BUSY -> new ProblemException(CommonProblem.BUSY, "Could not get a lock in time.");
        case UNAVAILABLE -> unavailable(e);
        case OTHER ->
            new ProblemException(CommonProblem.INTERNAL_ERROR, "The answer could not be stored.");
      };
    }
    try {
      transaction.commit();
      return true;
    } catch (RollbackException
        | HeuristicMixedException
        | HeuristicRollbackException
        | SystemException e) {
      throw unknown(e);
    }
  }

  /**
   * Gives a leased key back, in a transaction of its own. If that fails, the key is free when its
   * lease is over.
   */
  void release(KeyClaim claim) {
    try {
      transaction.begin();
      store.release(claim);
      transaction.commit();
    } catch (PersistenceException
        | SystemException
        | NotSupportedException
        | RollbackException
        | HeuristicMixedException
        | HeuristicRollbackException e) {
      LOG.warn("Cannot release a leased key; it is free when its lease ends", e);
      rollBack();
    }
  }

  /** Rolls back what is still open, if anything is. */
  void rollBack() {
    try {
      if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
        transaction.rollback();
      }
    } catch (SystemException | IllegalStateException e) {
      LOG.warn("Cannot roll back a transaction", e);
    }
  }

  /** As if the operation itself had met the failure; but a lost database has lost the key, too. */
  private ProblemException operationFailed(PersistenceException cause) {
    if (database.isNoFaultOfTheWork(cause) || database.mayBeOfOneTable(cause)) {
      LOG.warn("Cannot write an operation", cause);
      return new ProblemException(
          CommonProblem.STORE_UNAVAILABLE,
          "The database did not save the request. The server's log names the cause.");
    }
    return switch (database.classify(cause)) {
      case BUSY -> new ProblemException(CommonProblem.BUSY, "Could not get a lock in time.");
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

  private ProblemException unavailable(Exception cause) {
    noteFailure(cause);
    return new ProblemException(
        CommonProblem.IDEMPOTENCY_UNAVAILABLE, "The server cannot check idempotency keys.");
  }

  private ProblemException unknown(Exception cause) {
    if (database.classify(cause) == StoreFailure.UNAVAILABLE) {
      noteFailure(cause);
    }
    LOG.warn(
        "A commit failed, or the database connection was lost during it; a retry with the same key finds out what happened",
        cause);
    return new ProblemException(
        IdempotencyProblem.OUTCOME_UNKNOWN, "The database did not confirm the commit.");
  }

  private void noteFailure(Exception cause) {
    if (!EmptyPool.isCauseOf(cause)) {
      failFast.storeFailed();
    }
  }
}
