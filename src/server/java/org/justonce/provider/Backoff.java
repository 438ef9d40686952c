package org.justonce.provider;

import java.time.Duration;

/** The delay before a failed call to a provider is retried, in whole seconds. */
public final class Backoff {

  private static final long MIN_SECONDS = 2;
  private static final long MAX_SECONDS = 60;

  /** After this many attempts, about an hour, a failure is unlikely to clear soon. */
  private static final int MANY_ATTEMPTS = 60;

  /** Stays below the time for which an order's expiry is postponed to await a provider lookup. */
  private static final Duration LONG_BACKOFF = Duration.ofMinutes(10);

  private Backoff() {}

  /** The backoff of a provider: the time for which it has been failing, within 2 to 60 seconds. */
  static Duration after(Duration failingFor) {
    return Duration.ofSeconds(Math.min(MAX_SECONDS, Math.max(MIN_SECONDS, failingFor.toSeconds())));
  }

  /** The backoff of one task: it doubles up to a minute, and is 10 minutes from attempt 60 on. */
  public static Duration after(int attempts) {
    return attempts < MANY_ATTEMPTS ? after(Duration.ofSeconds(1L << attempts)) : LONG_BACKOFF;
  }
}
