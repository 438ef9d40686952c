package org.justonce.order.reference;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import org.justonce.dialect.Inserted;
import org.justonce.dialect.SqlQuery;
import org.justonce.order.command.PlaceOrder;
import org.justonce.order.id.OrderIds;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;

/**
 * Stores shops' order numbers. For each tenant and number, at most one order is unpaid or paid
 * rather than cancelled or expired. All methods join the caller's transaction.
 */
@ApplicationScoped
public class OrderReferenceStore {

  private static final SqlQuery<String> FIRST_ORDER =
      new SqlQuery<>(
          "SELECT order_id FROM order_reference WHERE tenant = ? AND reference = ? AND attempt = 1",
          row -> row.getString(1));

  /** Without the sort and the limit, PostgreSQL would plan this query anew for each order. */
  private static final String ANY_PAYMENT =
      """
      SELECT claimed_order_id FROM payment WHERE claimed_order_id BETWEEN ? AND ?
      ORDER BY claimed_order_id FETCH FIRST ROW ONLY""";

  private Database database;

  /** The installation's seed of order ids; null until it is first needed. */
  private volatile String seed;

  /** For the container. */
  OrderReferenceStore() {}

  @Inject
  public OrderReferenceStore(Database database) {
    this.database = database;
  }

  /**
   * Locks a number that has been assigned before, by the row of its first order.
   *
   * @return the newest order with this number, whatever the order's status
   */
  public OrderReference lock(String tenant, String reference) {
    database.lock(FIRST_ORDER, tenant, reference);
    String sql =
        "SELECT attempt, order_id FROM order_reference WHERE tenant = ? AND reference = ? ORDER BY attempt DESC FETCH FIRST ROW ONLY";
    return database
        .read(sql, row -> new OrderReference(row.getInt(1), row.getString(2)), tenant, reference)
        .get(0);
  }

  /**
   * The id of the next order of a command that has a reference.
   *
   * @param newest empty if the number is assumed to be new
   */
  public String nextOrderId(String tenant, PlaceOrder command, Optional<OrderReference> newest) {
    String firstId = OrderIds.of(seed(), tenant, command);
    if (newest.isEmpty()) {
      return firstId;
    }
    String sql = "SELECT id FROM customer_order WHERE id BETWEEN ? AND ?";
    return OrderIds.attempt(
        firstId, database.read(sql, row -> true, firstId, OrderIds.lastAttempt(firstId)).size());
  }

  /** The installation's seed of order ids, which is read once. */
  public String seed() {
    if (seed == null) {
      seed = database.read("SELECT seed FROM order_id_seed", row -> row.getString(1)).get(0);
    }
    return seed;
  }

  /**
   * Assigns the number to an order. The row is not new if a concurrent transaction has assigned it
   * after {@code newest}; this waits for such a transaction if it is still running. The result also
   * says whether a payment already names the order, as it may after a restore.
   */
  public Inserted tryAssign(
      String tenant, String reference, Optional<OrderReference> newest, String orderId) {
    return database.insertAndLook(
        SqlChange.of(
            "INSERT INTO order_reference (tenant, reference, attempt, order_id) VALUES (?, ?, ?, ?)",
            tenant,
            reference,
            newest.map(OrderReference::attempt).orElse(0) + 1,
            orderId),
        ANY_PAYMENT,
        orderId,
        OrderIds.lastAttempt(orderId));
  }

  /** Undoes this transaction's {@link #tryAssign}, because the order was rejected. */
  public void unassign(String tenant, String reference, String orderId) {
    database.execute(
        "DELETE FROM order_reference WHERE tenant = ? AND reference = ? AND order_id = ?",
        tenant,
        reference,
        orderId);
  }
}
