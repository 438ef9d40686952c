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
 * @param giveUpAfter how long an event is retried, and how long a failing endpoint stays enabled
 * @param maxConcurrent the limit on this node's concurrent requests to one endpoint, at least 2
 */
record DeliveryRules(
    Duration timeout, Duration maxBackoff, Duration giveUpAfter, int maxConcurrent) {

  /** An endpoint is down after this many consecutive failures, if the last suggests an outage. */
  private static final int OUTAGE_THRESHOLD = 8;

  /** The same limit for other failures. It is high, as the endpoint may accept other events. */
  private static final int REJECTION_THRESHOLD = 1000;

  private static final Duration MAX_ENDPOINT_BACKOFF = Duration.ofSeconds(30);
  private static final Duration TIME_TO_RECORD_ATTEMPT = Duration.ofSeconds(10);

  /** How long an event is reserved for the node that sends it, before another node may retry. */
  Duration claimDuration() {
    return timeout.plus(TIME_TO_RECORD_ATTEMPT);
  }

  /** An event's retry delay: 2 s, doubling up to {@code maxBackoff}, minus up to 20 % of jitter. */
  Duration eventBackoff(int attempts) {
    long millis = exponential(attempts, maxBackoff).toMillis();
    return Duration.ofMillis(millis - ThreadLocalRandom.current().nextLong(millis / 5 + 1));
  }

  /** The delay for the whole endpoint: none until it counts as down, then 1 s to 30 s. */
  Duration endpointBackoff(int failures, Attempt lastAttempt) {
    if (failures < (lastAttempt.looksLikeAnOutage() ? OUTAGE_THRESHOLD : REJECTION_THRESHOLD)) {
      return Duration.ZERO;
    }
    return exponential(
        (failures - OUTAGE_THRESHOLD) / 2,
        Collections.min(List.of(maxBackoff, MAX_ENDPOINT_BACKOFF)));
  }

  private static Duration exponential(int exponent, Duration max) {
    return Collections.min(List.of(Duration.ofSeconds(1L << Math.min(exponent, 30)), max));
  }
}
