package org.justonce.payment.reversal;

import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.justonce.container.NodeSingleton;
import org.justonce.node.json.Nfc;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.reversal.PaymentReversalFact.Kind;
import org.justonce.platform.Database;
import org.justonce.sql.Identifiers;
import org.justonce.sql.LayersUnit;

/** Stores providers' reports of refunds and disputes. All methods join the caller's transaction. */
@NodeSingleton
public record PaymentReversalStore(@LayersUnit EntityManager entityManager, Database database) {

  @Inject
  public PaymentReversalStore {}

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

  /** As {@link #find(String, String)}, but locks the refund, and reads it again. */
  public Optional<PaymentReversal> lock(String provider, String refundRef) {
    Optional<PaymentReversal> found = find(provider, refundRef);
    found.ifPresent(refund -> entityManager.refresh(refund, LockModeType.PESSIMISTIC_WRITE));
    return found;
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
   * Returns the report once for each part into which operators have divided its refund, with that
   * part's reference and amount. An undivided refund has one part.
   */
  public List<PaymentReversalFact> partsOf(PaymentReversalFact report) {
    entityManager.flush();
    String prefix = PaymentReversal.prefixOf(report.reference(), PaymentReversalFact.PART);
    String sql =
        "SELECT back_ref, amount_minor FROM money_back WHERE provider = ? AND kind = 'REFUND' AND (back_ref = ? OR back_ref LIKE ? ESCAPE '!') ORDER BY id";
    return database.readWithoutWaiting(
        sql,
        row -> report.ofPart(row.getString(1), row.getLong(2)),
        report.payment().provider(),
        report.reference(),
        prefix.replaceAll("[!%_]", "!$0") + "%");
  }

  /**
   * Inserts a refund or dispute. The ids of its order and its receipt may be null.
   *
   * @return the new row's id; empty if a concurrent transaction has inserted the same reversal
   */
  public Optional<String> tryAdd(
      PaymentReversalFact fact, String orderId, String receiptId, Instant now) {
    String id = Identifiers.next();
    boolean isNew =
        database.insertIfAbsent(
            """
        INSERT INTO money_back (id, order_id, kind, provider, back_ref, provider_ref, amount_minor,
          currency, state, told_at, refund_id, provider_time, due_by, reason, named_order_id, payment_id)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""",
            id,
            orderId,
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
            fact.namedOrderId(),
            receiptId);
    return isNew ? Optional.of(id) : Optional.empty();
  }

  /**
   * Records that a refund is pending at the provider; false if that was known.
   *
   * @param paymentId the payment row that the report points to; null if the payment is unknown
   */
  public boolean addPending(PaymentReversalFact fact, String paymentId) {
    PaymentFact money = fact.payment();
    return database.insertIfAbsent(
        "INSERT INTO pending_refund (provider, provider_ref, back_ref, amount_minor, refund_id, payment_id) VALUES (?, ?, ?, ?, ?, ?)",
        money.provider(),
        money.providerRef(),
        fact.reference(),
        money.amountMinor(),
        fact.refundId(),
        paymentId);
  }

  /** Forgets that a refund is pending, because its result will not be booked. */
  public void deletePending(String provider, String refundRef) {
    database.execute(
        "DELETE FROM pending_refund WHERE provider = ? AND back_ref = ?", provider, refundRef);
  }

  /** Whether the provider has reported any refund or dispute under this payment reference. */
  public boolean hasAny(String provider, String paymentRef) {
    String sql =
        """
        SELECT 1 FROM money_back WHERE provider = ? AND provider_ref = ?
        UNION ALL SELECT 1 FROM pending_refund WHERE provider = ? AND provider_ref = ?""";
    return !database
        .readWithoutWaiting(sql, row -> true, provider, paymentRef, provider, paymentRef)
        .isEmpty();
  }

  /**
   * Gives a payment's refunds and disputes to another provider on the same account, except those
   * that it has already.
   *
   * @return the ids of the booked ones, which the caller journals
   */
  public List<String> moveToProvider(String paymentRef, String from, String to) {
    List<String> ids =
        database.readWithoutWaiting(
            "SELECT id FROM money_back WHERE provider = ? AND provider_ref = ?",
            row -> row.getString(1),
            from,
            paymentRef);
    String sql =
        """
        UPDATE %1$s SET provider = ?, payment_id = NULL%2$s WHERE provider = ? AND provider_ref = ?
          AND %3$s NOT IN (SELECT %3$s FROM %1$s WHERE provider = ? AND provider_ref = ?)""";
    Object[] values = {to, from, paymentRef, to, paymentRef};
    database.execute(sql.formatted("money_back", ", linked_as = NULL", "kind || back_ref"), values);
    database.execute(sql.formatted("pending_refund", "", "back_ref"), values);
    return ids;
  }

  private static Timestamp timestamp(Instant time) {
    return time == null ? null : Timestamp.from(time);
  }
}
