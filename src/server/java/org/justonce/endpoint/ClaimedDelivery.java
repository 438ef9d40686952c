package org.justonce.endpoint;

/**
 * A webhook delivery that this node has claimed (leased) for one attempt, with the data to send it.
 * The {@code delivery} shows the state before the claim.
 */
record ClaimedDelivery(
    String endpointId, String url, Secrets secrets, EndpointHeaders headers, Delivery delivery) {

  /** A claimed delivery with its finished attempt. */
  record Result(ClaimedDelivery claim, Attempt attempt) {}

  boolean isRetry() {
    return delivery.step() == Delivery.Step.TRIED;
  }
}
