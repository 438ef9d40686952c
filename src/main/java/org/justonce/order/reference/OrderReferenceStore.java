package org.justonce.order.reference;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.Optional;
import org.justonce.platform.Database;

/**
 * Stores shops' order numbers. For each tenant and number, at most one order is unpaid or paid
 * rather than cancelled or expired. All methods join the caller's transaction.
 */
@ApplicationScoped
public class OrderReferenceStore {

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;

  /** For the container. */
  OrderReferenceStore() {}

  public OrderReferenceStore(EntityManager entityManager, Database database) {
    this.entityManager = entityManager;
    this.database = database;
  }

  /** Finds the newest committed order with this number, whatever the order's status. */
  public Optional<OrderReference> newest(String tenant, String reference) {
    return entityManager
        .createQuery(
            """
            SELECT r FROM OrderReference r
            WHERE r.tenant = :tenant AND r.reference = :reference ORDER BY r.attempt DESC""",
            OrderReference.class)
        .setParameter("tenant", tenant)
        .setParameter("reference", reference)
        .setMaxResults(1)
        .getResultStream()
        .findFirst();
  }

  /**
   * Assigns the number to an order. Returns false if a concurrent transaction has assigned it since
   * {@link #newest} was read, and waits for such a transaction if it is still running.
   */
  public boolean tryAssign(
      String tenant, String reference, Optional<OrderReference> newest, String orderId) {
    return database.insertIfAbsent(
        "INSERT INTO order_reference (tenant, reference, attempt, order_id) VALUES (?, ?, ?, ?)",
        tenant,
        reference,
        newest.map(OrderReference::attempt).orElse(0) + 1,
        orderId);
  }
}
