package org.justonce.messaging.incoming;

import jakarta.enterprise.context.Dependent;

/** Says what the application's listeners may receive. */
@Dependent
public class ExpectedMessages {

  /**
   * Whether they may receive an outbox's events and Justonce's replies. An event or a repeated
   * reply is then recognised by its id alone, and a failed event backs off before its redelivery.
   */
  public boolean includeEventsAndReplies() {
    return true;
  }
}
