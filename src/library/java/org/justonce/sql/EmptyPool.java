package org.justonce.sql;

import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * Lets database health checks tolerate an exhausted connection pool, which does not mean that the
 * database is down. If the pool stays exhausted, connections hang or have leaked, and checks fail.
 */
public final class EmptyPool {

  /** How long an empty pool is tolerated: longer than the driver waits for a hung database. */
  static final Duration GRACE_PERIOD = Duration.ofSeconds(30);

  /** Matches the connection wait timeouts of Open Liberty, WildFly and Payara. */
  private static final Pattern POOL_TIMEOUT_MESSAGE =
      Pattern.compile(
          "ConnectionWaitTimeoutException|IJ000655|In-use connections equal max-pool-size");

  private final LongSupplier nanoClock;
  private OptionalLong emptySinceNanos = OptionalLong.empty();

  /** Tracks one series of checks, with a clock like {@link System#nanoTime}. */
  public EmptyPool(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** Whether this was thrown because all connections were in use. */
  public static boolean isCauseOf(Throwable thrown) {
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Throwable t = thrown; t != null && seen.add(t); t = t.getCause()) {
      if (POOL_TIMEOUT_MESSAGE.matcher(t.toString()).find()) {
        return true;
      }
    }
    return false;
  }

  /** Records a failed check; true if the cause is a pool that has been empty only briefly. */
  public synchronized boolean excuses(Throwable thrown) {
    if (!isCauseOf(thrown)) {
      return false;
    }
    long now = nanoClock.getAsLong();
    emptySinceNanos = OptionalLong.of(emptySinceNanos.orElse(now));
    return now - emptySinceNanos.getAsLong() < GRACE_PERIOD.toNanos();
  }

  /** Records that a check got a connection, so that the pool is no longer empty. */
  public synchronized void ended() {
    emptySinceNanos = OptionalLong.empty();
  }
}
