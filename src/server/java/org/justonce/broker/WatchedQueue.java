package org.justonce.broker;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.platform.Log;

/** Tracks this node's consumers of a queue and replaces lost ones. Only one thread may check. */
final class WatchedQueue {

  private static final Log LOG = Log.of(WatchedQueue.class);

  /** Gives the resource adapter time to reconnect by itself. */
  private static final Duration RESTART_DELAY = Duration.ofSeconds(3);

  private static final Duration MAX_BACKOFF = Duration.ofSeconds(30);

  /** How long consumers may be missing, as during a failover, before that is reported. */
  private static final Duration REPORT_DELAY = Duration.ofSeconds(10);

  /** How long listeners may be missing after startup, since the server activates them last. */
  private static final Duration STARTUP_GRACE = Duration.ofMinutes(1);

  private final ConsumedQueue queue;
  private final InstantSource clock;
  private final Instant createdAt;
  private volatile QueueState state;
  private Instant missingSince;
  private Instant nextRestart;
  private int restarts;
  private ArtemisActivation.Progress progressAtLastRestart;
  private String cause;

  WatchedQueue(ConsumedQueue queue) {
    this(queue, InstantSource.system());
  }

  WatchedQueue(ConsumedQueue queue, InstantSource clock) {
    this.queue = queue;
    this.clock = clock;
    this.createdAt = clock.instant();
    this.state = new QueueState(queue, null, null, null);
  }

  QueueState state() {
    return state;
  }

  /** Checks a queue that a message-driven bean consumes. */
  void checkListener(BrokerQueries broker) throws ReflectiveOperationException {
    Optional<List<ArtemisActivation>> activations = ArtemisActivation.allOf(broker.factory());
    if (activations.isEmpty()) {
      return;
    }
    Optional<ArtemisActivation> activation =
        activations.get().stream().filter(one -> one.queue().equals(queue.queue())).findFirst();
    if (activation.isEmpty()) {
      if (activations.get().isEmpty() && clock.instant().isBefore(createdAt.plus(STARTUP_GRACE))) {
        missingSince = null;
      }
      cause =
          "No listener of this server is active on it. Check the destination of its activation specification.";
      updateState(0, 1);
      return;
    }
    updateState(activation.get().activeConsumers(), activation.get().configuredConsumers());
    if (missingSince != null && !clock.instant().isBefore(nextRestart)) {
      restart(activation.get(), broker);
    }
  }

  /** Checks a queue that {@link QueuePoller} consumes, which reconnects by itself. */
  void checkPollers(int consumers) {
    cause = "The broker is away, or lacks the queue. The log has the cause.";
    updateState(consumers, 1);
  }

  /** Restarts only if the queue is reachable, or the adapter would log a failure every second. */
  private void restart(ArtemisActivation activation, BrokerQueries broker)
      throws ReflectiveOperationException {
    Optional<String> accessError = broker.accessError(queue.queue());
    if (accessError.isPresent()) {
      cause = "The broker is away, or lacks the queue: " + accessError.get();
      restarts = 0;
    } else {
      cause =
          restarts < 3
              ? "Its consumers are being replaced."
              : "The broker closes or rejects new consumers. Check its log and the permissions.";
      ArtemisActivation.Progress now = activation.progress();
      if (restarts >= 2 && now.equals(progressAtLastRestart)) {
        activation.abandon(now);
      } else {
        activation.restart();
      }
      progressAtLastRestart = now;
      if (restarts == 0 && now.createdConsumers() >= activation.configuredConsumers()) {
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
                    List.of(RESTART_DELAY.multipliedBy(Math.max(1, restarts)), MAX_BACKOFF)));
  }

  private void updateState(int consumers, int wanted) {
    Instant now = clock.instant();
    if (consumers >= wanted) {
      missingSince = null;
      restarts = 0;
    } else if (missingSince == null) {
      missingSince = now;
      nextRestart = now.plus(RESTART_DELAY);
      cause = "It has lost its consumers.";
    }
    String fault = consumers == 0 && missingSince.plus(REPORT_DELAY).isBefore(now) ? cause : null;
    if (fault != null && !fault.equals(state.fault())) {
      LOG.warn("Queue " + queue.queue() + " is not consumed. " + fault);
    } else if (fault == null && state.fault() != null) {
      LOG.info("Queue " + queue.queue() + " is consumed again");
    }
    state = new QueueState(queue, consumers, fault, missingSince);
  }
}
