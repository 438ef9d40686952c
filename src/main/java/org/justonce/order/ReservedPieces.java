package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import org.justonce.catalogue.Inventory;
import org.justonce.catalogue.Product;
import org.justonce.platform.Database;
import org.justonce.platform.SqlQuery;

/**
 * Puts the pieces of an order back that is given up. All methods join the caller's transaction, and
 * wait for rivals up to the database's lock timeout.
 */
@ApplicationScoped
class ReservedPieces {

  private static final SqlQuery<OrderStatus> STATUS =
      new SqlQuery<>(
          "SELECT status FROM customer_order WHERE id = ?",
          row -> OrderStatus.valueOf(row.getString(1)));

  private static final SqlQuery<String> SKUS =
      new SqlQuery<>("SELECT sku FROM order_line WHERE order_id = ?", row -> row.getString(1));

  @Inject private Inventory inventory;
  @Inject private OrderStore orders;
  @Inject private Database database;

  /**
   * On Derby, locks the products of an order that waits for its payment. Call it before the order
   * is locked: a repeated placement reads the order while it holds them, and there readers wait.
   *
   * <p>Not by JPA, which would keep the order as it was before its lock.
   */
  void lockBeforeOrder(String orderId) {
    if (!database.hasSnapshots()) {
      OrderStore.known(orderId)
          .filter(id -> database.read(STATUS, id).contains(OrderStatus.INVENTORY_RESERVED))
          .ifPresent(id -> inventory.lock(database.read(SKUS, id)));
    }
  }

  /** Puts back those of an order that the caller has locked, after {@link #lockBeforeOrder}. */
  void release(Order order) {
    List<OrderLine> lines = order.lines();
    Map<String, Product> products = inventory.lock(lines.stream().map(OrderLine::sku).toList());
    lines.forEach(line -> products.get(line.sku()).release(line.quantity()));
    orders.write(inventory.writing(products.values()));
  }
}
