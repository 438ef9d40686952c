package org.justonce.messaging;

import java.time.Duration;
import java.time.Instant;
import org.justonce.platform.Identifiers;

/**
 * Where a relay's look at the outbox begins. Most events wait for a moment only, so most looks
 * begin at ids that are a minute old; now and then one begins at the first.
 *
 * <p>While any transaction of the database is open for long, whatever was sent since stays in the
 * index as waiting, and a look from the first id walks over all of it.
 */
final class OutboxScanCursor {

  private static final Duration RECENT = Duration.ofMinutes(1);

  private static final Duration FROM_THE_FIRST = Duration.ofSeconds(10);

  private volatile boolean isFromTheFirst = true;
  private long lastFromTheFirst;

  /** The next look begins at the first id: something that waits may be old. */
  void fromTheFirst() {
    isFromTheFirst = true;
  }

  /** The id behind which a look begins that is made now. */
  String next() {
    long now = System.nanoTime();
    if (isFromTheFirst || now - lastFromTheFirst >= FROM_THE_FIRST.toNanos()) {
      isFromTheFirst = false;
      lastFromTheFirst = now;
      return OutboxClaims.START;
    }
    return Identifiers.before(Instant.now().minus(RECENT));
  }
}
