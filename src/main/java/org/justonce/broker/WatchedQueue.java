package org.justonce.broker;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.platform.Log;

/**
 * Follows the consumers of one queue on this node, and has missing ones replaced. One thread looks.
 */
final class WatchedQueue {

  private static final Log LOG = Log.of(WatchedQueue.class);

  /** The adapter's own reconnection comes first. */
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private static final Duration LONGEST_BACKOFF = Duration.ofSeconds(30);

  /** Until then it may be starting, or failing over. */
  private static final Duration UNREPORTED = Duration.ofSeconds(10);

  /** A server activates its listeners last, on a busy machine long after the watch has begun. */
  private static final Duration LONGEST_START = Duration.ofMinutes(1);

  private final ConsumedQueue queue;
  private final InstantSource clock;
  private final Instant begin;
  private volatile QueueState state;
  private Instant missingSince;
  private Instant nextRestart;
  private int restarts;
  private ArtemisActivation.Progress atLastRestart;
  private String cause;

  WatchedQueue(ConsumedQueue queue) {
    this(queue, InstantSource.system());
  }

  WatchedQueue(ConsumedQueue queue, InstantSource clock) {
    this.queue = queue;
    this.clock = clock;
    this.begin = clock.instant();
    this.state = new QueueState(queue, null, null, null);
  }

  QueueState state() {
    return state;
  }

  /** Where a message-driven bean consumes it. */
  void lookAtListener(BrokerQuestions broker) throws ReflectiveOperationException {
    Optional<List<ArtemisActivation>> all = ArtemisActivation.behind(broker.broker());
    if (all.isEmpty()) {
      return;
    }
    Optional<ArtemisActivation> own =
        all.get().stream().filter(one -> one.queue().equals(queue.queue())).findFirst();
    if (own.isEmpty()) {
      if (all.get().isEmpty() && clock.instant().isBefore(begin.plus(LONGEST_START))) {
        missingSince = null;
      }
      cause =
          "No listener of this server is active on it. Check the destination of its activation specification.";
      count(0, 1);
      return;
    }
    count(own.get().consumers(), own.get().wanted());
    if (missingSince != null && !clock.instant().isBefore(nextRestart)) {
      restart(own.get(), broker);
    }
  }

  /** Where the application fetches its messages, and reconnects by itself. */
  void lookAtPullers(int consumers) {
    cause = "The broker is away, or lacks the queue. The log has the cause.";
    count(consumers, 1);
  }

  /** Only when it can succeed: the adapter would log a failure every second. */
  private void restart(ArtemisActivation activation, BrokerQuestions broker)
      throws ReflectiveOperationException {
    Optional<String> obstacle = broker.obstacle(queue.queue());
    if (obstacle.isPresent()) {
      cause = "The broker is away, or lacks the queue: " + obstacle.get();
      restarts = 0;
    } else {
      cause =
          restarts < 3
              ? "Its consumers are being replaced."
              : "The broker closes or rejects new consumers. Check its log and the permissions.";
      ArtemisActivation.Progress now = activation.progress();
      if (restarts >= 2 && now.equals(atLastRestart)) {
        activation.abandon(now);
      } else {
        activation.restart();
      }
      atLastRestart = now;
      if (restarts == 0 && now.made() >= activation.wanted()) {
        LOG.info(
            "Replacing the consumers of "
                + queue.queue()
                + ". If the broker's log says AMQ222151, it cannot convert a message, which will be a dead letter that only the broker can show");
      }

      restarts++;
    }
    nextRestart =
        clock
            .instant()
            .plus(
                Collections.min(
                    List.of(PATIENCE.multipliedBy(Math.max(1, restarts)), LONGEST_BACKOFF)));
  }

  private void count(int consumers, int wanted) {
    Instant now = clock.instant();
    if (consumers >= wanted) {
      missingSince = null;
      restarts = 0;
    } else if (missingSince == null) {
      missingSince = now;
      nextRestart = now.plus(PATIENCE);
      cause = "It has lost its consumers.";
    }
    String fault = consumers == 0 && missingSince.plus(UNREPORTED).isBefore(now) ? cause : null;
    if (fault != null && !fault.equals(state.fault())) {
      LOG.warn("Queue " + queue.queue() + " is not consumed. " + fault);
    } else if (fault == null && state.fault() != null) {
      LOG.info("Queue " + queue.queue() + " is consumed again");
    }
    state = new QueueState(queue, consumers, fault, missingSince);
  }
}
