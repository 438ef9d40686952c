package org.justonce.provider;

import java.time.Duration;
import java.time.Instant;
import org.justonce.sql.StoredInstant;

/**
 * A provider's reconciliation state, shared by all nodes. Fields without a value are null.
 *
 * @param installationId the id with which this deployment tags its payments at the provider
 * @param eventCursor where the next poll of the provider's event list continues
 * @param reconciledAt when the provider's events were last polled to the end
 * @param failure why the provider counts as failing
 * @param missingPermissions the permissions that the provider's API key lacks
 */
public record ProviderAccount(
    String installationId,
    String eventCursor,
    Instant reconciledAt,
    Instant failingSince,
    String failure,
    String missingPermissions,
    Instant lastWebhookAt) {

  /** How long the provider has been failing; zero while it works. */
  public Duration failingFor() {
    return failingSince == null
        ? Duration.ZERO
        : Duration.between(failingSince, StoredInstant.now());
  }
}
