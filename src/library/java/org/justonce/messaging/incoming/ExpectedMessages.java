package org.justonce.messaging.incoming;

import jakarta.enterprise.context.Dependent;

/**
 * Says what the application's listeners may receive.
 *
 * <p>The default is safe for every host. A host that knows better, as the Justonce server does,
 * replaces this bean with an {@code @Alternative}.
 */
@Dependent
public class ExpectedMessages {

  /**
   * Whether they may receive an outbox's events and the Justonce server's replies. These can come
   * again with another body, so {@link ReceivedMessage} then recognises them by their id alone. A
   * failed event also backs off before its redelivery.
   */
  public boolean includeEventsAndReplies() {
    return true;
  }
}
