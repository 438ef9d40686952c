package org.justonce.messaging;

import jakarta.persistence.EntityManager;
import org.justonce.fixture.Transactions;
import org.justonce.messaging.inbox.InboxStore;
import org.justonce.messaging.inbox.InboxTransaction;
import org.justonce.messaging.outbox.EventOwner;
import org.justonce.messaging.outbox.RelayWakeUp;
import org.justonce.sql.StoredInstant;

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
    return new Inbox(
        new InboxStore(transactions.entityManager), new InboxTransaction(), transactions.registry);
  }

  public static OutboxEvents events(EntityManager entityManager) {
    return new OutboxEvents(entityManager);
  }

  public static EventParking parking(EntityManager entityManager) {
    return new EventParking(entityManager);
  }

  /** A row of the outbox, reserved for an application unless {@code reservation} is null. */
  public static OutboxEvent row(String id, String stream, int sequence, String reservation) {
    return new OutboxEvent(
        id, stream, sequence, "test", "{}", null, StoredInstant.now(), reservation);
  }
}
