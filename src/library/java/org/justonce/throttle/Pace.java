package org.justonce.throttle;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.justonce.container.NodeSingleton;

/**
 * Backpressure on this node: delays idempotent operations while the relay, which sends their outbox
 * events to the broker, lags behind. The delay grows with the lag, up to 200 ms, so that the relay
 * can keep up with the operations.
 */
@NodeSingleton
public class Pace {

  /** Up to this lag, as after a burst, no operation is delayed. */
  private static final Duration TOLERATED_LAG = Duration.ofMillis(500);

  private static final Duration MAX_DELAY = Duration.ofMillis(200);

  private static final int LAG_TO_DELAY_RATIO = 5;

  /**
   * A relay that has not reported for this long is stalled, and gains nothing from slower
   * operations. A working relay claims its next batch sooner.
   */
  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(15);

  private final LongSupplier nanoClock;
  private volatile Report lastReport = new Report(Duration.ZERO, 0, true);

  private record Report(Duration lag, long atNanos, boolean isIdle) {}

  public Pace() {
    this(System::nanoTime);
  }

  Pace(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /**
   * Reports that the relay is working.
   *
   * @param lag how long events have been waiting, if more than one batch waits; otherwise zero
   */
  public void isWorking(Duration lag) {
    lastReport = new Report(lag, nanoClock.getAsLong(), false);
  }

  /** Reports that the relay has caught up, or cannot work now whatever the load. */
  public void isLevel() {
    lastReport = new Report(Duration.ZERO, nanoClock.getAsLong(), true);
  }

  /** The relay's lag; zero if it has caught up or is stalled. */
  public Duration behind() {
    Report report = lastReport;
    long ageNanos = nanoClock.getAsLong() - report.atNanos;
    return report.isIdle || ageNanos > REPORT_TIMEOUT.toNanos()
        ? Duration.ZERO
        : report.lag.plusNanos(ageNanos);
  }

  Duration currentDelay() {
    Duration excessLag = behind().minus(TOLERATED_LAG);
    if (excessLag.isNegative()) {
      return Duration.ZERO;
    }
    Duration delay = excessLag.dividedBy(LAG_TO_DELAY_RATIO);
    return delay.compareTo(MAX_DELAY) < 0 ? delay : MAX_DELAY;
  }

  /** Delays the calling operation, which must hold no connection and no lock. */
  public void await() {
    Duration delay = currentDelay();
    if (!delay.isZero()) {
      try {
        TimeUnit.NANOSECONDS.sleep(delay.toNanos());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
