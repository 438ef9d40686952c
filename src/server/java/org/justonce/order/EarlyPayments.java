package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.justonce.business.Refusal;
import org.justonce.node.job.JobSchedule;
import org.justonce.order.id.OrderIds;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Payment;
import org.justonce.platform.Database;
import org.justonce.sql.StoredInstant;

/**
 * Applies the payments that providers have reported before their order existed. This happens after
 * a restore: the report names the lost order, and the shop places that order again under
 * {@linkplain OrderIds its old id}. A payment for a lost later attempt also pays the attempt that
 * is open.
 */
@ApplicationScoped
@Transactional
public class EarlyPayments {

  /** The payments that no order has had, because the order that they name did not exist. */
  private static final String IS_EARLY =
      "status IN ('UNAPPLIED', 'REFUNDED') AND reason IN ('order-not-found', 'other-application')";

  private static final Duration SEARCHED_PERIOD = Duration.ofHours(1);

  private OrderStore orders;
  private ReceiptLocks locks;
  private Allocations allocations;
  private ReceiptBookkeeper bookkeeper;
  private Database database;

  /** For the container. */
  public EarlyPayments() {}

  @Inject
  EarlyPayments(
      OrderStore orders,
      ReceiptLocks locks,
      Allocations allocations,
      ReceiptBookkeeper bookkeeper,
      Database database) {
    this.orders = orders;
    this.locks = locks;
    this.allocations = allocations;
    this.bookkeeper = bookkeeper;
    this.database = database;
  }

  /** The job calls this bean through its proxy, so that each call has its own transaction. */
  static void schedule(@Observes JobSchedule jobs, EarlyPayments bean) {
    jobs.forEach(
        Duration.ofSeconds(5), "Search for early payments", bean::findOrders, bean::applyTo);
  }

  /**
   * Finds the open orders with an early payment that their placement has not seen: it was recorded
   * at the same moment, or it names a later attempt. Transaction: required.
   */
  public List<String> findOrders() {
    String namedSql =
        "SELECT DISTINCT claimed_order_id FROM payment WHERE %s AND recorded_at > ? AND claimed_order_id LIKE '%s'"
            .formatted(IS_EARLY, OrderIds.SQL_PATTERN);
    Timestamp since = Timestamp.from(StoredInstant.now().minus(SEARCHED_PERIOD));
    return database.readWithoutWaiting(namedSql, row -> row.getString(1), since).stream()
        .flatMap(namedId -> openAttemptUpTo(namedId).stream())
        .toList();
  }

  private List<String> openAttemptUpTo(String orderId) {
    return database.readWithoutWaiting(
        "SELECT id FROM customer_order WHERE id BETWEEN ? AND ? AND status = 'INVENTORY_RESERVED'",
        row -> row.getString(1),
        OrderIds.firstAttempt(orderId),
        orderId);
  }

  /**
   * Applies or rejects an order's early payments as if they were reported now, the oldest first.
   * Those about which an operator has decided stay as they are.
   *
   * <p>Transaction: required.
   */
  public void applyTo(String orderId) {
    orders.lock(orderId).ifPresent(this::applyTo);
  }

  private void applyTo(Order order) {
    List<String> paymentIds =
        database.read(
            "SELECT id FROM payment WHERE claimed_order_id BETWEEN ? AND ? AND %s ORDER BY recorded_at, id"
                .formatted(IS_EARLY),
            row -> row.getString(1),
            order.id(),
            OrderIds.lastAttempt(order.id()));
    Map<String, LockedReceipt> receipts = locks.lock(paymentIds, List.of());
    paymentIds.forEach(id -> apply(receipts.get(id), id, order));
  }

  private void apply(LockedReceipt receipt, String paymentId, Order order) {
    Payment payment = receipt.payment(paymentId);
    if (!payment.isUndecided() || !receipt.current().requests().isEmpty()) {
      return;
    }
    Arrival arrival = new Arrival(payment.channel(), null, null);
    Optional<Refusal> rejection =
        allocations
            .check(order, payment.factFor(order.id()), AmountRule.MUST_FIT)
            .or(order::refusalUnlessWaiting);
    if (rejection.isEmpty()) {
      receipt.reopen(payment);
      Decision decision = Decision.byProvider(payment.provider(), "Its order was placed again.");
      allocations.allocate(receipt, payment, 0, order, AmountRule.MUST_FIT, decision, arrival);
    } else if (payment.isFor(order.id())) {
      receipt.reject(payment, rejection.get().problem());
    }
    bookkeeper.book(receipt, arrival);
  }
}
