package org.justonce.messaging.jms;

import jakarta.jms.JMSException;
import jakarta.jms.ResourceAllocationRuntimeException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Puts a time limit on a JMS send by interrupting the thread. Artemis blocks a sender indefinitely
 * while its disk or the address is full, and none of its own timeouts applies.
 */
public final class SendLimit {

  private final Thread sendingThread = Thread.currentThread();
  private boolean hasEnded;
  private boolean hasTimedOut;

  private SendLimit() {}

  /** A send that may block. */
  public interface Send {
    void run() throws JMSException;
  }

  /**
   * Sends on the calling thread, and interrupts the send after the limit.
   *
   * @throws ResourceAllocationRuntimeException when the limit was exceeded. Whether the broker has
   *     the message is then unknown, unless the caller rolls back
   */
  public static void run(Duration limit, ScheduledExecutorService timer, Send send)
      throws JMSException {
    SendLimit sendLimit = new SendLimit();
    Future<?> alarm = timer.schedule(sendLimit::interrupt, limit.toMillis(), TimeUnit.MILLISECONDS);
    try {
      send.run();
    } catch (JMSException | RuntimeException e) {
      if (sendLimit.disarm()) {
        throw new ResourceAllocationRuntimeException("The broker had no room in time", null, e);
      }
      throw e;
    } finally {
      sendLimit.disarm();
      alarm.cancel(false);
    }
  }

  private synchronized void interrupt() {
    if (!hasEnded) {
      hasTimedOut = true;
      sendingThread.interrupt();
    }
  }

  /** Disarms the timer, clears any interrupt that it caused, and returns whether it fired. */
  private synchronized boolean disarm() {
    if (!hasEnded && hasTimedOut) {
      Thread.interrupted();
    }
    hasEnded = true;
    return hasTimedOut;
  }
}
