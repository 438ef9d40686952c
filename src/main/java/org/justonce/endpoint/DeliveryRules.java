package org.justonce.endpoint;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The timeouts, backoff and concurrency limit of outbound webhooks.
 *
 * @param timeout the limit for one attempt, including connecting
 * @param maxBackoff the longest delay between two attempts for an event
 * @param giveUpAfter how long an event waits, and how long an endpoint may fail without a success
 * @param maxConcurrent the limit on this node's concurrent requests to one endpoint, at least 2
 */
record DeliveryRules(
    Duration timeout, Duration maxBackoff, Duration giveUpAfter, int maxConcurrent) {

  /** An endpoint is down after this many consecutive failures, if the last suggests an outage. */
  private static final int OUTAGE_FAILURES = 8;

  /** The limit for other failures is high, as the endpoint may reject just one type of event. */
  private static final int OUTAGE_REJECTIONS = 1000;

  private static final Duration MAX_ENDPOINT_BACKOFF = Duration.ofSeconds(30);
  private static final Duration TIME_TO_RECORD_ATTEMPT = Duration.ofSeconds(10);

  /** How long other nodes leave an event alone that this node is sending. */
  Duration claimDuration() {
    return timeout.plus(TIME_TO_RECORD_ATTEMPT);
  }

  /** The delay before an event's retry: 2 s, 4 s, 8 s and so on, minus up to 20 % of jitter. */
  Duration eventBackoff(int attempts) {
    long millis = exponential(attempts, maxBackoff).toMillis();
    return Duration.ofMillis(millis - ThreadLocalRandom.current().nextLong(millis / 5 + 1));
  }

  /** The delay for the whole endpoint: none until it counts as down, then 1 s to 30 s. */
  Duration endpointBackoff(int failures, Attempt lastAttempt) {
    if (failures < (lastAttempt.looksLikeAnOutage() ? OUTAGE_FAILURES : OUTAGE_REJECTIONS)) {
      return Duration.ZERO;
    }
    return exponential(
        (failures - OUTAGE_FAILURES) / 2,
        Collections.min(List.of(maxBackoff, MAX_ENDPOINT_BACKOFF)));
  }

  private static Duration exponential(int exponent, Duration max) {
    return Collections.min(List.of(Duration.ofSeconds(1L << Math.min(exponent, 30)), max));
  }
}
