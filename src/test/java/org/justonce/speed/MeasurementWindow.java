package org.justonce.speed;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The measurement window of a benchmark with many clients. It opens when every client has received
 * a first response, because starting a thousand threads and connections on busy CPUs can take
 * longer than the measurement. All times are {@link System#nanoTime} values.
 */
final class MeasurementWindow {

  private final AtomicInteger unreadyClients;
  private final Duration length;
  private final AtomicLong elapsedNs = new AtomicLong();
  private volatile long openedAtNs;
  private volatile boolean isOpened;

  MeasurementWindow(int clients, Duration length) {
    this.unreadyClients = new AtomicInteger(clients);
    this.length = length;
  }

  /** Each client calls this once when it is ready. The last call opens the window. */
  void markClientReady(long nowNs) {
    if (unreadyClients.decrementAndGet() == 0) {
      openedAtNs = nowNs;
      isOpened = true;
    }
  }

  /** Returns whether the clients should stop sending. */
  boolean isOver(long nowNs) {
    return isOpened && nowNs - openedAtNs >= length.toNanos();
  }

  /** Counts a response, even after the window's end. Returns false if it preceded the opening. */
  boolean recordResponse(long nowNs) {
    if (!isOpened || nowNs - openedAtNs < 0) {
      return false;
    }
    elapsedNs.accumulateAndGet(nowNs - openedAtNs, Math::max);
    return true;
  }

  /** Returns the time from the opening to the last counted response. */
  Duration elapsed() {
    return Duration.ofNanos(elapsedNs.get());
  }
}
