package org.justonce.background;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Ends the pause of one piece of {@link PeriodicWork}. Any number of calls make one run. */
public final class WakeUp {

  private final Semaphore calls = new Semaphore(0);

  /** There is something to do. Never waits. */
  public void now() {
    if (calls.availablePermits() == 0) {
      calls.release();
    }
  }

  /** Waits for a call, but not longer than the pause. */
  void await(Duration pause) throws InterruptedException {
    if (calls.tryAcquire(pause.toNanos(), TimeUnit.NANOSECONDS)) {
      calls.drainPermits();
    }
  }
}
