package org.justonce.messaging.incoming;

import jakarta.enterprise.context.Dependent;

/**
 * Says what the application's listeners may receive.
 *
 * <p>The default suits every host. A host that receives no events and no replies can replace this
 * bean with an {@code @Alternative}. The body of every duplicate is then compared, which detects
 * more reused ids.
 */
@Dependent
public class ExpectedMessages {

  /**
   * Whether they may receive an outbox's events and the replies of Justonce's order service. These
   * can come again with another body, so {@link ReceivedMessage} then recognises them by their id
   * alone. A failed event also backs off before its redelivery.
   */
  public boolean includeEventsAndReplies() {
    return true;
  }
}
