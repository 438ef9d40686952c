package org.justonce.messaging.outbox;

import jakarta.enterprise.context.Dependent;

/**
 * Says whether this application has the table {@code outbox} to itself.
 *
 * <p>The default suits every host. A host with its own table can save the work of sharing by
 * replacing this bean with an {@code @Alternative}.
 */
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
