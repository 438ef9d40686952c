package org.justonce.idempotency.claim;

import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.justonce.container.NodeSingleton;
import org.justonce.log.CallContext;
import org.justonce.platform.Log;

/**
 * The leased keys whose operations run on this node. All are renewed together, over one connection:
 * an operation does not hold one while it waits for another system.
 */
@NodeSingleton
public class Leases {

  private static final Log LOG = Log.of(Leases.class);

  @Inject private IdempotencyStore store;
  @Inject private RunningKeys running;

  private final Set<KeyClaim> kept = ConcurrentHashMap.newKeySet();

  /** Keeps a lease that was just claimed. */
  public void keep(KeyClaim claim) {
    kept.add(claim);
  }

  /** Lets a lease go. */
  public void drop(KeyClaim claim) {
    kept.remove(claim);
  }

  /**
   * Renews all. A lease that was lost is let go, and its key runs no more on this node, so that a
   * retry asks the store: its owner will find out when it wants to complete.
   *
   * <p>Transaction: a new one.
   *
   * @throws jakarta.persistence.PersistenceException when the store fails; the next run repeats it
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void renew() {
    Set<KeyClaim> mine = Set.copyOf(kept);
    if (mine.isEmpty()) {
      return;
    }
    for (KeyClaim claim : store.renew(mine)) {
      if (kept.remove(claim)) {
        running.leave(claim);
        CallContext.ofWork()
            .tenant(claim.id().tenant())
            .key(claim.id().key())
            .run(
                () ->
                    LOG.warn(
                        "Lost the lease of a key: an operator released it, or this node did not"
                            + " renew it within "
                            + claim.lease()));
      }
    }
  }
}
