package org.justonce.speed.archive;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.inbox.InboxStore;

/** Lets messages whose id begins with {@link #WITHOUT} take effect without an inbox row. */
@Alternative
@Priority(1)
@ApplicationScoped
public class InboxForSome extends InboxStore {

  /** How the ids of messages begin that pass by the inbox. */
  public static final String WITHOUT = "without-";

  @Override
  public boolean claim(Delivery delivery, boolean comparesBodies) {
    return delivery.messageId().startsWith(WITHOUT) || super.claim(delivery, comparesBodies);
  }
}
