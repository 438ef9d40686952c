package org.justonce.messaging;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.platform.Log;
import org.justonce.platform.StoreProbe;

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

  /** For the container. */
  public StoreOutage() {
    this.nanos = System::nanoTime;
  }

  /** On the given database, by the given clock. */
  StoreOutage(StoreProbe store, Optional<Duration> longestWait, LongSupplier nanos) {
    this.nanos = nanos;
    this.store = store;
    this.longestWait = longestWait;
  }

  /** The waiting of a delivery that has failed for the first time. */
  Wait begin() {
    return new Wait();
  }

  /** Of one delivery, however often it fails; the longest wait is for all of it. */
  final class Wait {

    private final long begin = nanos.getAsLong();
    private int failuresWithAnswer;

    private Wait() {}

    /**
     * Waits until the database answers, and a moment at least: one that takes no writes answers,
     * too. Ends without it when the longest wait is over or the thread is interrupted.
     *
     * <p>Transaction: none; the caller's has been rolled back.
     *
     * @return whether the delivery may be tried again
     */
    boolean awaitAnswer() {
      if (!store.isReachable()) {
        LOG.warn("The database is unreachable; a message waits and is retried");
      } else if (++failuresWithAnswer == 2) {
        LOG.warn(
            "The database answers but accepts no writes; a message waits and is retried. Check for"
                + " a full disk, read-only mode, a locked table or a time limit that is too short");
      }
      do {
        if (isOver() || isInterruptedInPause()) {
          return false;
        }
      } while (!store.isReachable());
      return true;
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
