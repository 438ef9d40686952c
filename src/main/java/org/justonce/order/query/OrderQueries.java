package org.justonce.order.query;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.application.TenantScope;
import org.justonce.application.paging.ListCursor;
import org.justonce.order.HistoryEntry;
import org.justonce.order.HistoryView;
import org.justonce.order.Order;
import org.justonce.order.OrderNote;
import org.justonce.order.OrderStore;
import org.justonce.order.OrderView;
import org.justonce.order.Payment;
import org.justonce.order.PaymentLedger;
import org.justonce.order.value.OrderFilter;
import org.justonce.order.value.OrderStatus;
import org.justonce.order.value.Overdue;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.ListQuery;
import org.justonce.platform.SqlQuery;
import org.justonce.recovery.Recoveries;

/**
 * What there is to read of orders. Changes nothing, locks nothing. What the database throws reaches
 * the caller as it is: whoever asks again and again while it is down decides what is logged.
 */
@ApplicationScoped
@Transactional
public class OrderQueries {

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private OrderStore orders;
  @Inject private PaymentLedger payments;
  @Inject private Database database;

  /** For the container. */
  public OrderQueries() {}

  public OrderQueries(
      EntityManager entityManager, OrderStore orders, PaymentLedger payments, Database database) {
    this.entityManager = entityManager;
    this.orders = orders;
    this.payments = payments;
    this.database = database;
  }

  /**
   * The order with this id, if there is one. Transaction: required.
   *
   * @param tenant who must own it
   */
  public Optional<OrderView> find(TenantScope tenant, String orderId) {
    database.connect();
    return orders.read(tenant, orderId).map(this::view);
  }

  private OrderView view(Order order) {
    return OrderView.of(order, payments.of(order));
  }

  /**
   * A page of orders, newest first.
   *
   * <p>Transaction: required.
   *
   * @param after the last order of the page before; null for the first page
   * @param limit at least 1
   */
  public List<OrderView> list(OrderFilter filter, ListCursor after, int limit) {
    database.connect();
    List<Order> page = OrderPage.query(entityManager, filter, after, limit);
    Map<String, List<Payment>> paid = payments.applied(page.stream().map(Order::id).toList());
    return page.stream()
        .map(order -> OrderView.of(order, paid.getOrDefault(order.id(), List.of())))
        .toList();
  }

  /**
   * What has happened to an order, oldest first; empty when there is no such order.
   *
   * <p>Transaction: required.
   *
   * @param tenant with all tenants come the notes of operators
   * @param after the last entry of the page before; null for the first page
   * @param limit of entries beside the order's being placed, at least 1
   */
  public Optional<List<HistoryView>> history(
      TenantScope tenant, String orderId, String after, int limit) {
    database.connect();
    return orders.find(tenant, orderId).map(order -> history(order, after, limit, tenant.isAll()));
  }

  private List<HistoryView> history(Order order, String after, int limit, boolean withNotes) {
    List<HistoryView> views =
        HistoryView.of(
            order, behind(HistoryEntry.class, order, after, limit), after == null, withNotes);
    List<OrderNote> notes = behind(OrderNote.class, order, after, limit);
    int most = limit + (after == null ? 1 : 0);
    return Stream.concat(views.stream(), notes.stream().map(note -> note.view(withNotes)))
        .sorted(Comparator.comparing(HistoryView::entryId))
        .limit(most)
        .toList();
  }

  private <T> List<T> behind(Class<T> type, Order order, String after, int limit) {
    return new ListQuery("SELECT h FROM " + type.getSimpleName() + " h")
        .and("h.orderId = ?", order.id())
        .orderBy("h.id")
        .after(after)
        .entities(entityManager, type, limit);
  }

  /**
   * Orders that wait for a payment and whose time is over by the database's clock, those that wait
   * longest first. Those that may have lost their payment in a recovery are left out.
   *
   * <p>Transaction: required.
   *
   * @param after the last of those seen before; null for the first
   * @param limit at least 1
   */
  public List<Overdue> overdue(Overdue after, int limit) {
    ListQuery expiring =
        past("o.deadlines.expiresAt", after)
            .and("o.status = ?", OrderStatus.INVENTORY_RESERVED)
            .and("(o.deadlines.heldUntil IS NULL OR o.deadlines.heldUntil <= CURRENT_TIMESTAMP)");
    return expiring.entities(entityManager, Overdue.class, limit);
  }

  /** As {@link #overdue}, the invoices whose due date has passed without {@code order.overdue}. */
  public List<Overdue> pastDue(Overdue after, int limit) {
    return past("o.deadlines.overdueAt", after).entities(entityManager, Overdue.class, limit);
  }

  private ListQuery past(String time, Overdue after) {
    database.connect();
    return new ListQuery(
            "SELECT NEW org.justonce.order.value.Overdue(o.id, " + time + ") FROM Order o")
        .and(time + " <= CURRENT_TIMESTAMP")
        .and("o.createdAt > ?", new Recoveries(database).holdOrdersUpTo())
        .orderBy(time, "o.id")
        .after(after, last -> List.of(last.since(), last.orderId()));
  }

  /** Whether it is an invoice, or is captured manually. Transaction: required. */
  public boolean isBilledLater(String orderId) {
    String sql =
        "SELECT 1 FROM customer_order WHERE id = ? AND (due_at IS NOT NULL OR manual_capture = 1)";
    String id = Identifiers.inSmallLetters(orderId);
    return Identifiers.isWellFormed(id)
        && !database
            .read(new SqlQuery<>(sql + database.withoutWaiting(), row -> true), id)
            .isEmpty();
  }
}
