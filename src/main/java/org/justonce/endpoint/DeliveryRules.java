package org.justonce.endpoint;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * When events are tried, and how many at once.
 *
 * @param timeout for one try, from the first step of connecting
 * @param longestPause between two tries of an event
 * @param giveUpAfter how long an event waits, and how long an endpoint may fail without a success
 * @param maxConcurrent requests of this node to one endpoint, at least 2
 */
record DeliveryRules(
    Duration timeout, Duration longestPause, Duration giveUpAfter, int maxConcurrent) {

  /** After so many failures in a row an endpoint counts as down, if the last looks like that. */
  private static final int FAILURES_OF_AN_OUTAGE = 8;

  /** The same whatever it answers. Until then it may merely refuse one kind of events. */
  private static final int REFUSALS_OF_AN_OUTAGE = 1000;

  private static final Duration LONGEST_ENDPOINT_PAUSE = Duration.ofSeconds(30);
  private static final Duration TO_RECORD = Duration.ofSeconds(10);

  /** How long no other node tries an event that this one is sending. */
  Duration claim() {
    return timeout.plus(TO_RECORD);
  }

  /** After an event has failed so often: 2 s, 4 s, 8 s and so on, less up to a fifth by chance. */
  Duration pauseOfEvent(int tries) {
    long millis = doubled(tries, longestPause).toMillis();
    return Duration.ofMillis(millis - ThreadLocalRandom.current().nextLong(millis / 5 + 1));
  }

  /** After an endpoint has failed so often in a row: none until it is down, then 1 s to 30 s. */
  Duration pauseOfEndpoint(int failures, Attempt last) {
    if (failures < (last.looksLikeAnOutage() ? FAILURES_OF_AN_OUTAGE : REFUSALS_OF_AN_OUTAGE)) {
      return Duration.ZERO;
    }
    return doubled(
        (failures - FAILURES_OF_AN_OUTAGE) / 2,
        Collections.min(List.of(longestPause, LONGEST_ENDPOINT_PAUSE)));
  }

  private static Duration doubled(int times, Duration longest) {
    return Collections.min(List.of(Duration.ofSeconds(1L << Math.min(times, 30)), longest));
  }
}
