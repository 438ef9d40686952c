package org.justonce.order.money;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.justonce.application.TenantScope;
import org.justonce.application.json.Nfc;
import org.justonce.application.paging.TimeSlice;
import org.justonce.order.ownership.TenantTable;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.RefundStatus;
import org.justonce.platform.Database;
import org.justonce.platform.ListQuery;

/** Stores refund requests, and the refunds that are pending at providers. */
@ApplicationScoped
public class RefundStore {

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;

  /** For the container. */
  RefundStore() {}

  public RefundStore(EntityManager entityManager, Database database) {
    this.entityManager = entityManager;
    this.database = database;
  }

  /** Stores a refund. Its due time comes from the database's clock, which workers compare it to. */
  void add(Refund refund) {
    entityManager.persist(refund);
    entityManager.flush();
    if (refund.isToBeSent()) {
      database.execute(
          "UPDATE refund SET due_at = " + database.now() + " WHERE id = ?", refund.id());
    }
  }

  /** All refunds of an order, oldest first. */
  List<Refund> ofOrder(String orderId) {
    return entityManager
        .createQuery(
            "SELECT r FROM Refund r WHERE r.orderId = :order ORDER BY r.requestedAt, r.id",
            Refund.class)
        .setParameter("order", orderId)
        .getResultList();
  }

  Optional<Refund> find(String id) {
    return Optional.ofNullable(entityManager.find(Refund.class, id));
  }

  void refresh(Refund refund) {
    entityManager.refresh(refund);
  }

  /** Finds the refund that a provider's report is about, by our id or by the provider's. */
  Optional<Refund> findFor(PaymentReversalFact fact) {
    String provider = fact.payment().provider();
    return Optional.ofNullable(fact.refundId())
        .flatMap(this::find)
        .filter(refund -> refund.hasProvider(provider))
        .or(() -> find(provider, fact.reference()));
  }

  /** Finds a refund by the provider's id of it. */
  Optional<Refund> find(String provider, String refundRef) {
    return entityManager
        .createQuery(
            "SELECT r FROM Refund r WHERE r.provider = :provider AND r.refundRef IN :references",
            Refund.class)
        .setParameter("provider", provider)
        .setParameter("references", Nfc.storedForms(refundRef))
        .getResultStream()
        .findFirst();
  }

  /** Returns a page of refunds. A null status matches any. */
  List<Refund> page(TenantScope tenant, RefundStatus status, TimeSlice slice, int limit) {
    database.limitStatements();
    Comparator<Refund> oldestFirst =
        Comparator.comparing(Refund::requestedAt).thenComparing(Refund::id);
    return TenantTable.REFUND.page(
        database,
        tenant,
        ownership ->
            slice
                .applyTo(new ListQuery("SELECT * FROM refund"), "asked_at", "id")
                .and(ownership, tenant.singleTenant())
                .and("status = ?", status)
                .nativeEntities(entityManager, database, Refund.class, limit),
        slice.isNewestFirst() ? oldestFirst.reversed() : oldestFirst,
        limit);
  }

  /** Stops retrying a refund, so that an operator decides its result. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void leaveToOperator(String id) {
    database.execute("UPDATE refund SET due_at = NULL WHERE id = ?", id);
  }

  /** Records that a refund is pending at the provider; false if that was already known. */
  boolean addPending(PaymentReversalFact fact) {
    return database.insertIfAbsent(
        "INSERT INTO pending_refund (provider, provider_ref, back_ref, amount_minor, refund_id) VALUES (?, ?, ?, ?, ?)",
        fact.payment().provider(),
        fact.payment().providerRef(),
        fact.reference(),
        fact.payment().amountMinor(),
        fact.refundId());
  }

  /** Records that the refund's status was looked up at the provider. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void markChecked(String id) {
    database.execute("UPDATE refund SET checked_at = " + database.now() + " WHERE id = ?", id);
  }
}
