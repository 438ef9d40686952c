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
import org.justonce.idempotency.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.KeyClaim;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.StoredAnswer;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Log;
import org.justonce.platform.ProblemException;

/**
 * The keys that this node holds in the store. It renews their leases, and makes up for each step
 * that the store has missed: above all it keeps an answer until it is stored, so that an outage of
 * the store does not make the service work twice.
 */
final class HeldKeys {

  /** Of answers and releases that wait for the store; each answer may have a megabyte. */
  static final int MOST_MISSED = 256;

  private static final int MOST_REASONS = 8;
  private static final Log LOG = Log.of(HeldKeys.class);

  private final GatewayStore store;
  private final ConcurrentMap<RecordId, KeyClaim> held = new ConcurrentHashMap<>();
  private final ConcurrentMap<KeyClaim, StoredAnswer> unstored = new ConcurrentHashMap<>();
  private final Set<KeyClaim> unreleased = ConcurrentHashMap.newKeySet();

  /** What the log has said since the store last worked. */
  private final Set<String> reasons = ConcurrentHashMap.newKeySet();

  /** A renewal must not bring back a key that is being released. */
  private final ReadWriteLock renewal = new ReentrantReadWriteLock();

  HeldKeys(GatewayStore store) {
    this.store = store;
  }

  /**
   * Takes the key. After {@code Claimed} it is held until {@link #complete}, {@link #release} or
   * {@link #abandon}.
   *
   * @throws ProblemException 503 {@code idempotency-unavailable}
   */
  ClaimResult claim(KeyClaim claim) {
    if (unstored.size() >= MOST_MISSED) {
      throw unavailable();
    }
    KeyClaim twin = held.get(claim.id());
    if (twin != null) {
      return new ClaimResult.Running(
          !claim.fingerprint().values().contains(twin.fingerprint().value()));
    }
    try {
      ClaimResult result = store.claim(claim);
      if (result instanceof ClaimResult.Claimed) {
        held.put(claim.id(), claim);
        worked();
      }
      return result;
    } catch (StoreDownException e) {
      // the store may have taken the claim all the same
      releaseLater(claim, e);
      throw unavailable();
    }
  }

  /**
   * Stores the answer.
   *
   * @return the answer to send instead, when another request has taken the key over and answered
   * @throws ProblemException 503 {@code answer-not-stored}; 409 {@code
   *     idempotency-request-in-progress} when another request has taken the key over
   */
  Optional<StoredAnswer> complete(KeyClaim claim, StoredAnswer answer) {
    boolean stored;
    try {
      stored = store.complete(claim, answer);
    } catch (StoreDownException e) {
      failed(e);
      unstored.put(claim, answer);
      throw new ProblemException(
          GatewayProblem.ANSWER_NOT_STORED, "The service has answered, but the store is down.");
    }
    held.remove(claim.id(), claim);
    return stored ? Optional.empty() : Optional.of(successorsAnswer(claim));
  }

  private StoredAnswer successorsAnswer(KeyClaim claim) {
    Optional<ClaimResult.Completed> found = Optional.empty();
    try {
      found = store.find(claim.id());
    } catch (StoreDownException e) {
      failed(e);
    }
    return found
        .filter(completed -> claim.fingerprint().values().contains(completed.fingerprint().value()))
        .map(ClaimResult.Completed::answer)
        .orElseThrow(
            () ->
                new ProblemException(
                    IdempotencyProblem.REQUEST_IN_PROGRESS,
                    "Another request is using the key now."));
  }

  /** Frees the key for any request: the service has done nothing. */
  void release(KeyClaim claim) {
    letGo(claim);
    try {
      store.release(claim);
    } catch (StoreDownException e) {
      releaseLater(claim, e);
    }
  }

  /** Ends the lease, while the key goes on standing for its request: the service may have acted. */
  void abandon(KeyClaim claim) {
    letGo(claim);
    try {
      store.renew(List.of(claim.ending()));
    } catch (StoreDownException e) {
      // the lease ends by itself
      failed(e);
    }
  }

  private void letGo(KeyClaim claim) {
    renewal.readLock().lock();
    try {
      held.remove(claim.id(), claim);
    } finally {
      renewal.readLock().unlock();
    }
  }

  /** A key that was taken over stays that of its request; its lease ends by itself. */
  private void releaseLater(KeyClaim claim, StoreDownException failure) {
    failed(failure);
    if (!claim.takesOver() && unreleased.size() < MOST_MISSED) {
      unreleased.add(claim);
    }
  }

  /** Makes up for missed steps and renews all leases; once a second, on one thread. */
  void keep() {
    attempt(this::storeMissedAnswers);
    attempt(this::renew);
    attempt(this::releaseMissed);
  }

  private void attempt(Runnable step) {
    try {
      step.run();
    } catch (StoreDownException e) {
      failed(e);
    }
  }

  /** In another order each time, so that one that keeps failing does not hold up the others. */
  private synchronized void storeMissedAnswers() {
    List<KeyClaim> claims = new ArrayList<>(unstored.keySet());
    Collections.shuffle(claims);
    for (KeyClaim claim : claims) {
      store.complete(claim, unstored.get(claim));
      held.remove(claim.id(), claim);
      unstored.remove(claim);
    }
  }

  /** An owner that has lost its key finds out when it wants to complete. */
  private void renew() {
    renewal.writeLock().lock();
    try {
      List<KeyClaim> mine = List.copyOf(held.values());
      if (!mine.isEmpty()) {
        store.renew(mine).forEach(lost -> held.remove(lost.id(), lost));
      }
    } finally {
      renewal.writeLock().unlock();
    }
  }

  private void releaseMissed() {
    for (KeyClaim claim : List.copyOf(unreleased)) {
      store.release(claim);
      unreleased.remove(claim);
    }
  }

  /** A last try for the answers that wait, before the node stops. */
  void end() {
    attempt(this::storeMissedAnswers);
    if (!unstored.isEmpty()) {
      LOG.warn(unstored.size() + " answers of services are lost: the gateway's store is down");
    }
  }

  /** How many answers wait for the store. They are lost if the node ends. */
  int unstored() {
    return unstored.size();
  }

  private void failed(StoreDownException failure) {
    String reason = Log.line(String.valueOf(failure.getMessage()));
    if (reasons.size() < MOST_REASONS && reasons.add(reason)) {
      LOG.warn("The gateway's store failed: " + reason);
    }
    LOG.trace("The gateway's store failed", failure);
  }

  private void worked() {
    if (!reasons.isEmpty()) {
      reasons.clear();
      LOG.info("The gateway's store works again");
    }
  }

  private static ProblemException unavailable() {
    return new ProblemException(
        CommonProblem.IDEMPOTENCY_UNAVAILABLE, "The gateway cannot check idempotency keys.");
  }
}
