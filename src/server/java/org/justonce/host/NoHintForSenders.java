package org.justonce.host;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Alternative;
import jakarta.interceptor.Interceptor;
import org.justonce.messaging.UnusableMessageException;
import org.justonce.messaging.incoming.UnreadableMessageHint;

/**
 * The server replies to the sender with the reason, and a sender has no use for a Java method's
 * name.
 */
@Alternative
@Priority(Interceptor.Priority.APPLICATION)
@Dependent
class NoHintForSenders extends UnreadableMessageHint {

  @Override
  public UnusableMessageException addTo(UnusableMessageException unreadable) {
    return unreadable;
  }
}
