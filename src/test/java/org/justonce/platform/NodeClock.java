package org.justonce.platform;

import java.time.Duration;
import java.time.Instant;

/**
 * Skews the application's clock against the database's, as on separate machines. Code that mixes up
 * the two clocks then fails every time, not once in a while.
 */
final class NodeClock {

  /** Large enough to take effect: the application ignores clock differences of up to a second. */
  static final Duration SKEW = Duration.ofSeconds(2);

  private static volatile Duration skew = Duration.ZERO;

  private NodeClock() {}

  /** Sets how far the application's clock is ahead of the database's; negative for behind. */
  static void setSkew(Duration ahead) {
    skew = ahead;
    followDatabaseClock(Duration.ZERO);
  }

  /** Keeps the skew when the database's clock has been moved this far ahead of real time. */
  static void followDatabaseClock(Duration databaseAhead) {
    Instant now = Instant.now();
    StoredInstant.correct(now, now.plus(databaseAhead).plus(skew), now);
  }
}
