package org.justonce.endpoint;

/**
 * A delivery that this node has claimed for one try.
 *
 * @param delivery as it was before the claim
 */
record Sending(
    String endpointId, String url, Secrets secrets, EndpointHeaders headers, Delivery delivery) {

  /** A try that is over. */
  record Done(Sending sending, Attempt attempt) {}

  boolean isRetry() {
    return delivery.step() == Delivery.Step.TRIED;
  }
}
