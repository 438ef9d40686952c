package org.justonce.node.job;

import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.justonce.background.PeriodicWork;
import org.justonce.background.WakeUp;
import org.justonce.platform.Log;

/**
 * The CDI event that a bean observes to declare its periodic jobs. It is fired once on each node,
 * outside any transaction, when the schema is migrated and the embedded broker runs. If an observer
 * throws, the application does not start.
 */
public final class JobSchedule {

  private static final Log LOG = Log.of(JobSchedule.class);

  private final PeriodicWork scheduler;
  private final ThreadFactory threads;
  private final Deque<Runnable> stopActions = new ConcurrentLinkedDeque<>();

  JobSchedule(PeriodicWork scheduler, ThreadFactory threads) {
    this.scheduler = scheduler;
    this.threads = threads;
  }

  /** Declares a job. {@link PeriodicWork#every(Duration, String, Runnable)} has the contract. */
  public void every(Duration period, String name, Runnable job) {
    scheduler.every(period, name, job);
  }

  /** Declares a periodic job that also runs early whenever {@code wakeUp} is signalled. */
  public void every(Duration period, String name, Runnable job, WakeUp wakeUp) {
    scheduler.every(period, name, job, wakeUp);
  }

  /**
   * Declares a job that works on a batch of ids. An id that fails does not delay the others, but
   * the run counts as failed.
   */
  public void forEach(
      Duration period, String name, Supplier<List<String>> batch, Consumer<String> work) {
    every(
        period,
        name,
        () -> {
          RuntimeException failure = null;
          for (String id : batch.get()) {
            if (Thread.currentThread().isInterrupted()) {
              return;
            }
            try {
              work.accept(id);
            } catch (RuntimeException e) {
              LOG.warn(name + " has failed for " + id, e);
              failure = e;
            }
          }
          if (failure != null) {
            throw failure;
          }
        });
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
