package org.justonce.platform;

import java.time.Duration;
import java.time.Instant;

/**
 * Sets the application's clock apart from the database's, as it is on a machine of its own. Code
 * that takes "now" by one of them to be now by the other then fails every time, not once in a
 * while.
 */
final class NodeClock {

  /** The application ignores a difference of up to a second. */
  static final Duration SKEW = Duration.ofSeconds(2);

  private static volatile Duration skew = Duration.ZERO;

  private NodeClock() {}

  /** How far the application is ahead of the database from now on; negative for behind. */
  static void skew(Duration ahead) {
    skew = ahead;
    follow(Duration.ZERO);
  }

  /** Keeps the skew beside a database whose clock is so far ahead of the machine's. */
  static void follow(Duration databaseAhead) {
    Instant now = Instant.now();
    StoredInstant.correct(now, now.plus(databaseAhead).plus(skew), now);
  }
}
