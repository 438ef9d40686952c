package org.justonce.platform;

import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A look at the database that is made again and again, and is held to a twentieth of the time:
 * while it takes long, the next are left out. A look for a few rows takes long while a transaction
 * that is open for long keeps the database from clearing away what the rows were before. For one
 * thread.
 *
 * <p>The quicker of the last two looks counts: one alone may just have waited for a lock.
 */
public final class SparingLook {

  private static final int REST = 19;

  private final LongSupplier nanos;
  private boolean hasLooked;
  private long nextAt;
  private long tookBefore = Long.MAX_VALUE;

  /** By the clock of the JVM. */
  public SparingLook() {
    this(System::nanoTime);
  }

  SparingLook(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** What the look finds; empty when it is left out. One that fails is followed by the next. */
  public <T> Optional<T> look(Supplier<T> look) {
    long begin = nanos.getAsLong();
    if (hasLooked && begin - nextAt < 0) {
      return Optional.empty();
    }
    hasLooked = false;
    T found = look.get();
    long end = nanos.getAsLong();
    nextAt = end + REST * Math.min(end - begin, tookBefore);
    tookBefore = end - begin;
    hasLooked = true;
    return Optional.of(found);
  }
}
