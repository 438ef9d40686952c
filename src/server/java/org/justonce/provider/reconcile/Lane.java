package org.justonce.provider.reconcile;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.justonce.log.CallContext;
import org.justonce.platform.Log;

/**
 * The worker threads of one provider on this node, so that no provider waits for another. At most
 * half of the threads run retries, so that items which fail slowly leave room for new ones.
 */
final class Lane {

  private static final Log LOG = Log.of(Lane.class);

  static final int MAX_WORKERS = 16;

  /** The source and processor of a lane's work items. */
  interface Work {

    /** Stores the items that have become due, and returns the lane's backlog. */
    WorkItemStore.Backlog enqueueDue(String lane);

    /** Claims the next due item; see {@link WorkItemStore#claim}. */
    Optional<WorkItem> claim(String lane, boolean mayRetry);

    /** Makes one attempt at the item, and releases its claim. */
    void attempt(WorkItem item);
  }

  private final String name;
  private final Work work;
  private final Executor threads;
  private final Semaphore workerPermits = new Semaphore(MAX_WORKERS);
  private final Semaphore retryPermits = new Semaphore(MAX_WORKERS / 2);
  private volatile RuntimeException lastFailure;

  Lane(String name, Work work, Executor threads) {
    this.name = name;
    this.work = work;
    this.threads = threads;
  }

  /** Starts workers for the due items, and does not wait for them. */
  WorkItemStore.Backlog run() {
    WorkItemStore.Backlog backlog = work.enqueueDue(name);
    for (long i = 0; i < Math.min(backlog.due(), MAX_WORKERS) && workerPermits.tryAcquire(); i++) {
      try {
        threads.execute(this::workWhileDue);
      } catch (RejectedExecutionException e) {
        // The application is stopping.
        workerPermits.release();
      }
    }
    return backlog;
  }

  /** Throws the last failure of a worker, unless one has succeeded since or nothing is due. */
  void requireWorkingWorkers(WorkItemStore.Backlog backlog) {
    RuntimeException failure = lastFailure;
    if (failure != null && backlog.due() > 0) {
      throw failure;
    }
  }

  private void workWhileDue() {
    try {
      boolean hasWorked = true;
      while (hasWorked && !Thread.currentThread().isInterrupted()) {
        hasWorked = attemptNext();
        lastFailure = null;
      }
    } catch (RuntimeException e) {
      // The database failed. The next run reports that, and the item's claim expires.
      lastFailure = e;
      LOG.trace("A thread of lane " + name + " has failed", e);
    } finally {
      workerPermits.release();
    }
  }

  private boolean attemptNext() {
    boolean hasRetryPermit = retryPermits.tryAcquire();
    try {
      Optional<WorkItem> next = work.claim(name, hasRetryPermit);
      if (hasRetryPermit && next.filter(item -> item.attempts() == 1).isPresent()) {
        hasRetryPermit = false;
        retryPermits.release();
      }
      next.ifPresent(item -> CallContext.ofWork().run(() -> work.attempt(item)));
      return next.isPresent();
    } finally {
      if (hasRetryPermit) {
        retryPermits.release();
      }
    }
  }
}
