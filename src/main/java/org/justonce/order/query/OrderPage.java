package org.justonce.order.query;

import jakarta.persistence.EntityManager;
import jakarta.persistence.TypedQuery;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.justonce.application.json.Nfc;
import org.justonce.application.paging.ListCursor;
import org.justonce.order.Order;
import org.justonce.order.value.OrderFilter;

/**
 * A keyset page of orders: its cost does not grow with its distance from the start. The ids come
 * from the index first, then the orders with all their lines in one query.
 */
public final class OrderPage {

  private final StringBuilder jpql = new StringBuilder("SELECT o.id FROM Order o WHERE 1 = 1");
  private final Map<String, Object> values = new LinkedHashMap<>();

  private OrderPage(OrderFilter filter, ListCursor after) {
    narrow("tenant", filter.tenant(), "o.tenant = :tenant");
    narrow("status", filter.status(), "o.status = :status");
    narrow(
        "reference",
        filter.reference(),
        "o.id IN (SELECT r.orderId FROM OrderReference r WHERE r.reference = :reference)");
    narrow(
        "providerRef",
        filter.providerRef() == null ? null : Nfc.stored(filter.providerRef()),
        "o.id IN (SELECT COALESCE(p.orderId, p.claimedOrderId) FROM Payment p"
            + " WHERE p.providerRef IN :providerRef)");
    narrow("createdAfter", filter.createdAfter(), "o.createdAt > :createdAfter");
    narrow("createdBefore", filter.createdBefore(), "o.createdAt < :createdBefore");
    if (after != null) {
      narrow("at", after.createdAt(), "o.createdAt <= :at");
      narrow("id", after.id(), "(o.createdAt < :at OR o.id < :id)");
    }
    jpql.append(" ORDER BY o.createdAt DESC, o.id DESC");
  }

  private void narrow(String name, Object value, String condition) {
    if (value != null) {
      jpql.append(" AND ").append(condition);
      values.put(name, value);
    }
  }

  /**
   * The page, newest first.
   *
   * @param after the last order of the page before; null for the first page
   * @param limit at least 1
   */
  public static List<Order> query(
      EntityManager entityManager, OrderFilter filter, ListCursor after, int limit) {
    OrderPage page = new OrderPage(filter, after);
    TypedQuery<String> query =
        entityManager.createQuery(page.jpql.toString(), String.class).setMaxResults(limit);
    page.values.forEach(query::setParameter);
    List<String> ids = query.getResultList();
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
