package org.justonce.application.job;

import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ThreadFactory;
import org.justonce.platform.Log;
import org.justonce.platform.PeriodicWork;
import org.justonce.platform.WakeUp;

/**
 * The CDI event that a bean observes to declare its periodic jobs. It is fired once on each node,
 * outside any transaction, when the schema is migrated and the embedded broker runs. If an observer
 * throws, the application does not start.
 */
public final class JobSchedule {

  private static final Log LOG = Log.of(JobSchedule.class);

  private final PeriodicWork work;
  private final ThreadFactory threads;
  private final Deque<Runnable> stopActions = new ConcurrentLinkedDeque<>();

  JobSchedule(PeriodicWork work, ThreadFactory threads) {
    this.work = work;
    this.threads = threads;
  }

  /** Declares a job. {@link PeriodicWork#every(Duration, String, Runnable)} has the contract. */
  public void every(Duration period, String name, Runnable job) {
    work.every(period, name, job);
  }

  /** Declares a job that a wake-up runs before its period is over. */
  public void every(Duration period, String name, Runnable job, WakeUp wakeUp) {
    work.every(period, name, job, wakeUp);
  }

  /** The container's thread factory, for a job that has a thread pool of its own. */
  public ThreadFactory threads() {
    return threads;
  }

  /**
   * Registers an action for the application's stop. The actions run in reverse order, before the
   * jobs are interrupted and the embedded broker stops. {@code @PreDestroy} promises no such order.
   */
  public void onStop(Runnable action) {
    stopActions.push(action);
  }

  void stop() {
    while (!stopActions.isEmpty()) {
      try {
        stopActions.pop().run();
      } catch (RuntimeException e) {
        LOG.warn("Background work did not stop cleanly", e);
      }
    }
  }
}
