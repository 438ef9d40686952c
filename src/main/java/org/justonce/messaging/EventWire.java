package org.justonce.messaging;

import java.util.List;

/**
 * A channel that sends batches of events to a broker. Not thread-safe.
 *
 * @deprecated events are sent by a {@link TransactedSender}
 */
@Deprecated
public interface EventWire extends AutoCloseable {

  /**
   * Sends the events persistently, and waits until the broker has stored them. None is sent after
   * the deadline.
   *
   * <p>Transaction: none may be active.
   *
   * @param events at most one from each stream (a sequence of events that must stay in order)
   * @param deadline a {@link System#nanoTime()} value
   * @return the events that the broker confirmed in time; others may have arrived too
   * @throws RuntimeException when the broker fails; any of the events may have arrived
   */
  List<WaitingEvent> send(List<WaitingEvent> events, long deadline) throws InterruptedException;

  /** Releases the connection, if there is one. */
  @Override
  default void close() {}
}
