package org.justonce.platform;

import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * A pool that has no free connection says nothing against its database. So a check of the database
 * that meets one has not failed, unless that lasts: then connections hang or have leaked.
 */
public final class EmptyPool {

  /** Longer than the driver waits for a database that hangs. */
  static final Duration LONGEST = Duration.ofSeconds(30);

  /** What the pools of Open Liberty, WildFly and Payara throw on a connection wait timeout. */
  private static final Pattern TIMEOUT =
      Pattern.compile(
          "ConnectionWaitTimeoutException|IJ000655|In-use connections equal max-pool-size");

  private final LongSupplier nanos;
  private OptionalLong since = OptionalLong.empty();

  /** For one series of checks, by a clock like {@link System#nanoTime}. */
  public EmptyPool(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Whether this was thrown because all connections were in use. */
  public static boolean isCauseOf(Throwable thrown) {
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Throwable t = thrown; t != null && seen.add(t); t = t.getCause()) {
      if (TIMEOUT.matcher(t.toString()).find()) {
        return true;
      }
    }
    return false;
  }

  /** Whether a check that has thrown this does not count as failed. */
  public synchronized boolean excuses(Throwable thrown) {
    if (!isCauseOf(thrown)) {
      return false;
    }
    long now = nanos.getAsLong();
    since = OptionalLong.of(since.orElse(now));
    return now - since.getAsLong() < LONGEST.toNanos();
  }

  /** A check has got a connection. */
  public synchronized void ended() {
    since = OptionalLong.empty();
  }
}
