package org.justonce.messaging.retry;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.platform.Log;
import org.justonce.sql.StoreProbe;

/**
 * Lets a consumer sit out an outage of the database with its message in hand. Failing it at once
 * would spend its delivery attempts, and drain the queue into the dead letters.
 *
 * <p>Each consumer waits with one message on its own thread, so no more threads wait than the
 * listener has sessions. When the server stops, the broker's adapter first takes no more messages
 * and then interrupts those that wait; ended sooner, they would be handed the next messages.
 */
@ApplicationScoped
public class StoreOutage {

  private static final Log LOG = Log.of(StoreOutage.class);
  private static final long POLL_MS = 1000;

  @Inject private StoreProbe store;

  @Inject
  @ConfigProperty(name = "justonce.messages.store-wait")
  private Optional<Duration> longestWait;

  private final LongSupplier nanos;

  /** The kinds of cause that are in the log, each with how many deliveries wait because of it. */
  private final Map<String, Integer> logged = new HashMap<>();

  /** For the container. */
  public StoreOutage() {
    this.nanos = System::nanoTime;
  }

  /** On the given database, by the given clock. */
  public StoreOutage(StoreProbe store, Optional<Duration> longestWait, LongSupplier nanos) {
    this.nanos = nanos;
    this.store = store;
    this.longestWait = longestWait;
  }

  /** The waiting of a delivery that has failed for the first time. */
  Wait begin() {
    return new Wait();
  }

  /**
   * A delivery has succeeded: a cause for which none waits is over, and is logged if it returns.
   */
  synchronized void delivered() {
    logged.values().removeIf(waiting -> waiting == 0);
  }

  /** Returns whether the cause is new. */
  private synchronized boolean count(String kind, int waiting) {
    boolean isNew = !logged.containsKey(kind);
    logged.merge(kind, waiting, Integer::sum);
    return isNew;
  }

  /** Of one delivery, however often it fails; the longest wait is for all of it. */
  final class Wait {

    private final long begin = nanos.getAsLong();
    private final Set<String> causes = new HashSet<>();
    private int failures;

    private Wait() {}

    /**
     * Waits until the database answers, and a moment at least: one that takes no writes answers,
     * too. Ends without it when the longest wait is over or the thread is interrupted.
     *
     * <p>Transaction: none; the caller's has been rolled back.
     *
     * @return whether the delivery may be tried again
     */
    boolean awaitAnswer(FailureCause cause) {
      // a single deadlock or stale connection is worth no warning
      if (!store.isReachable() || ++failures > 1 || isOver()) {
        logOnce(cause);
      }
      do {
        if (isOver() || isInterruptedInPause()) {
          return false;
        }
      } while (!store.isReachable());
      return true;
    }

    /** The delivery waits no more, whatever has become of it. */
    void end() {
      causes.forEach(kind -> count(kind, -1));
    }

    private void logOnce(FailureCause cause) {
      if (causes.add(cause.kind()) && count(cause.kind(), 1)) {
        LOG.warn(
            "Cannot process messages%s. Cause: %s"
                .formatted(isOver() ? "" : "; a message waits and is retried", cause.text()));
      }
    }

    private boolean isOver() {
      return longestWait
          .filter(longest -> nanos.getAsLong() - begin >= longest.toNanos())
          .isPresent();
    }
  }

  private static boolean isInterruptedInPause() {
    try {
      TimeUnit.MILLISECONDS.sleep(POLL_MS);
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }
}
