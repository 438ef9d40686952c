package org.justonce.gateway;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.claim.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.claim.KeyClaim;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.log.Outage;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Log;
import org.justonce.platform.ProblemException;

/**
 * The idempotency keys that this gateway node has leased. This class renews their leases and
 * retries failed store operations. It keeps each response in memory until it is stored, so that a
 * store outage does not make the service process a request twice.
 */
final class HeldKeys {

  /** Limits the responses and releases that wait for the store; a response may be a megabyte. */
  static final int MAX_PENDING = 256;

  private static final Log LOG = Log.of(HeldKeys.class);

  private final GatewayStore store;
  private final ConcurrentMap<RecordId, KeyClaim> heldClaims = new ConcurrentHashMap<>();
  private final ConcurrentMap<KeyClaim, StoredResponse> pendingResponses =
      new ConcurrentHashMap<>();
  private final Set<KeyClaim> pendingReleases = ConcurrentHashMap.newKeySet();

  private final Outage outage = new Outage("The gateway's store");

  /** A renewal must not bring back a key that is being released. */
  private final ReadWriteLock renewalLock = new ReentrantReadWriteLock();

  HeldKeys(GatewayStore store) {
    this.store = store;
  }

  /**
   * Claims the key. After {@code Claimed}, the key is held until {@link #complete}, {@link
   * #release} or {@link #abandon}.
   *
   * @throws ProblemException 503 {@code idempotency-unavailable}
   */
  ClaimResult claim(KeyClaim claim) {
    if (pendingResponses.size() >= MAX_PENDING) {
      throw unavailable();
    }
    KeyClaim concurrentClaim = heldClaims.get(claim.id());
    if (concurrentClaim != null) {
      return new ClaimResult.Running(
          !claim.fingerprint().values().contains(concurrentClaim.fingerprint().value()));
    }
    try {
      ClaimResult result = store.claim(claim);
      switch (result) {
        case ClaimResult.Claimed _ -> {
          heldClaims.put(claim.id(), claim);
          outage.worked(this);
        }
        case ClaimResult.Completed _,
            ClaimResult.Running _,
            ClaimResult.Expired _,
            ClaimResult.Abandoned _ -> {}
      }
      return result;
    } catch (StoreDownException e) {
      // The store may have recorded the claim despite the failure.
      releaseLater(claim, e);
      throw unavailable();
    }
  }

  /**
   * Stores the response.
   *
   * @return the response to send instead, if another request took over the key and completed it
   * @throws ProblemException 503 {@code answer-not-stored}; 409 {@code
   *     idempotency-request-in-progress} when another request has taken the key over
   */
  Optional<StoredResponse> complete(KeyClaim claim, StoredResponse response) {
    boolean stored;
    try {
      stored = store.complete(claim, response);
    } catch (StoreDownException e) {
      logFailure(e);
      pendingResponses.put(claim, response);
      throw new ProblemException(
          GatewayProblem.ANSWER_NOT_STORED, "The service has answered, but the store is down.");
    }
    heldClaims.remove(claim.id(), claim);
    return stored ? Optional.empty() : Optional.of(successorResponse(claim));
  }

  private StoredResponse successorResponse(KeyClaim claim) {
    Optional<ClaimResult.Completed> found = Optional.empty();
    try {
      found = store.find(claim.id());
    } catch (StoreDownException e) {
      logFailure(e);
    }
    return found
        .filter(completed -> claim.fingerprint().values().contains(completed.fingerprint().value()))
        .map(ClaimResult.Completed::response)
        .orElseThrow(
            () ->
                new ProblemException(
                    IdempotencyProblem.REQUEST_IN_PROGRESS,
                    "Another request is using the key now."));
  }

  /** Frees the key for any request: the service has done nothing. */
  void release(KeyClaim claim) {
    stopRenewing(claim);
    try {
      store.release(claim);
    } catch (StoreDownException e) {
      releaseLater(claim, e);
    }
  }

  /** Ends the lease but leaves the key bound to its request, because the service may have acted. */
  void abandon(KeyClaim claim) {
    stopRenewing(claim);
    // If the store fails, the lease expires by itself.
    KeyClaim claimWithEndedLease = claim.ending();
    runLoggingFailure(() -> store.renew(List.of(claimWithEndedLease)));
  }

  private void stopRenewing(KeyClaim claim) {
    renewalLock.readLock().lock();
    try {
      heldClaims.remove(claim.id(), claim);
    } finally {
      renewalLock.readLock().unlock();
    }
  }

  /** Queues a release, unless the claim took over an abandoned key, which must stay bound. */
  private void releaseLater(KeyClaim claim, StoreDownException failure) {
    logFailure(failure);
    if (!claim.takesOver() && pendingReleases.size() < MAX_PENDING) {
      pendingReleases.add(claim);
    }
  }

  /** Renews all leases and retries failed operations. One thread calls this every second. */
  void renewAndRetry() {
    runLoggingFailure(this::storePendingResponses);
    runLoggingFailure(this::renew);
    runLoggingFailure(this::releasePendingClaims);
  }

  private void runLoggingFailure(Runnable step) {
    try {
      step.run();
    } catch (StoreDownException e) {
      logFailure(e);
    }
  }

  /** Shuffles the responses, so that a response that always fails does not block the others. */
  private synchronized void storePendingResponses() {
    List<KeyClaim> claims = new ArrayList<>(pendingResponses.keySet());
    Collections.shuffle(claims);
    for (KeyClaim claim : claims) {
      store.complete(claim, pendingResponses.get(claim));
      heldClaims.remove(claim.id(), claim);
      pendingResponses.remove(claim);
    }
  }

  /** Renews the leases. A request that has lost its key finds out in {@link #complete}. */
  private void renew() {
    renewalLock.writeLock().lock();
    try {
      List<KeyClaim> claims = List.copyOf(heldClaims.values());
      if (!claims.isEmpty()) {
        store.renew(claims).forEach(lost -> heldClaims.remove(lost.id(), lost));
      }
    } finally {
      renewalLock.writeLock().unlock();
    }
  }

  private void releasePendingClaims() {
    for (KeyClaim claim : List.copyOf(pendingReleases)) {
      store.release(claim);
      pendingReleases.remove(claim);
    }
  }

  /** Makes a last attempt to store the pending responses. */
  void flushBeforeStop() {
    runLoggingFailure(this::storePendingResponses);
    if (!pendingResponses.isEmpty()) {
      LOG.warn(
          pendingResponses.size() + " answers of services are lost: the gateway's store is down");
    }
  }

  /** The number of responses that wait for the store and would be lost in a crash. */
  int pendingResponseCount() {
    return pendingResponses.size();
  }

  private void logFailure(StoreDownException failure) {
    outage.failed(this, String.valueOf(failure.getMessage()));
    LOG.trace("The gateway's store failed", failure);
  }

  private static ProblemException unavailable() {
    return new ProblemException(
        CommonProblem.IDEMPOTENCY_UNAVAILABLE, "The gateway cannot check idempotency keys.");
  }
}
