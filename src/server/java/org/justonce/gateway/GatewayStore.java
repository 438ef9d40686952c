package org.justonce.gateway;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.claim.IdempotencyStore;
import org.justonce.idempotency.claim.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.claim.KeyClaim;
import org.justonce.idempotency.replay.StoredResponse;

/**
 * Stores the gateway's leased idempotency keys and their responses. The states are those of {@link
 * IdempotencyStore}, but each operation commits on its own. Every change checks the owner of the
 * claim, and leases expire by the store's clock.
 *
 * <p>Each method throws {@link StoreDownException} when the store fails. It is then unknown whether
 * the change was made.
 */
interface GatewayStore extends AutoCloseable {

  /**
   * Claims the key. Of several concurrent requests, exactly one gets {@code Claimed}. Only a
   * response leaves a tombstone, so a record without one lasts as long as that tombstone would.
   */
  ClaimResult claim(KeyClaim claim);

  /** Returns the key's stored response, unless it has expired. */
  Optional<ClaimResult.Completed> find(RecordId key);

  /** Stores the response, or returns false if another claim holds or has completed the key. */
  boolean complete(KeyClaim claim, StoredResponse response);

  /** Frees the key for any request, if the claim still holds it. */
  void release(KeyClaim claim);

  /** Restarts each claim's lease at its own duration. Returns the claims that lost their keys. */
  List<KeyClaim> renew(Collection<KeyClaim> claims);

  /** Returns the reason, if any, why the store rejects new keys. Never throws. */
  Optional<String> fault();

  @Override
  void close();
}
