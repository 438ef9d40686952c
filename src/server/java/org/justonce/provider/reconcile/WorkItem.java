package org.justonce.provider.reconcile;

import java.time.Duration;
import java.time.Instant;
import org.justonce.sql.StoredInstant;

/**
 * A unit of background work at a provider.
 *
 * @param lane the name of the item's queue: the provider's name, or "(manual)" for manual refunds
 * @param claimToken null while the item is unclaimed
 * @param attempts the number of attempts begun, including the current one
 * @param failingSince null until an attempt fails, as is {@code failure}
 * @param dueAt when the next attempt is due; if read during an attempt, when its claim expires
 */
public record WorkItem(
    String lane,
    Kind kind,
    String targetId,
    String claimToken,
    int attempts,
    Instant failingSince,
    String failure,
    Instant dueAt) {

  /** The type of work, which determines whether the target is a provider, order or refund. */
  public enum Kind {
    /** Poll the events of a provider. */
    EVENTS,
    /** Look up an order's hosted checkout pages, and cancel the pages that it no longer needs. */
    PAGE,
    /** Send a refund, or look up its status. */
    REFUND,
    /**
     * Look up the authorization holds of an order, and capture or release them. An untracked hold,
     * which has no order, is its own target.
     */
    AUTHORIZATION
  }

  Duration failingFor() {
    return failingSince == null
        ? Duration.ZERO
        : Duration.between(failingSince, StoredInstant.now());
  }
}
