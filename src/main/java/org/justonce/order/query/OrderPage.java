package org.justonce.order.query;

import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Optional;
import org.justonce.application.json.Nfc;
import org.justonce.application.paging.ListCursor;
import org.justonce.order.Order;
import org.justonce.order.value.OrderFilter;
import org.justonce.order.value.OrderStatus;
import org.justonce.platform.ListQuery;

/**
 * A keyset page of orders: its cost does not grow with its distance from the start. The ids come
 * from the index first, then the orders with all their lines in one query.
 */
public final class OrderPage {

  private OrderPage() {}

  /**
   * The page, newest first.
   *
   * @param after the last order of the page before; null for the first page
   * @param limit at least 1
   */
  public static List<Order> query(
      EntityManager entityManager, OrderFilter filter, ListCursor after, int limit) {
    List<String> ids =
        new ListQuery("SELECT o.id FROM Order o")
            .and("o.tenant = ?", filter.tenant().only())
            .and("o.status = ?", filter.status())
            .and(
                "o.id IN (SELECT r.orderId FROM OrderReference r WHERE r.reference = ?)",
                filter.reference())
            .and(
                "o.id IN (SELECT COALESCE(p.orderId, p.claimedOrderId) FROM Payment p WHERE p.providerRef IN (?))",
                Optional.ofNullable(filter.providerRef()).map(Nfc::stored))
            .and("o.createdAt > ?", filter.createdAfter())
            .and("o.createdAt < ?", filter.createdBefore())
            .and(
                "o.deadlines.dueAt <= CURRENT_TIMESTAMP AND o.status = ?",
                filter.onlyOverdue() ? OrderStatus.INVENTORY_RESERVED : null)
            .orderBy("o.createdAt DESC", "o.id DESC")
            .after(after, ListCursor::keys)
            .entities(entityManager, String.class, limit);
    return ids.isEmpty() ? List.of() : withLines(entityManager, ids);
  }

  /**
   * Each order comes once for each of its lines; Derby cannot compare long texts to leave any out.
   */
  private static List<Order> withLines(EntityManager entityManager, List<String> ids) {
    return entityManager
        .createQuery(
            """
            SELECT o FROM Order o JOIN FETCH o.lines
            WHERE o.id IN :ids ORDER BY o.createdAt DESC, o.id DESC""",
            Order.class)
        .setParameter("ids", ids)
        .getResultStream()
        .distinct()
        .toList();
  }
}
