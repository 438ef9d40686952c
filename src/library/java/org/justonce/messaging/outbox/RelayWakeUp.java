package org.justonce.messaging.outbox;

import jakarta.annotation.Resource;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.justonce.background.WakeUp;
import org.justonce.container.NodeSingleton;
import org.justonce.messaging.WaitingEvent;

/**
 * Wakes the relay of this node as soon as an event is committed or retried here. The relay usually
 * scans only the event ids of the last minute (see {@link OutboxScanCursor}), so this also tells it
 * how far back it must scan.
 */
@NodeSingleton
public class RelayWakeUp {
  private static final BinaryOperator<String> SMALLER =
      BinaryOperator.minBy(Comparator.nullsLast(Comparator.<String>naturalOrder()));

  @Resource private TransactionSynchronizationRegistry transactions;

  private final WakeUp wakeUp = new WakeUp();
  private final AtomicBoolean hasRetried = new AtomicBoolean();
  private final AtomicLong events = new AtomicLong();
  private final AtomicReference<String> smallestId = new AtomicReference<>();

  private final Map<String, WaitingEvent> uncommitted = new ConcurrentHashMap<>();

  /** For the container. */
  RelayWakeUp() {}

  public RelayWakeUp(TransactionSynchronizationRegistry transactions) {
    this.transactions = transactions;
  }

  /**
   * An event is about to be inserted into the outbox; it is time to send it if this transaction
   * commits.
   *
   * <p>Transaction: mandatory.
   */
  public void afterCommit(WaitingEvent event) {
    if (transactions.getTransactionStatus() != Status.STATUS_ACTIVE) {
      return;
    }
    String eventId = event.id();
    uncommitted.put(eventId, event);
    transactions.registerInterposedSynchronization(
        new Synchronization() {
          @Override
          public void beforeCompletion() {}

          @Override
          public void afterCompletion(int status) {
            uncommitted.remove(eventId);
            if (status == Status.STATUS_COMMITTED) {
              smallestId.accumulateAndGet(eventId, SMALLER);
              events.incrementAndGet();
              wakeUp.now();
            }
          }
        });
  }

  /** The lowest number that an open transaction of this node has taken in each stream. */
  Map<String, Integer> firstUncommittedByStream() {
    return uncommitted.values().stream()
        .collect(Collectors.toMap(WaitingEvent::stream, WaitingEvent::sequence, Math::min));
  }

  void retried(@Observes(during = TransactionPhase.AFTER_SUCCESS) EventRetried event) {
    hasRetried.set(true);
    wakeUp.now();
  }

  /** Whether an operator has retried events since the last call. They may have any age. */
  boolean takeRetried() {
    return hasRetried.getAndSet(false);
  }

  /** The oldest id among the events committed here since the last call. Ids sort by time. */
  Optional<String> takeSmallestId() {
    return Optional.ofNullable(smallestId.getAndSet(null));
  }

  /** A pause that ends when no more events are committed here. */
  BatchLinger gathering() {
    return new BatchLinger(events::get, System::nanoTime, TimeUnit.NANOSECONDS::sleep);
  }

  WakeUp wakeUp() {
    return wakeUp;
  }
}
