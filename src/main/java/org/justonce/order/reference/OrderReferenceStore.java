package org.justonce.order.reference;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.Optional;
import org.justonce.platform.Database;

/**
 * Which order has the number that a shop gives: one that waits or is paid, for each tenant and
 * number. All methods join the caller's transaction.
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

  /** The newest order with this number, whatever its status, as committed. */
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
   * Gives the number to an order, unless a rival has done so since the newest was read. A rival
   * that has not yet ended is waited for.
   *
   * @param newest as it was read; empty for none
   */
  public boolean give(
      String tenant, String reference, Optional<OrderReference> newest, String orderId) {
    return database.insertIfAbsent(
        "INSERT INTO order_reference (tenant, reference, attempt, order_id) VALUES (?, ?, ?, ?)",
        tenant,
        reference,
        newest.map(OrderReference::attempt).orElse(0) + 1,
        orderId);
  }
}
