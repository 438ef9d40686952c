package org.justonce.messaging.outbox;

import jakarta.enterprise.context.Dependent;

/** Says who uses the table {@code outbox}. */
@Dependent
public class OutboxTable {

  /**
   * Whether other applications may append to it too. Each event must then name its {@link
   * EventOwner}, and the relay warns of events that no application sends.
   */
  public boolean mayBeShared() {
    return true;
  }
}
