package org.justonce.idempotency.transaction;

import jakarta.persistence.PersistenceException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.justonce.commitwatch.MixedResources;
import org.justonce.container.SetupException;
import org.justonce.http.LockedRows;
import org.justonce.http.SecondAttempt;
import org.justonce.idempotency.IdempotencyFilter;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.ResponseRecorder;
import org.justonce.idempotency.claim.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.claim.KeyClaim;
import org.justonce.idempotency.claim.PostponedWritesFailedException;
import org.justonce.idempotency.key.Fingerprint;
import org.justonce.idempotency.operation.ApiOutcome;
import org.justonce.idempotency.operation.OperationPolicy;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.idempotency.replay.StoredStatus;
import org.justonce.idempotency.response.FinishedResponse;
import org.justonce.idempotency.response.PendingResponse;
import org.justonce.platform.EffectCheck;
import org.justonce.platform.EffectCheck.OnFailure;
import org.justonce.platform.Log;
import org.justonce.platform.ProblemException;
import org.justonce.throttle.FairQueue;

/**
 * One request with an idempotency key, and the transaction in which its operation runs. That
 * transaction begins and ends in this class only:
 *
 * <ol>
 *   <li>{@link #claim} begins it and inserts the record. {@link IdempotencyFilter} calls it before
 *       the operation.
 *   <li>{@link #complete} stores the response, and commits it with the operation's effect. {@link
 *       ResponseRecorder} calls it before the first byte is sent.
 *   <li>{@link #release} rolls back what is still open, and gives up the key and the permit. It
 *       runs at the end of the request at the latest, whatever has happened.
 * </ol>
 *
 * <p>Only the request's thread uses it.
 */
public final class KeyedRequest {

  private static final Log LOG = Log.of(KeyedRequest.class);
  private static final String ATTRIBUTE = KeyedRequest.class.getName();

  private final NodeServices node;
  private final UserTransaction transaction;
  private final HttpServletRequest request;
  private final OperationPolicy operation;
  private final KeyClaim claim;
  private final PendingResponse response = new PendingResponse();

  private FairQueue.Permit permit;
  private long admittedAtNanos;
  private boolean isReleased;

  /** Whether the database may have a committed lease, which a rollback would not remove. */
  private boolean holdsLease;

  /** The caller has entered the claim among the node's running keys. */
  public KeyedRequest(
      NodeServices node, HttpServletRequest request, OperationPolicy operation, KeyClaim claim) {
    this.node = node;
    this.transaction = node.transaction;
    this.request = request;
    this.operation = operation;
    this.claim = claim;
  }

  /** Returns the keyed request from its successful claim until its release, and else empty. */
  public static Optional<KeyedRequest> of(HttpServletRequest request) {
    return request.getAttribute(ATTRIBUTE) instanceof KeyedRequest keyed && !keyed.isReleased
        ? Optional.of(keyed)
        : Optional.empty();
  }

  public RecordId key() {
    return claim.id();
  }

  /** The operation's response, which decides whether the transaction may commit. */
  public PendingResponse response() {
    return response;
  }

  /**
   * Waits for a permit, and claims the key. After {@code Claimed} the operation's transaction is
   * active. After any other result or an exception, this request is released.
   *
   * @throws ProblemException 429 {@code rate-limited}; 503 {@code overloaded}, {@code busy} or
   *     {@code idempotency-unavailable}
   */
  public ClaimResult claim() {
    takePermit();
    boolean isClaimed = false;
    try {
      EffectCheck.expect(request, claim.isLeased() ? OnFailure.REPEATABLE : OnFailure.ROLLED_BACK);
      long askedAtNanos = System.nanoTime();
      ClaimResult result = beginAndClaim(node.completedKeys.mayHave(key()));
      switch (result) {
        case ClaimResult.Claimed _ -> holdKey();
        case ClaimResult.Completed(var fingerprint, var stored, var remaining) ->
            cache(fingerprint, stored, remaining, askedAtNanos);
        case ClaimResult.Running _, ClaimResult.Expired _, ClaimResult.Abandoned _ -> {}
      }
      isClaimed = result instanceof ClaimResult.Claimed;
      return result;
    } finally {
      if (!isClaimed) {
        release();
      }
    }
  }

  private void takePermit() {
    try {
      // A replay locks no row.
      Set<String> rows = node.completedKeys.mayHave(key()) ? Set.of() : LockedRows.of(request);
      permit = node.admission.admit(request, operation, rows);
      admittedAtNanos = System.nanoTime();
    } finally {
      if (permit == null) {
        node.runningKeys.leave(claim);
      }
    }
  }

  /** A key that probably has a response is read first, which is cheaper than a lost insert. */
  private ClaimResult beginAndClaim(boolean readFirst) {
    try {
      var shortcut = node.store.finderWithoutTransaction().filter(_ -> readFirst);
      Optional<ClaimResult> found = shortcut.flatMap(finder -> finder.apply(key()));
      if (found.isEmpty()) {
        transaction.begin();
        if (readFirst && shortcut.isEmpty()) {
          found = node.store.find(key()).map(ClaimResult.class::cast);
        }
      }
      ClaimResult result = found.orElseGet(() -> node.store.claim(claim, node.claimWait));
      if (result instanceof ClaimResult.Claimed && claim.isLeased()) {
        // Other nodes must see a lease while the operation runs.
        transaction.commit();
        transaction.begin();
      }
      node.failures.storeWorked();
      return result;
    } catch (PersistenceException
        | SystemException
        | NotSupportedException
        | RollbackException
        | HeuristicMixedException
        | HeuristicRollbackException e) {
      throw node.failures.ofClaim(e);
    }
  }

  private void holdKey() {
    request.setAttribute(ATTRIBUTE, this);
    holdsLease = claim.isLeased();
    node.runningKeys.claimed(claim);
    if (holdsLease) {
      node.leases.keep(claim);
    }
  }

  /**
   * Ends the transaction as the response demands (see {@link Ending}), and releases this request.
   * Nothing of the response may have left the server yet.
   *
   * @return the response to send instead: that of a second attempt, or of a concurrent request
   * @throws ProblemException 503 {@code outcome-unknown}, {@code busy}, {@code
   *     idempotency-unavailable}, {@code store-unavailable}; 500 {@code internal-error} when a
   *     success was rolled back or could not be written; 409 {@code
   *     idempotency-request-in-progress} when another request holds the key now; in place of them
   *     503 {@code effect-unknown} when the operation has committed something by itself
   */
  public Optional<FinishedResponse> complete(StoredResponse stored) {
    boolean isRepeatable = node.effects.isRepeatable(request);
    try {
      Ending ending = endingFor(stored);
      Optional<FinishedResponse> replacement =
          switch (ending) {
            case COMMIT_WITH_RESPONSE -> commitOrAttemptAgain(stored);
            case STORE_AFTER_ROLLBACK -> storeRejectionAfterRollback(stored);
            case COMMIT_AND_FREE_KEY -> commitAndFreeKey();
            case ROLL_BACK -> Optional.empty(); // release() does that, below
          };
      if (ending.storesResponse()) {
        // If sending fails now, a retry is safe: it gets the stored response.
        EffectCheck.expect(request, OnFailure.REPEATABLE);
      } else {
        node.outcomes.count(ApiOutcome.NOT_STORED);
      }
      return replacement;
    } catch (ProblemException e) {
      node.outcomes.count(ApiOutcome.of(e.problem().type()).orElse(ApiOutcome.NOT_STORED));
      throw isRepeatable ? e : TransactionFailures.effectUnknown();
    } finally {
      release();
    }
  }

  private Ending endingFor(StoredResponse stored) {
    if (!response.allowsCommit()) {
      return Ending.ROLL_BACK;
    }
    if (isActive()) {
      return response.freesKey() ? Ending.COMMIT_AND_FREE_KEY : Ending.COMMIT_WITH_RESPONSE;
    }
    return !response.freesKey() && StoredStatus.isStored(stored.status())
        ? Ending.STORE_AFTER_ROLLBACK
        : Ending.ROLL_BACK;
  }

  private Optional<FinishedResponse> commitAndFreeKey() {
    commitAfter(() -> node.store.release(claim), false);
    return Optional.empty();
  }

  /**
   * An operation may have postponed its writes, as placing an order does. They reach the database
   * only now, with the response. If they have lost a race, the operation runs a second time.
   */
  private Optional<FinishedResponse> commitOrAttemptAgain(StoredResponse stored) {
    try {
      storeAndCommit(stored, SecondAttempt.of(request).isPresent());
      return Optional.empty();
    } catch (PostponedWritesFailedException lostRace) {
      rollBack();
      return claimAgain().or(() -> Optional.of(attemptAgain()));
    }
  }

  private FinishedResponse attemptAgain() {
    StoredResponse second = node.secondAttempts.run(request);
    storeAndCommit(second, false);
    return FinishedResponse.first(second);
  }

  /** The operation's transaction cannot commit, so its rejection is stored in a second one. */
  private Optional<FinishedResponse> storeRejectionAfterRollback(StoredResponse stored) {
    rollBack();
    if (stored.status() < 400 && response.ofOperation().status() < 400) {
      throw TransactionFailures.successRolledBack();
    }
    Optional<FinishedResponse> ofConcurrentRequest = claimAgain();
    if (ofConcurrentRequest.isEmpty()) {
      storeAndCommit(stored, false);
    }
    return ofConcurrentRequest;
  }

  private void storeAndCommit(StoredResponse stored, boolean hasSecondAttempt) {
    long askedAtNanos = System.nanoTime();
    if (!commitAfter(() -> node.store.complete(claim, stored), hasSecondAttempt)) {
      throw TransactionFailures.keyTakenOver();
    }
    Duration remaining = claim.retention().minus(since(admittedAtNanos));
    cache(claim.fingerprint(), stored, remaining, askedAtNanos);
    node.times.took(operation, since(admittedAtNanos));
    node.outcomes.count(ApiOutcome.FIRST);
  }

  /**
   * Ends the claim in the store, and commits. Rolls back and returns false if the key was lost.
   *
   * @throws PostponedWritesFailedException only if a second attempt can mend the failure
   */
  private boolean commitAfter(BooleanSupplier endClaim, boolean hasSecondAttempt) {
    try {
      if (!endClaim.getAsBoolean()) {
        holdsLease = false;
        rollBack();
        return false;
      }
      MixedResources.requireNoMoreThan(1);
    } catch (SetupException e) {
      rollBack();
      throw TransactionFailures.unsafeSetup();
    } catch (PostponedWritesFailedException e) {
      throw hasSecondAttempt && node.failures.isLostRace(e) ? e : node.failures.ofOperation(e);
    } catch (PersistenceException e) {
      throw node.failures.ofStoringResponse(e);
    }
    try {
      transaction.commit();
      holdsLease = false;
      return true;
    } catch (RollbackException
        | HeuristicMixedException
        | HeuristicRollbackException
        | SystemException e) {
      throw node.failures.ofCommit(e);
    }
  }

  /**
   * Begins a new transaction after a rollback. A leased key is still held. Any other claim was
   * rolled back too, and is made again.
   *
   * @return the replay of a concurrent request that has completed meanwhile; else empty
   */
  private Optional<FinishedResponse> claimAgain() {
    if (claim.isLeased()) {
      try {
        transaction.begin();
        return Optional.empty();
      } catch (SystemException | NotSupportedException e) {
        throw node.failures.ofBegin(e);
      }
    }
    ClaimResult result = beginAndClaim(false);
    if (result instanceof ClaimResult.Claimed) {
      return Optional.empty();
    }
    if (result instanceof ClaimResult.Completed completed
        && completed.fingerprint().isSameAs(claim.fingerprint())) {
      node.outcomes.count(ApiOutcome.REPLAYED);
      return Optional.of(FinishedResponse.replaying(completed.response(), true));
    }
    throw TransactionFailures.keyTakenOver();
  }

  /**
   * Rolls a failed operation back at once, so that what later response filters write is not lost
   * with it.
   */
  void rollBackIfFailed() {
    if (!response.allowsCommitWith(response.ofOperation().status())) {
      node.outcomes.count(ApiOutcome.NOT_STORED);
      release();
    } else if (!isActive()) {
      rollBack();
    }
  }

  /** Releases a request whose response cannot be stored, and returns what to tell its caller. */
  public ProblemException abandon(ProblemException reason) {
    release();
    return node.effects.isRepeatable(request) ? reason : TransactionFailures.effectUnknown();
  }

  /**
   * Rolls back what is still open, and gives up the key and the permit. A second call does nothing.
   * It does not use the servlet request, which may be gone by now.
   */
  public void release() {
    if (isReleased) {
      return;
    }
    isReleased = true;
    try {
      rollBack();
      if (claim.isLeased()) {
        node.leases.drop(claim);
      }
      if (holdsLease) {
        releaseLease();
      }
    } finally {
      node.runningKeys.leave(claim);
      permit.close();
    }
  }

  private void releaseLease() {
    try {
      transaction.begin();
      node.store.release(claim);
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

  private void rollBack() {
    try {
      if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
        transaction.rollback();
      }
    } catch (SystemException | IllegalStateException e) {
      LOG.warn("Cannot roll back a transaction", e);
    }
  }

  /** Whether the operation's work can still be committed. */
  private boolean isActive() {
    try {
      return transaction.getStatus() == Status.STATUS_ACTIVE;
    } catch (SystemException e) {
      throw node.failures.ofCommit(e);
    }
  }

  private void cache(
      Fingerprint fingerprint, StoredResponse stored, Duration remaining, long askedAtNanos) {
    node.completedKeys.saw(key());
    node.recentResponses.remember(key(), fingerprint, stored, remaining, since(askedAtNanos));
  }

  private static Duration since(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos);
  }
}
