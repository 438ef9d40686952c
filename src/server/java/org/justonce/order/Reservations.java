package org.justonce.order;

import jakarta.inject.Inject;
import java.util.List;
import org.justonce.catalogue.Inventory;
import org.justonce.catalogue.Product;
import org.justonce.container.NodeSingleton;
import org.justonce.dialect.SqlQuery;
import org.justonce.order.command.PlaceOrder;
import org.justonce.platform.Database;

/**
 * Locks and releases the stock of orders. All methods join the caller's transaction, and wait for
 * concurrent transactions up to the database's lock timeout.
 *
 * <p>Products are locked before the order, because a retried request to place an order reads the
 * order while it holds the product locks.
 */
@NodeSingleton
public record Reservations(Inventory inventory, OrderStore orders, Database database) {

  private static final SqlQuery<OrderStatus> STATUS =
      new SqlQuery<>(
          "SELECT status FROM customer_order WHERE id = ?",
          row -> OrderStatus.valueOf(row.getString(1)));

  private static final SqlQuery<String> SKUS =
      new SqlQuery<>(
          "SELECT sku FROM order_line WHERE order_id = ? AND sku IS NOT NULL",
          row -> row.getString(1));

  @Inject
  public Reservations {}

  /** Locks an unpaid order's products. JPA is avoided, since it would cache the unlocked order. */
  public void lockProducts(String orderId) {

    OrderStore.normalizeId(orderId)
        .filter(id -> database.read(STATUS, id).contains(OrderStatus.INVENTORY_RESERVED))
        .ifPresent(id -> inventory.lock(database.read(SKUS, id)));
  }

  public void lockProducts(List<PlaceOrder.Line> returnedLines) {

    inventory.lock(returnedLines.stream().map(PlaceOrder.Line::sku).toList());
  }

  /** Releases all reserved units of an order that the caller has locked. */
  void release(Order order) {
    orders.write(
        order.stockLines().stream()
            .map(line -> Product.release(line.sku(), line.quantity()))
            .toList());
  }
}
