package org.justonce.messaging.retry;

import org.justonce.messaging.incoming.MessageIdentity;

/** Stores no failures, for tests without a database. */
public final class DiscardedFailures extends MessageFailures {

  @Override
  void note(String consumer, MessageIdentity message, int deliveryCount, String reason) {}

  @Override
  public Runnable prepareToForget(String consumer, MessageIdentity message) {
    return () -> {};
  }

  @Override
  public void forgetInThisTransaction(String consumer, MessageIdentity message) {}
}
