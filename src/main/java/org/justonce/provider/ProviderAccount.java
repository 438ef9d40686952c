package org.justonce.provider;

import java.time.Duration;
import java.time.Instant;
import org.justonce.platform.StoredInstant;

/**
 * How reconciliation stands with a provider, on all nodes. What has not happened is null.
 *
 * @param reconciledAt the end of the last poll
 * @param failure why it counts as failing
 * @param denied what its API key may not do
 */
public record ProviderAccount(
    String installation,
    String eventCursor,
    Instant reconciledAt,
    Instant failingSince,
    String failure,
    String denied,
    Instant lastWebhookAt) {

  /** Zero while it works. */
  public Duration failingFor() {
    return failingSince == null
        ? Duration.ZERO
        : Duration.between(failingSince, StoredInstant.now());
  }
}
