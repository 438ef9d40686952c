package org.justonce.testing;

import java.time.InstantSource;
import org.justonce.idempotency.Once;
import org.justonce.messaging.IdempotentReceiver;
import org.justonce.messaging.Inbox;

/** Makes doubles that remember in memory what has taken effect. Each begins empty. */
public final class InMemory {

  private InMemory() {}

  /** Returns a receiver. To test a redelivery, pass it the same message again. */
  public static IdempotentReceiver receiver() {
    return new InMemoryReceiver();
  }

  /** Returns an inbox, for code without JMS. */
  public static Inbox inbox() {
    return new InMemoryInbox();
  }

  /**
   * Returns a {@link Once}. Its results pass through JSON-B as on a server, so a test also shows
   * whether your result type can be stored.
   */
  public static Once once() {
    return once(InstantSource.system());
  }

  /** As {@link #once()}, with the clock by which its results expire. */
  public static Once once(InstantSource clock) {
    return new InMemoryOnce(clock);
  }
}
