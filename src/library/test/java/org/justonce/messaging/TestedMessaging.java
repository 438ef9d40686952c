package org.justonce.messaging;

import org.justonce.fixture.Transactions;
import org.justonce.messaging.outbox.EventOwner;
import org.justonce.messaging.outbox.RelayWakeUp;

/** Creates an outbox and an inbox for database tests that run without a server. */
public final class TestedMessaging {

  private TestedMessaging() {}

  /** An outbox whose events stay in the table, because nothing sends them to a broker. */
  public static Outbox outbox(Transactions transactions) {
    return new Outbox(
        transactions.entityManager, new RelayWakeUp(transactions.registry), new EventOwner());
  }

  /** An inbox that joins its caller's transaction. */
  public static Inbox inbox(Transactions transactions) {
    return new Inbox(transactions.entityManager);
  }
}
