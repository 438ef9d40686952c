package org.justonce.gateway;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.claim.IdempotencyStore;
import org.justonce.idempotency.claim.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.claim.KeyClaim;
import org.justonce.idempotency.replay.StoredResponse;

/**
 * Stores the gateway's idempotency records in the same table as the API's records.
 *
 * @param tombstoneLifetime empty if tombstones are disabled
 */
record DatabaseStore(Transactions transactions, Optional<Duration> tombstoneLifetime)
    implements GatewayStore {

  /** Short, because concurrent requests lock a key only while they claim or complete it. */
  private static final Duration LOCK_TIMEOUT = Duration.ofMillis(500);

  /** Runs each store operation in its own transaction. */
  interface Transactions {

    /**
     * Runs the step, and commits if its result passes {@code shouldCommit}.
     *
     * @throws StoreDownException when the database fails
     */
    <T> T run(Function<IdempotencyStore, T> step, Predicate<T> shouldCommit);
  }

  @Override
  public ClaimResult claim(KeyClaim claim) {
    KeyClaim longerClaim =
        new KeyClaim(
            claim.id(),
            claim.fingerprint(),
            claim.owner(),
            claim.lease(),
            claim.retention().plus(tombstoneLifetime.orElse(Duration.ZERO)),
            claim.takesOver(),
            claim.request());
    return transactions.run(
        store -> store.claim(longerClaim, LOCK_TIMEOUT), ClaimResult.Claimed.class::isInstance);
  }

  @Override
  public Optional<ClaimResult.Completed> find(RecordId key) {
    return transactions.run(store -> store.find(key), found -> false);
  }

  @Override
  public boolean complete(KeyClaim claim, StoredResponse response) {
    return transactions.run(store -> store.complete(claim, response), ownsKey -> ownsKey);
  }

  @Override
  public void release(KeyClaim claim) {
    transactions.run(store -> store.release(claim), ownsKey -> ownsKey);
  }

  @Override
  public List<KeyClaim> renew(Collection<KeyClaim> claims) {
    return transactions.run(store -> store.renew(claims), lostClaims -> true);
  }

  /** Reports no fault, because a separate health check covers the database. */
  @Override
  public Optional<String> fault() {
    return Optional.empty();
  }

  @Override
  public void close() {
    // The server owns the connection pool.
  }
}
