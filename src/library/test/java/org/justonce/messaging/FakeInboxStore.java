package org.justonce.messaging;

import org.justonce.messaging.inbox.InboxStore;

/** An inbox without a database, to which every message is new. */
class FakeInboxStore extends InboxStore {

  @Override
  public boolean claim(Delivery delivery, boolean comparesBodies) {
    return true;
  }

  @Override
  public void requireEntry(Delivery delivery) {}
}
