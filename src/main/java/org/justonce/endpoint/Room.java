package org.justonce.endpoint;

/**
 * How many more requests an endpoint may get from this node now. Retries get half of the window at
 * most, so that events which the endpoint never takes do not keep the others waiting.
 *
 * @param window requests at once while it works, at least 2
 * @param running requests that are under way
 * @param runningRetries those of them that are retries
 */
record Room(int window, int running, int runningRetries) {

  /** Of an endpoint that is down: one retry, and one new event. */
  private static final int PROBES = 2;

  /** For any events, after so many failures in a row. */
  int inAll(int failures) {
    return Math.max(0, windowAfter(failures) - running);
  }

  int forRetries(int failures) {
    return Math.max(0, Math.min(inAll(failures), windowAfter(failures) / 2 - runningRetries));
  }

  private int windowAfter(int failures) {
    return failures < DeliveryRules.FAILURES_OF_AN_OUTAGE ? window : PROBES;
  }
}
