package org.justonce.messaging;

import java.util.List;

/**
 * A way on which a broker takes many events at once. For one thread.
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
   * @param events of different streams
   * @param deadline by {@link System#nanoTime()}
   * @return those that the broker has stored in time, or had before; others may have arrived too
   * @throws RuntimeException when the broker fails; any of them may have arrived
   */
  List<WaitingEvent> send(List<WaitingEvent> events, long deadline) throws InterruptedException;

  /** Gives back the connection, if there is one. */
  @Override
  default void close() {}
}
