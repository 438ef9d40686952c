package org.justonce.messaging.inbox;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.interceptor.Interceptor;
import org.justonce.messaging.Delivery;

/** Takes every delivery for the first of its message. */
@Alternative
@Priority(Interceptor.Priority.APPLICATION)
@ApplicationScoped
public class ForgetfulInbox extends InboxStore {

  @Override
  public boolean claim(Delivery delivery, boolean comparesBodies) {
    super.claim(delivery, comparesBodies);
    return true;
  }
}
