package org.justonce.endpoint;

/**
 * The concurrency limit of one webhook endpoint on this node, and its current use. Retries may use
 * at most half of the slots, so that events that always fail do not delay new events.
 *
 * @param size the number of concurrent requests allowed while the endpoint is up, at least 2
 * @param running the requests in flight, including retries
 * @param runningRetries the retries in flight
 */
record DeliveryWindow(int size, int running, int runningRetries) {

  /** The window size while an endpoint is down: one retry and one new event. */
  private static final int SIZE_WHILE_DOWN = 2;

  int freeSlots(boolean isDown) {
    return Math.max(0, (isDown ? SIZE_WHILE_DOWN : size) - running);
  }

  int freeRetrySlots(boolean isDown) {
    return Math.max(
        0, Math.min(freeSlots(isDown), (isDown ? SIZE_WHILE_DOWN : size) / 2 - runningRetries));
  }
}
