package org.justonce.messaging;

import org.justonce.platform.Transactions;

/** The message layer on the store harness. */
public final class TestedMessaging {

  private TestedMessaging() {}

  /** An outbox without a relay: its events stay in the table. */
  public static Outbox outbox(Transactions transactions) {
    return new Outbox(
        transactions.entityManager, new RelayWakeUp(transactions.registry), new EventOwner());
  }

  /** It joins its caller's transaction. */
  public static Inbox inbox(Transactions transactions) {
    return new Inbox(transactions.entityManager);
  }
}
