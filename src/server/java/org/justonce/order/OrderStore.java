package org.justonce.order;

import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.justonce.accounting.journal.Journal;
import org.justonce.business.TenantScope;
import org.justonce.catalogue.Product;
import org.justonce.container.NodeSingleton;
import org.justonce.log.CallContext;
import org.justonce.messaging.Outbox;
import org.justonce.messaging.WaitingEvent;
import org.justonce.order.event.EventIds;
import org.justonce.order.event.WebhookEventQueue;
import org.justonce.order.id.OrderIds;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.order.search.MetadataIndex;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentStore;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;
import org.justonce.recovery.Recoveries;
import org.justonce.sql.Identifiers;
import org.justonce.sql.LayersUnit;
import org.justonce.sql.PostponedChanges;

/**
 * Reads, locks and writes orders, together with their outbox rows. Its methods join the caller's
 * transaction. Log lines name the order that was read or added last.
 *
 * <p>Changes to a locked order are written by JPA. A new order is written by JDBC instead, in one
 * round trip with its stock and events, because its products stay locked until the commit.
 */
@NodeSingleton
public record OrderStore(
    @LayersUnit EntityManager entityManager,
    OrderReader reader,
    PaymentStore payments,
    MetadataIndex index,
    Outbox outbox,
    WebhookEventQueue webhooks,
    Database database,
    PostponedChanges postponed) {

  /**
   * An order that is not stored yet.
   *
   * @param products its products by SKU, as they were when it was priced
   */
  record NewOrder(Order order, Map<String, Product> products, List<OrderEvent> events) {}

  /** Longer lists are split, because each distinct combination is prepared as its own statement. */
  private static final int STATEMENTS_PER_ROUND_TRIP = 9;

  @Inject
  public OrderStore {}

  /**
   * Locks an order until the transaction ends; it waits for a transaction that holds the lock.
   *
   * <p>Call it before writing a payment, refund or dispute, even one without an order. On Derby
   * that makes {@code ReconciliationReport.check} wait for the writer; else the two can deadlock.
   *
   * @param tenant who must own the order
   * @param orderId null for none
   */
  public Optional<Order> lock(TenantScope tenant, String orderId) {
    database.connect();
    return Optional.ofNullable(
            entityManager.find(
                Order.class, normalizeId(orderId).orElse(""), LockModeType.PESSIMISTIC_WRITE))
        .filter(order -> tenant.includes(order.tenant()));
  }

  /** Locks an order of any tenant. */
  public Optional<Order> lock(String orderId) {
    return lock(TenantScope.ALL, orderId);
  }

  /** Normalizes an order id, and adds it to the log context. Returns empty if it is malformed. */
  static Optional<String> normalizeId(String orderId) {
    Optional<String> id =
        Optional.ofNullable(orderId)
            .map(Identifiers::inSmallLetters)
            .filter(Identifiers::isWellFormed);
    id.ifPresent(CallContext.current()::order);
    return id;
  }

  /**
   * Locks an order if it is unpaid and past its expiry by the database's clock. If another
   * transaction holds the lock, the condition is checked after that transaction ends.
   */
  Optional<Order> lockPastExpiry(String orderId) {
    return lockIf(
        orderId,
        """
        o.status = org.justonce.order.OrderStatus.INVENTORY_RESERVED AND o.deadlines.expiresAt <= CURRENT_TIMESTAMP
        AND (o.deadlines.heldUntil IS NULL OR o.deadlines.heldUntil <= CURRENT_TIMESTAMP)""");
  }

  /** As {@link #lockPastExpiry}, if the order's due date has passed and no event says so yet. */
  Optional<Order> lockPastDue(String orderId) {
    return lockIf(orderId, "o.deadlines.overdueAt <= CURRENT_TIMESTAMP");
  }

  private Optional<Order> lockIf(String orderId, String condition) {
    database.connect();
    return entityManager
        .createQuery("SELECT o FROM Order o WHERE o.id = :id AND " + condition, Order.class)
        .setParameter("id", orderId)
        .setLockMode(LockModeType.PESSIMISTIC_WRITE)
        .getResultStream()
        .findFirst();
  }

  /** The order as it is committed, or as this transaction has changed it. */
  public Optional<Order> find(TenantScope tenant, String orderId) {
    database.connect();
    return normalizeId(orderId)
        .map(id -> entityManager.find(Order.class, id))
        .filter(order -> tenant.includes(order.tenant()));
  }

  /** Returns the tenant's order with its lines and payments. Transaction: none may be active. */
  public Optional<OrderView> findCommitted(String tenant, String orderId) {
    return normalizeId(orderId).flatMap(id -> reader.read(tenant, id));
  }

  /** The order's applied payments, oldest first. It needs no query while nothing is paid. */
  public List<Payment> paymentsOf(Order order) {
    return order.paidMinor() > 0
        ? payments.applied(List.of(order.id())).getOrDefault(order.id(), List.of())
        : List.of();
  }

  public OrderView view(Order order) {
    return OrderView.of(order, linesOf(order), paymentsOf(order));
  }

  /** An order that cannot have returns has usually loaded its lines already. */
  List<OrderView.Line> linesOf(Order order) {
    return order.isRefundable() || order.lines().stream().anyMatch(OrderLine::lacksName)
        ? OrderLineReader.read(database, List.of(order.id())).get(order.id())
        : OrderLine.views(order.lines());
  }

  /** Returns the view for the response to one of the order's payments. */
  OrderView viewPaidBy(Order order, Payment payment) {
    return OrderView.of(
        order,
        linesOf(order),
        order.paidMinor() == payment.amountMinor() ? List.of(payment) : paymentsOf(order),
        payment);
  }

  /**
   * What counts towards the approval threshold when money leaves an unapplied payment. It adds to
   * the sum of the order that the payment was meant for, which this locks.
   */
  public MoneyAtRisk riskOfOutflow(Payment payment, long amountMinor) {
    Optional<Order> order = lock(payment.intendedOrderId());
    String orderId = order.map(Order::id).orElse(null);
    String tenant = order.map(Order::tenant).orElse(payment.tenant());
    String currency = payment.isReadable() ? payment.currency() : MoneyAtRisk.UNKNOWN_CURRENCY;
    return new MoneyAtRisk(
        true, orderId, tenant, payment.id(), amountMinor, amountMinor, currency, List.of());
  }

  /** Writes pending changes, and returns the journal that records them. */
  public Journal journal() {
    entityManager.flush();
    return new Journal(database);
  }

  void add(NewOrder order) {
    write(statements(order));
  }

  /**
   * As {@link #add}, but leaves the writes with {@link PostponedChanges}, which a keyed request
   * sends with its stored response. The caller must not read the order, its stock or its events
   * afterwards.
   */
  void addPostponed(NewOrder order) {
    List<SqlChange> statements = statements(order);
    int firstPostponed = Math.max(0, statements.size() - STATEMENTS_PER_ROUND_TRIP);
    write(statements.subList(0, firstPostponed));
    postponed.postpone(statements.subList(firstPostponed, statements.size()));
  }

  /**
   * Whether {@link #addPostponed} would postpone all reservations of an order with so many lines.
   */
  boolean postponesReservations(int lineCount) {
    return 2 * lineCount <= STATEMENTS_PER_ROUND_TRIP && postponed.isExpected();
  }

  /**
   * The reservations lock the products, so they come late. Only the lines follow them: a line's
   * foreign key takes a shared lock on its product, and overlapping shared locks would starve a
   * cancellation or a change of price.
   */
  private List<SqlChange> statements(NewOrder placed) {
    Order order = placed.order();
    CallContext.current().order(order.id());
    // The order's row stores the number of its last event, so the events are numbered first.
    List<SqlChange> eventInserts = new ArrayList<>();
    placed.events().forEach(event -> eventInserts.addAll(eventInserts(order, event)));
    List<SqlChange> statements = new ArrayList<>(List.of(order.insert()));
    statements.addAll(eventInserts);
    index.insert(order.id(), order.createdAt(), order.metadata()).ifPresent(statements::add);
    for (OrderLine line : order.stockLines()) {
      Product product = placed.products().get(line.sku());
      statements.add(product.reservation(line.quantity(), order.isWaiting()));
    }
    order.lines().forEach(line -> statements.add(line.insert(order.id())));
    return statements;
  }

  /** Runs the statements in few round trips, after any that were postponed. */
  void write(List<SqlChange> changes) {
    for (int from = 0; from < changes.size(); from += STATEMENTS_PER_ROUND_TRIP) {
      List<SqlChange> batch = new ArrayList<>(postponed.take());
      batch.addAll(
          changes.subList(from, Math.min(from + STATEMENTS_PER_ROUND_TRIP, changes.size())));
      database.executeTogether(batch);
    }
  }

  /** Appends an event to the outbox. The caller has locked the order. */
  void appendEvent(Order order, OrderEvent event) {
    write(eventInserts(order, event));
  }

  /** As {@link #appendEvent}, unless the outbox or a webhook delivery has the event's id. */
  void appendEventOnce(Order order, OrderEvent event) {
    if (!isStored(order, event.id())) {
      appendEvent(order, event);
    }
  }

  /**
   * Appends the event of a change to a refund or dispute, once. An order that is placed again under
   * its reference is a further "attempt", and the event's id is derived from the first attempt, so
   * that it is the same after a database restore. The order's own id is used instead if release
   * 1.1.0 has used it already, or if another attempt has had this event.
   *
   * @param recurrence how often the same change has happened to that refund or dispute before
   */
  public void appendReversalEvent(
      Order order, PaymentReversalFact fact, int recurrence, Instant occurredAt) {
    String type = OrderEvent.typeOf(fact);
    String ownId = EventIds.of(order.id(), type, fact, recurrence);
    String sharedId = EventIds.of(OrderIds.firstAttempt(order.id()), type, fact, recurrence);
    boolean needsOwnId =
        !ownId.equals(sharedId)
            && (isStored(order, ownId)
                || !List.of(order.id()).containsAll(orderIdsWithEvent(sharedId)));
    appendEventOnce(
        order, OrderEvent.ofReversal(needsOwnId ? ownId : sharedId, order, fact, occurredAt));
  }

  private boolean isStored(Order order, String eventId) {
    return !orderIdsWithEvent(eventId).isEmpty()
        || webhooks.hasDelivery(database, order.id(), eventId);
  }

  /** The id of the order that has this event in the outbox; empty if none has. */
  private List<String> orderIdsWithEvent(String eventId) {
    String sql = "SELECT stream FROM outbox WHERE id = ?";
    return database.readWithoutWaiting(sql, row -> row.getString(1), eventId);
  }

  /** Numbers the order's next event, and returns the statements that append it to the outbox. */
  List<SqlChange> eventInserts(Order order, OrderEvent event) {
    // The outbox rejects broken Unicode, but a provider's text must not block its payment.
    WaitingEvent numbered =
        Outbox.event(
                event.id(),
                order.id(),
                order.nextSequence(),
                event.type(),
                event.occurredAt(),
                event.data())
            .withWellFormedPayload();
    return List.of(outbox.appending(numbered), webhooks.enqueueStatement(order.tenant(), numbered));
  }

  /** Writes pending changes, so that the database rejects them now rather than at the commit. */
  public void flush() {
    entityManager.flush();
  }

  /** Whether the order is past its expiry, and no database recovery has suspended expiry. */
  boolean isDueForExpiry(Order order, Instant now) {
    return order.isPastExpiry(now)
        && order.createdAt().isAfter(new Recoveries(database).expirySuspendedUpTo());
  }
}
