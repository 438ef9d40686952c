package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Optional;
import org.justonce.application.json.Nfc;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.PaymentReversalFact.Kind;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;

/** Stores providers' reports of refunds and disputes. All methods join the caller's transaction. */
@ApplicationScoped
public class PaymentReversalStore {

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;

  /** For the container. */
  PaymentReversalStore() {}

  PaymentReversalStore(EntityManager entityManager, Database database) {
    this.entityManager = entityManager;
    this.database = database;
  }

  public PaymentReversal get(String id) {
    return entityManager.find(PaymentReversal.class, id);
  }

  public Optional<PaymentReversal> find(PaymentReversalFact fact) {
    return find(fact.payment().provider(), fact.change().kind(), fact.reference());
  }

  /** Finds a refund by the provider's id of it. */
  public Optional<PaymentReversal> find(String provider, String refundRef) {
    return find(provider, Kind.REFUND, refundRef);
  }

  private Optional<PaymentReversal> find(String provider, Kind kind, String reference) {
    return entityManager
        .createQuery(
            """
            SELECT b FROM PaymentReversal b
            WHERE b.provider = :provider AND b.kind = :kind AND b.reference IN :references""",
            PaymentReversal.class)
        .setParameter("provider", provider)
        .setParameter("kind", kind)
        .setParameter("references", Nfc.storedForms(reference))
        .getResultStream()
        .findFirst();
  }

  /**
   * Inserts a reversal, whose order and receipt may be null; false if a concurrent transaction was
   * first.
   */
  public boolean tryAdd(PaymentReversalFact fact, Order order, String receiptId, Instant now) {
    return database.insertIfAbsent(
        """
        INSERT INTO money_back (id, order_id, kind, provider, back_ref, provider_ref, amount_minor,
          currency, state, told_at, refund_id, provider_time, due_by, reason, named_order_id, payment_id)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""",
        Identifiers.next(),
        order == null ? null : order.id(),
        fact.change().kind().name(),
        fact.payment().provider(),
        fact.reference(),
        fact.payment().providerRef(),
        fact.payment().amountMinor(),
        fact.payment().currency(),
        fact.change().state().name(),
        Timestamp.from(now),
        fact.refundId(),
        timestamp(fact.details().occurredAt()),
        timestamp(fact.details().dueBy()),
        fact.details().reason(),
        Identifiers.isWellFormed(fact.payment().orderId()) ? fact.payment().orderId() : null,
        receiptId);
  }

  private static Timestamp timestamp(Instant time) {
    return time == null ? null : Timestamp.from(time);
  }
}
