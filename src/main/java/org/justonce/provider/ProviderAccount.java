package org.justonce.provider;

import java.time.Duration;
import java.time.Instant;
import org.justonce.platform.StoredInstant;

/**
 * How reconciliation stands with a provider, on all nodes. What has not happened is null.
 *
 * @param isPollDue whether it is time to read its events
 * @param reconciledAt the end of the last poll in which nothing failed
 * @param failure why the last run failed
 * @param denied what its API key may not do
 */
public record ProviderAccount(
    String installation,
    String eventCursor,
    boolean isPollDue,
    Instant reconciledAt,
    Instant failingSince,
    String failure,
    String denied,
    Instant lastWebhookAt) {

  /** For how long runs have failed; zero when the last one did not. */
  public Duration failingFor() {
    return failingSince == null
        ? Duration.ZERO
        : Duration.between(failingSince, StoredInstant.now());
  }
}
