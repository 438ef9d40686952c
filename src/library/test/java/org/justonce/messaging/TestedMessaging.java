package org.justonce.messaging;

import jakarta.persistence.EntityManager;
import org.justonce.commitwatch.EffectTransaction;
import org.justonce.fixture.FakeTransactionRegistry;
import org.justonce.fixture.Transactions;
import org.justonce.messaging.inbox.InboxStore;
import org.justonce.messaging.jms.OutgoingMessage;
import org.justonce.messaging.outbox.EventOwner;
import org.justonce.messaging.outbox.OutboxBroker;
import org.justonce.messaging.outbox.OutboxStore;
import org.justonce.messaging.outbox.OutboxTable;
import org.justonce.messaging.outbox.RelayWakeUp;
import org.justonce.platform.Database;
import org.justonce.sql.StoredInstant;

/** Creates an outbox and an inbox for database tests that run without a server. */
public final class TestedMessaging {

  private TestedMessaging() {}

  /** An outbox whose events stay in the table, because nothing sends them to a broker. */
  public static Outbox outbox(Transactions transactions) {
    return outbox(transactions, new EventOwner());
  }

  /** As {@link #outbox(Transactions)}, of the given application. */
  public static Outbox outbox(Transactions transactions, EventOwner owner) {
    return outbox(transactions, owner, new RelayWakeUp(transactions.registry));
  }

  static Outbox outbox(Transactions transactions, EventOwner owner, RelayWakeUp relay) {
    return new Outbox(
        new OutboxStore(transactions.database, relay, owner, new OutboxTable()),
        new OutboxBroker() {
          @Override
          public void requireRouteFor(OutgoingMessage message) {}
        });
  }

  /** An inbox that joins its caller's transaction. */
  public static Inbox inbox(Transactions transactions) {
    return new Inbox(
        new InboxStore(transactions.entityManager), new EffectTransaction(), transactions.registry);
  }

  public static OutboxEvents events(EntityManager entityManager) {
    return new OutboxEvents(entityManager);
  }

  public static EventParking parking(EntityManager entityManager) {
    return new EventParking(entityManager);
  }

  /** Inserts an event with this id, as the given application does. */
  public static void append(
      EntityManager entityManager, EventOwner owner, String id, String stream, int sequence) {
    RelayWakeUp relay = new RelayWakeUp(new FakeTransactionRegistry());
    new OutboxStore(new Database(entityManager), relay, owner, new OutboxTable())
        .insert(new WaitingEvent(id, stream, sequence, "test", "{}", null, StoredInstant.now()));
  }
}
