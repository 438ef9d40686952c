package org.justonce.provider.reconcile;

import java.time.Duration;
import java.time.Instant;
import org.justonce.platform.StoredInstant;

/**
 * Something that is to be done at a provider.
 *
 * @param lane the provider's name
 * @param owner the token of the claim; null while it has none
 * @param attempts that were begun, the current one included
 * @param failingSince null until an attempt fails, as the failure
 * @param dueAt of the next attempt; during one, the end of its claim
 */
public record WorkItem(
    String lane,
    Kind kind,
    String subject,
    String owner,
    int attempts,
    Instant failingSince,
    String failure,
    Instant dueAt) {

  /** What is to be done, and what the subject is. */
  public enum Kind {
    /** Read the events of the provider that is the subject. */
    EVENTS,
    /** Look up the payment pages of an order, and end those that it no longer wants. */
    PAGE,
    /** Send a refund, or ask how it stands. */
    REFUND,
    /** Look up the holds of an order, and capture or release them. */
    AUTHORIZATION
  }

  /** Zero until an attempt fails. */
  Duration failingFor() {
    return failingSince == null
        ? Duration.ZERO
        : Duration.between(failingSince, StoredInstant.now());
  }
}
