package org.justonce.endpoint;

/**
 * How many more requests an endpoint may get from this node now. Retries get half of the window at
 * most, so that events which the endpoint never takes do not keep the others waiting.
 *
 * @param window requests at once while it works, at least 2
 * @param running requests that are under way
 * @param runningRetries those of them that are retries
 */
record DeliveryWindow(int window, int running, int runningRetries) {

  /** Of an endpoint that is down: one retry, and one new event. */
  private static final int PROBES = 2;

  int inAll(boolean isDown) {
    return Math.max(0, (isDown ? PROBES : window) - running);
  }

  int forRetries(boolean isDown) {
    return Math.max(0, Math.min(inAll(isDown), (isDown ? PROBES : window) / 2 - runningRetries));
  }
}
