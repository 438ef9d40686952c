package org.justonce.refund;

import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.justonce.accounting.ownership.TenantTable;
import org.justonce.business.TenantScope;
import org.justonce.container.NodeSingleton;
import org.justonce.node.json.Nfc;
import org.justonce.node.paging.TimeSlice;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.platform.Database;
import org.justonce.sql.LayersUnit;
import org.justonce.sql.ListQuery;

/** Stores refund requests. Transaction: the caller's. */
@NodeSingleton
public record RefundStore(@LayersUnit EntityManager entityManager, Database database) {

  /** The request that has used a key, and the first part of its refund. */
  public record KeyUse(String requestHash, String refundId) {}

  @Inject
  public RefundStore {}

  /** Stores a refund. Its due time comes from the database's clock, which workers compare it to. */
  public void add(Refund refund) {
    entityManager.persist(refund);
    entityManager.flush();
    if (refund.isToBeSent()) {
      database.execute(
          "UPDATE refund SET due_at = " + database.now() + " WHERE id = ?", refund.id());
    }
  }

  /** Stores a key's use, unless the key has one. Waits for a concurrent use to end. */
  public boolean tryAddKey(RefundKey key, KeyUse use) {
    return database.insertIfAbsent(
        "INSERT INTO refund_key (key_hash, request_hash, refund_id) VALUES (?, ?, ?)",
        key.hash(),
        use.requestHash(),
        use.refundId());
  }

  public Optional<KeyUse> findKey(RefundKey key) {
    return database
        .read(
            "SELECT request_hash, refund_id FROM refund_key WHERE key_hash = ?",
            row -> new KeyUse(row.getString(1), row.getString(2)),
            key.hash())
        .stream()
        .findFirst();
  }

  /** All refunds of an order, oldest first. */
  public List<Refund> ofOrder(String orderId) {
    return entityManager
        .createQuery(
            "SELECT r FROM Refund r WHERE r.orderId = :order ORDER BY r.requestedAt, r.id",
            Refund.class)
        .setParameter("order", orderId)
        .getResultList();
  }

  public Optional<Refund> find(String id) {
    return Optional.ofNullable(entityManager.find(Refund.class, id));
  }

  public void refresh(Refund refund) {
    entityManager.refresh(refund);
  }

  /** Finds the refund that a provider's report is about, by our id or by the provider's. */
  public Optional<Refund> findFor(PaymentReversalFact fact) {
    String provider = fact.payment().provider();
    return Optional.ofNullable(fact.refundId())
        .flatMap(this::find)
        .filter(refund -> refund.provider().equals(provider))
        .or(() -> find(provider, fact.reference()));
  }

  /** Finds a refund by the provider's id of it. */
  public Optional<Refund> find(String provider, String refundRef) {
    return entityManager
        .createQuery(
            "SELECT r FROM Refund r WHERE r.provider = :provider AND r.refundRef IN :references",
            Refund.class)
        .setParameter("provider", provider)
        .setParameter("references", Nfc.storedForms(refundRef))
        .getResultStream()
        .findFirst();
  }

  /**
   * The payment on which an operator has recorded the reported refund. The report may name another,
   * since its sender need not know the payment.
   */
  public Optional<String> paymentOfRecord(PaymentReversalFact fact) {
    String sql =
        """
        SELECT r.payment_id FROM money_back b, refund r WHERE b.provider = ? AND b.kind = 'REFUND' AND b.back_ref = ?
          AND r.reversal_id = b.id AND r.sent_by IS NOT NULL AND r.payment_id IS NOT NULL""";
    return fact.change().isDispute()
        ? Optional.empty()
        : database
            .readWithoutWaiting(
                sql, row -> row.getString(1), fact.payment().provider(), fact.reference())
            .stream()
            .findFirst();
  }

  /** Returns a page of refunds. A null status matches any. */
  public List<Refund> page(TenantScope tenant, RefundStatus status, TimeSlice slice, int limit) {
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

  /** Stops retrying a refund, so that an operator decides its result. */
  public void leaveToOperator(String id) {
    database.execute("UPDATE refund SET due_at = NULL WHERE id = ?", id);
  }

  /** Records that the refund's status was looked up at the provider. */
  public void markChecked(String id) {
    database.execute("UPDATE refund SET checked_at = " + database.now() + " WHERE id = ?", id);
  }
}
