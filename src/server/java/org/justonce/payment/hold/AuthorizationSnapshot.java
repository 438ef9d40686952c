package org.justonce.payment.hold;

import java.time.Instant;

/**
 * A snapshot of an authorization hold, for a call that looks it up, captures it or releases it.
 *
 * @param paymentId the provider's id of the hosted checkout page, or else its id of the hold
 * @param captureMinor the amount to capture; 0 if there is no capture
 * @param keyNumber how often the capture's idempotency key was replaced
 * @param sentAt when the release, or the capture with this key, was first sent; null until then
 * @param expiresAt when the hold counts as expired, even if the provider named no deadline
 */
public record AuthorizationSnapshot(
    String id,
    AuthorizationFact hold,
    String paymentId,
    AuthorizationStatus status,
    long captureMinor,
    int keyNumber,
    Instant recordedAt,
    Instant sentAt,
    Instant expiresAt) {

  public String orderId() {
    return hold.payment().orderId();
  }

  public String providerRef() {
    return hold.payment().providerRef();
  }

  public String currency() {
    return hold.payment().currency();
  }
}
