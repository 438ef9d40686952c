package org.justonce.provider.checkout;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.Timestamp;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.justonce.order.ProviderWait;
import org.justonce.platform.Database;
import org.justonce.provider.ProviderPayment;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;

/**
 * Stores payment attempts, and their open payments (providers' checkout sessions). All methods join
 * the caller's transaction, which must lock the order before it changes anything.
 */
@ApplicationScoped
public class PaymentRequestStore {

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;

  /** For the container. */
  PaymentRequestStore() {}

  public PaymentRequestStore(EntityManager entityManager, Database database) {
    this.entityManager = entityManager;
    this.database = database;
  }

  /** All attempts of an order, oldest first. */
  List<PaymentAttempt> attempts(String orderId) {
    return entityManager
        .createQuery(
            "SELECT a FROM PaymentAttempt a WHERE a.orderId = :order ORDER BY a.begunAt, a.attempt",
            PaymentAttempt.class)
        .setParameter("order", orderId)
        .getResultList();
  }

  /** The attempts at one provider, sorted by number because the clocks of nodes differ. */
  List<PaymentAttempt> attempts(String orderId, String provider) {
    return attempts(orderId).stream()
        .filter(row -> row.provider().equals(provider))
        .sorted(Comparator.comparingInt(PaymentAttempt::number))
        .toList();
  }

  void add(PaymentAttempt attempt) {
    entityManager.persist(attempt);
    entityManager.flush();
  }

  /** Records how an attempt ended, and deletes its open payment. */
  void end(PaymentAttempt attempt, String paymentId, String reason) {
    attempt.end(paymentId, reason, StoredInstant.now());
    entityManager.flush();
    database.execute(
        "DELETE FROM payment_request WHERE order_id = ? AND provider = ?",
        attempt.orderId(),
        attempt.provider());
  }

  /** The payments of an order that are open, at most one at each provider. */
  List<PaymentRequest> findOpen(String orderId) {
    return entityManager
        .createQuery(
            "SELECT r FROM PaymentRequest r WHERE r.orderId = :orderId ORDER BY r.openedAt",
            PaymentRequest.class)
        .setParameter("orderId", orderId)
        .getResultList();
  }

  Optional<ProviderPayment> findOpen(String orderId, String provider) {
    return findOpen(orderId).stream()
        .filter(row -> row.provider().equals(provider))
        .findFirst()
        .map(PaymentRequest::payment);
  }

  /** Records a payment as open; false if the provider gave the same id to another order. */
  boolean tryAddOpen(String orderId, String provider, ProviderPayment payment) {
    return database.insertIfAbsent(
        """
        INSERT INTO payment_request
          (id, order_id, provider, provider_payment_id, payment_url, opened_at)
        VALUES (?, ?, ?, ?, ?, ?)""",
        Identifiers.next(),
        orderId,
        provider,
        payment.id(),
        payment.url(),
        Timestamp.from(StoredInstant.now()));
  }

  /** The attempt that has opened this payment, ended or not. */
  Optional<PaymentAttempt> attemptOf(String orderId, String provider, String paymentId) {
    boolean isOpen =
        findOpen(orderId, provider).filter(open -> open.id().equals(paymentId)).isPresent();
    return attempts(orderId, provider).stream()
        .filter(row -> row.isEnded() ? row.hasPaymentId(paymentId) : isOpen)
        .findFirst();
  }

  /** Why the order's expiry must wait for a provider; null if no attempt is being polled. */
  ProviderWait providerWait(String orderId) {
    return attempts(orderId).stream()
        .filter(PaymentAttempt::isPolled)
        .map(row -> row.isProcessing() ? ProviderWait.PROCESSING : ProviderWait.PAGE)
        .max(Comparator.naturalOrder())
        .orElse(null);
  }
}
