package org.justonce.order.query;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.justonce.business.TenantScope;
import org.justonce.node.paging.ListCursor;
import org.justonce.order.HistoryEntry;
import org.justonce.order.HistoryView;
import org.justonce.order.Order;
import org.justonce.order.OrderLineReader;
import org.justonce.order.OrderNote;
import org.justonce.order.OrderStatus;
import org.justonce.order.OrderStore;
import org.justonce.order.OrderView;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentStore;
import org.justonce.payment.receipt.ReceiptStore;
import org.justonce.payment.receipt.Refundable;
import org.justonce.platform.Database;
import org.justonce.platform.ProblemException;
import org.justonce.recovery.Recoveries;
import org.justonce.sql.Identifiers;
import org.justonce.sql.ListQuery;

/**
 * Reads orders and their history. This is not an EJB, so database exceptions reach the caller
 * unwrapped and unlogged, and a polling job decides what to log during an outage.
 *
 * <p>Transaction: required; takes no locks. In paged methods, {@code after} is the last item of the
 * previous page, or null for the first page, and {@code limit} is at least 1.
 */
@ApplicationScoped
@Transactional
public class OrderQueries {

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private OrderStore orders;
  @Inject private PaymentStore payments;
  @Inject private ReceiptStore receipts;
  @Inject private Database database;

  /** For the container. */
  public OrderQueries() {}

  public OrderQueries(
      EntityManager entityManager,
      OrderStore orders,
      PaymentStore payments,
      ReceiptStore receipts,
      Database database) {
    this.entityManager = entityManager;
    this.orders = orders;
    this.payments = payments;
    this.receipts = receipts;
    this.database = database;
  }

  /** Returns the order, or empty if it does not exist or belongs to another tenant. */
  public Optional<OrderView> find(TenantScope tenant, String orderId) {
    return orders.find(tenant, orderId).map(orders::view);
  }

  /** Returns how much of an order can still be refunded, in minor units. */
  public long refundableMinor(String orderId) {
    database.connect();
    return receipts.ofOrder(orderId).refundables().stream()
        .mapToLong(Refundable::refundableMinor)
        .sum();
  }

  /** The sum of the order's refunds that have begun, here or at a provider, and have not ended. */
  public long pendingRefundMinor(String orderId) {
    database.connect();
    return receipts.ofOrder(orderId).pendingMinor();
  }

  /** Returns a page of orders, newest first; 422 if a metadata key is not searchable. */
  @Transactional(dontRollbackOn = ProblemException.class)
  public List<OrderView> list(OrderFilter filter, ListCursor after, int limit) {
    database.connect();
    List<Order> page = OrderList.load(entityManager, orders.index(), filter, after, limit);
    List<String> ids = page.stream().map(Order::id).toList();
    Map<String, List<OrderView.Line>> lines = OrderLineReader.read(database, ids);
    Map<String, List<Payment>> applied = payments.applied(ids);
    return page.stream()
        .map(
            order ->
                OrderView.of(
                    order, lines.get(order.id()), applied.getOrDefault(order.id(), List.of())))
        .toList();
  }

  /**
   * Returns a page of an order's history, oldest first; empty if there is no such order.
   *
   * @param tenant operators' names and notes are included only if this scope is unrestricted
   * @param limit does not count the first entry, "placed"
   */
  public Optional<List<HistoryView>> history(
      TenantScope tenant, String orderId, String after, int limit) {
    database.connect();
    return orders.find(tenant, orderId).map(order -> history(order, after, limit, tenant.isAll()));
  }

  private List<HistoryView> history(Order order, String after, int limit, boolean withNotes) {
    List<HistoryView> views =
        new ArrayList<>(after == null ? List.of(HistoryView.placed(order)) : List.of());
    int pageSize = limit + views.size();
    entriesAfter(HistoryEntry.class, order, after, limit)
        .forEach(entry -> views.add(entry.view(order, withNotes)));
    entriesAfter(OrderNote.class, order, after, limit)
        .forEach(note -> views.add(note.view(withNotes)));
    return views.stream()
        .sorted(Comparator.comparing(HistoryView::entryId))
        .limit(pageSize)
        .map(TenantMask.ofCaller(database)::apply)
        .toList();
  }

  private <T> List<T> entriesAfter(Class<T> type, Order order, String after, int limit) {
    return new ListQuery("SELECT h FROM " + type.getSimpleName() + " h")
        .and("h.orderId = ?", order.id())
        .orderBy("h.id")
        .after(after)
        .entities(entityManager, type, limit);
  }

  /**
   * Returns unpaid orders that are past their expiry by the database's clock, earliest expiry
   * first. Omits orders whose payment may have been lost in a database restore.
   */
  public List<OverdueOrder> findPastExpiry(OverdueOrder after, int limit) {
    ListQuery expiring =
        pastDeadline("o.deadlines.expiresAt", after)
            .and("o.status = ?", OrderStatus.INVENTORY_RESERVED)
            .and("(o.deadlines.heldUntil IS NULL OR o.deadlines.heldUntil <= CURRENT_TIMESTAMP)");
    return expiring.entities(entityManager, OverdueOrder.class, limit);
  }

  /** Returns the invoices past their due date that have no {@code order.overdue} event yet. */
  public List<OverdueOrder> findPastDue(OverdueOrder after, int limit) {
    return pastDeadline("o.deadlines.overdueAt", after)
        .entities(entityManager, OverdueOrder.class, limit);
  }

  private ListQuery pastDeadline(String deadlineField, OverdueOrder after) {
    database.connect();
    return new ListQuery(
            "SELECT NEW org.justonce.order.query.OverdueOrder(o.id, "
                + deadlineField
                + ") FROM Order o")
        .and(deadlineField + " <= CURRENT_TIMESTAMP")
        .and("o.createdAt > ?", new Recoveries(database).expirySuspendedUpTo())
        .orderBy(deadlineField, "o.id")
        .after(after, last -> List.of(last.deadline(), last.orderId()));
  }

  public boolean isInvoiceOrManualCapture(String orderId) {
    String sql =
        "SELECT 1 FROM customer_order WHERE id = ? AND (due_at IS NOT NULL OR manual_capture = 1)";
    String id = Identifiers.inSmallLetters(orderId);
    return Identifiers.isWellFormed(id)
        && !database.readWithoutWaiting(sql, row -> true, id).isEmpty();
  }
}
