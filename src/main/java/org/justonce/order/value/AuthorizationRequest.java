package org.justonce.order.value;

import java.time.Instant;

/**
 * An authorization as its provider is asked about it.
 *
 * @param paymentId by which the provider knows it: the id of its page, else its reference
 * @param captureMinor what is to be captured; 0 unless it is capturing
 * @param keyNumber how many idempotency keys are used up
 * @param sentAt when its capture was first sent under this key, or its release; null before
 * @param lapsesAt when it counts as lapsed, also if its provider has named no time
 */
public record AuthorizationRequest(
    String id,
    AuthorizationFact hold,
    String paymentId,
    AuthorizationStatus status,
    long captureMinor,
    int keyNumber,
    Instant recordedAt,
    Instant sentAt,
    Instant lapsesAt) {

  public String orderId() {
    return hold.money().orderId();
  }

  public String providerRef() {
    return hold.money().providerRef();
  }

  public String currency() {
    return hold.money().currency();
  }
}
