package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.justonce.application.TenantScope;
import org.justonce.order.id.OrderIds;
import org.justonce.order.receipt.Receipt;
import org.justonce.order.value.AmountRule;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.Refusal;
import org.justonce.platform.Database;
import org.justonce.platform.StoredInstant;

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
  private PaymentStore payments;
  private ReceiptLocks locks;
  private Allocations allocations;
  private ReceiptBookkeeper bookkeeper;
  private Database database;

  /** For the container. */
  public EarlyPayments() {}

  @Inject
  EarlyPayments(
      OrderStore orders,
      PaymentStore payments,
      ReceiptLocks locks,
      Allocations allocations,
      ReceiptBookkeeper bookkeeper,
      Database database) {
    this.orders = orders;
    this.payments = payments;
    this.locks = locks;
    this.allocations = allocations;
    this.bookkeeper = bookkeeper;
    this.database = database;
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
    orders.lock(TenantScope.ALL, orderId).ifPresent(this::applyTo);
  }

  private void applyTo(Order order) {
    List<String> paymentIds =
        database.read(
            "SELECT id FROM payment WHERE claimed_order_id BETWEEN ? AND ? AND %s ORDER BY recorded_at, id"
                .formatted(IS_EARLY),
            row -> row.getString(1),
            order.id(),
            OrderIds.lastAttempt(order.id()));
    locks.lock(paymentIds, List.of());
    paymentIds.forEach(id -> apply(payments.lock(id).orElseThrow(), order));
  }

  private void apply(Payment payment, Order order) {
    Receipt receipt = payments.receipts().of(payment.id());
    if (!payment.isUndecided() || !receipt.requests().isEmpty()) {
      return;
    }
    Arrival arrival = new Arrival(payment.door(), null, null);
    Optional<Refusal> rejection =
        allocations
            .check(order, payment.factFor(order), AmountRule.MUST_FIT)
            .or(order::refusalUnlessWaiting);
    if (rejection.isEmpty()) {
      payment.clearResolution();
      Decision decision = Decision.byProvider(payment.provider(), "Its order was placed again.");
      allocations.allocate(receipt, payment, order, AmountRule.MUST_FIT, decision, arrival);
    } else if (payment.isFor(order.id())) {
      payment.reject(rejection.get().problem());
    }
    bookkeeper.rebook(receipt, arrival);
  }
}
