package org.justonce.broker;

import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.incoming.ConsumerActivity;
import org.justonce.platform.Log;

/**
 * Detects a stalled queue: messages wait and none is consumed, although consumers are open. It
 * looks only at progress, so it finds any cause. Only one thread may run the checks.
 */
final class QueueProgress {

  static final Duration STALL_THRESHOLD = Duration.ofSeconds(15);

  private static final Log LOG = Log.of(QueueProgress.class);
  private static final String NOT_DELIVERED =
      "A message waits, and the broker hands it to no consumer. Check whether the queue is paused.";

  private final ConsumedQueue queue;
  private final ConsumerActivity activity;
  private final InstantSource clock;
  private Snapshot lastSnapshot;
  private Instant unchangedSince;
  private volatile Stall stall;

  /**
   * The result of one check. The queue makes no progress while checks give equal snapshots.
   *
   * @param finishedCount the number of deliveries that this node has finished
   * @param firstMessage identifies the first waiting message
   */
  private record Snapshot(String fault, long finishedCount, String firstMessage) {}

  private record Stall(Snapshot snapshot, Instant since) {}

  QueueProgress(ConsumedQueue queue, ConsumerActivity activity, InstantSource clock) {
    this.queue = queue;
    this.activity = activity;
    this.clock = clock;
  }

  /** Returns the state with the current stall as its fault, unless it already has a fault. */
  QueueState withStall(QueueState state) {
    Stall current = stall;
    return state.fault() != null
            || current == null
            || current.snapshot().finishedCount() != deliveryCounts().ended()
        ? state
        : new QueueState(queue, state.consumers(), current.snapshot().fault(), current.since());
  }

  /** Checks for progress. Ignores a queue without consumers, which {@link WatchedQueue} reports. */
  void check(QueueState state, BrokerQueries broker) {
    Instant now = clock.instant();
    Snapshot snapshot = Integer.valueOf(0).equals(state.consumers()) ? null : takeSnapshot(broker);
    if (snapshot == null || !snapshot.equals(lastSnapshot)) {
      unchangedSince = now;
    }
    lastSnapshot = snapshot;
    boolean isStalled = snapshot != null && !now.isBefore(unchangedSince.plus(STALL_THRESHOLD));
    if (isStalled && stall == null) {
      LOG.warn("Queue " + queue.queue() + " is not consumed. " + snapshot.fault());
    } else if (!isStalled && stall != null && snapshot != null) {
      LOG.info("Queue " + queue.queue() + " is consumed again");
    }
    stall = isStalled ? new Stall(snapshot, unchangedSince) : null;
  }

  private Snapshot takeSnapshot(BrokerQueries broker) {
    ConsumerActivity.Count count = deliveryCounts();
    if (count.running() > 0) {
      return new Snapshot(
          "Its consumers do not finish their messages. Check the database and its locks.",
          count.ended(),
          "");
    }
    try {
      return broker
          .peekMessageId(queue.queue())
          .map(first -> new Snapshot(NOT_DELIVERED, count.ended(), first))
          .orElse(null);
    } catch (JMSSecurityException e) {
      LOG.trace("The broker does not permit browsing " + queue.queue(), e);
      return null;
    } catch (JMSException | RuntimeException e) {
      LOG.trace("Cannot browse " + queue.queue(), e);
      return new Snapshot("The broker does not respond.", count.ended(), "");
    }
  }

  private ConsumerActivity.Count deliveryCounts() {
    return activity.of(queue.consumer());
  }
}
