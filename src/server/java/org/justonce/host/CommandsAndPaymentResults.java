package org.justonce.host;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Alternative;
import jakarta.interceptor.Interceptor;
import org.justonce.messaging.incoming.ExpectedMessages;

/**
 * The server's queues carry commands and payment results. It compares the body of every duplicate,
 * because a duplicate gets the reply that was stored for the first body.
 */
@Alternative
@Priority(Interceptor.Priority.APPLICATION)
@Dependent
class CommandsAndPaymentResults extends ExpectedMessages {

  @Override
  public boolean includeEventsAndReplies() {
    return false;
  }
}
