package org.justonce.speed;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The time in which the answers of a crowd count. It opens when each client has had a first answer,
 * because starting a thousand threads and connections on busy processors can outlast a round.
 * Instants are those of {@link System#nanoTime}.
 */
final class Window {

  private final AtomicInteger missing;
  private final Duration length;
  private final AtomicLong lastCountedNs = new AtomicLong();
  private volatile long opened;
  private volatile boolean isOpened;

  Window(int clients, Duration length) {
    this.missing = new AtomicInteger(clients);
    this.length = length;
  }

  /** Each client calls this once. */
  void arrive(long now) {
    if (missing.decrementAndGet() == 0) {
      opened = now;
      isOpened = true;
    }
  }

  /** Whether clients stop sending. */
  boolean isOver(long now) {
    return isOpened && now - opened >= length.toNanos();
  }

  /** Counts an answer, unless it came before the opening. One that comes late counts. */
  boolean count(long now) {
    if (!isOpened || now - opened < 0) {
      return false;
    }
    lastCountedNs.accumulateAndGet(now - opened, Math::max);
    return true;
  }

  /** From the opening to the last answer that counted. */
  Duration elapsed() {
    return Duration.ofNanos(lastCountedNs.get());
  }
}
