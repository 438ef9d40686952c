package org.justonce.order;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.justonce.application.TenantScope;
import org.justonce.catalogue.Inventory;
import org.justonce.catalogue.Product;
import org.justonce.messaging.Outbox;
import org.justonce.messaging.WaitingEvent;
import org.justonce.order.id.EventIds;
import org.justonce.order.search.MetadataIndex;
import org.justonce.order.value.OrderStatus;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.WebhookEventQueue;
import org.justonce.platform.CallContext;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.PostponedChanges;
import org.justonce.platform.SqlChange;
import org.justonce.platform.SqlQuery;
import org.justonce.recovery.Recoveries;

/**
 * Reads, locks and writes orders, and appends their events to the outbox. Its methods join the
 * caller's transaction. Log lines name the order that was read or added last.
 *
 * <p>Changes to a locked order are written by JPA. A new order is written by JDBC instead, in one
 * round trip with its stock and events, because its products stay locked until the commit.
 */
@NodeSingleton
public class OrderStore {

  /**
   * An order that is not stored yet.
   *
   * @param products the locked products, from which its units have been reserved
   */
  record NewOrder(Order order, Collection<Product> products, List<WaitingEvent> events) {}

  /** Longer lists are split, because each distinct combination is prepared as its own statement. */
  private static final int STATEMENTS_PER_ROUND_TRIP = 9;

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private OrderReader reader;
  @Inject private Inventory inventory;
  @Inject private MetadataIndex index;
  @Inject private Outbox outbox;
  @Inject private WebhookEventQueue audience;
  @Inject private Database database;
  @Inject private PostponedChanges postponed;

  /** For the container. */
  OrderStore() {}

  OrderStore(
      EntityManager entityManager,
      OrderReader reader,
      Inventory inventory,
      MetadataIndex index,
      Outbox outbox,
      WebhookEventQueue audience,
      Database database,
      PostponedChanges postponed) {
    this.entityManager = entityManager;
    this.reader = reader;
    this.inventory = inventory;
    this.index = index;
    this.outbox = outbox;
    this.audience = audience;
    this.database = database;
    this.postponed = postponed;
  }

  /**
   * Locks an order until the transaction ends; it waits for a transaction that holds the lock.
   *
   * <p>Call it before writing a payment, refund or dispute, even one without an order. On Derby
   * that makes {@code ReconciliationReport.check} wait for the writer; else the two can deadlock.
   *
   * @param tenant who must own the order
   * @param orderId null for none
   */
  Optional<Order> lock(TenantScope tenant, String orderId) {
    database.connect();
    return Optional.ofNullable(
            entityManager.find(
                Order.class, normalizeId(orderId).orElse(""), LockModeType.PESSIMISTIC_WRITE))
        .filter(order -> tenant.includes(order.tenant()));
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
    database.connect();
    return entityManager
        .createQuery(
            """
            SELECT o FROM Order o WHERE o.id = :id AND o.status = :waiting
            AND o.deadlines.expiresAt <= CURRENT_TIMESTAMP
            AND (o.deadlines.heldUntil IS NULL OR o.deadlines.heldUntil <= CURRENT_TIMESTAMP)""",
            Order.class)
        .setParameter("id", orderId)
        .setParameter("waiting", OrderStatus.INVENTORY_RESERVED)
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

  /** As {@link #find}, with its lines, in one query. */
  public Optional<Order> read(TenantScope tenant, String orderId) {
    return normalizeId(orderId)
        .flatMap(
            id ->
                entityManager
                    .createQuery(
                        "SELECT o FROM Order o JOIN FETCH o.lines WHERE o.id = :id", Order.class)
                    .setParameter("id", id)
                    .getResultList()
                    .stream()
                    .findFirst())
        .filter(order -> tenant.includes(order.tenant()));
  }

  /** Returns the tenant's order with its lines and payments. Transaction: none may be active. */
  public Optional<OrderView> findCommitted(String tenant, String orderId) {
    return normalizeId(orderId).flatMap(id -> reader.read(tenant, id));
  }

  void add(NewOrder order) {
    write(statements(order));
  }

  /**
   * As {@link #add}, but the writes may wait for the transaction's last round trip. The caller must
   * not read the order, its stock or its events afterwards.
   */
  void addLast(NewOrder order) {
    List<SqlChange> statements = statements(order);
    if (statements.size() <= STATEMENTS_PER_ROUND_TRIP) {
      postponed.postpone(statements);
    } else {
      write(statements);
    }
  }

  private List<SqlChange> statements(NewOrder placed) {
    Order order = placed.order();
    CallContext.current().order(order.id());
    List<SqlChange> statements = new ArrayList<>(inventory.stockUpdates(placed.products()));
    statements.addAll(order.inserts());
    placed.events().forEach(event -> statements.addAll(eventInserts(order, event)));
    statements.addAll(index.inserts(order.id(), order.metadata()));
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

  /** Appends an event to the outbox. The caller has locked or just created the order. */
  void appendEvent(Order order, String type, Instant occurredAt) {
    write(nextEventInserts(order, type, occurredAt));
  }

  /**
   * As {@link #appendEvent}, for a refund or dispute. No second event is appended when the same
   * refund or dispute is attached to the order again with its payment.
   *
   * @param recurrence {@link PaymentReversal#earlierOccurrences}
   */
  void appendReversalEvent(
      Order order, PaymentReversalFact fact, int recurrence, Instant occurredAt) {
    String type = "order." + fact.change().code();
    appendEventOnce(
        EventIds.of(order.id(), type, fact, recurrence),
        order,
        type,
        occurredAt,
        eventDataWithAmounts(order).addAll(fact.json()));
  }

  /** As {@link #appendEvent}, for an event type that occurs once for each subject. */
  void appendEventAbout(
      Order order, String type, String subject, JsonObjectBuilder extraData, Instant now) {
    appendEventOnce(
        EventIds.derive(order.id(), type, subject),
        order,
        type,
        now,
        eventData(order).addAll(extraData));
  }

  private void appendEventOnce(
      String id, Order order, String type, Instant at, JsonObjectBuilder data) {
    if (!isInOutbox(id) && !audience.hasDelivery(database, order.id(), id)) {
      write(
          eventInserts(
              order, Outbox.event(id, order.id(), order.nextSequence(), type, at, data.build())));
    }
  }

  private static JsonObjectBuilder eventDataWithAmounts(Order order) {
    return eventData(order)
        .add("paidMinor", order.paidMinor())
        .add("refundedMinor", order.balance().refundedMinor())
        .add("disputedMinor", order.balance().disputedMinor());
  }

  private boolean isInOutbox(String eventId) {
    String sql = "SELECT 1 FROM outbox WHERE id = ?" + database.withoutWaiting();
    return !database.read(new SqlQuery<>(sql, row -> true), eventId).isEmpty();
  }

  /** Numbers the order's next event, and returns the statements that append it to the outbox. */
  List<SqlChange> nextEventInserts(Order order, String type, Instant occurredAt) {
    return eventInserts(order, nextEvent(order, type, occurredAt));
  }

  /** Numbers the order's next event, which shows the order as it is now. The caller stores it. */
  static WaitingEvent nextEvent(Order order, String type, Instant occurredAt) {
    JsonObjectBuilder data =
        type.equals("order.paid") ? eventDataWithAmounts(order) : eventData(order);
    return Outbox.event(
        EventIds.of(order.id(), type),
        order.id(),
        order.nextSequence(),
        type,
        occurredAt,
        data.build());
  }

  private List<SqlChange> eventInserts(Order order, WaitingEvent event) {
    return List.of(outbox.appending(event), audience.enqueueStatement(order.tenant(), event));
  }

  private static JsonObjectBuilder eventData(Order order) {
    JsonObjectBuilder data =
        JSON.createObjectBuilder()
            .add("orderId", order.id())
            .add("status", order.status().name())
            .add("totalMinor", order.totalMinor())
            .add("currency", order.currency())
            .add("tenant", order.tenant());
    if (order.reference() != null) {
      data.add("reference", order.reference());
    }
    return data;
  }

  /** Writes pending changes, so that the database rejects them now rather than at the commit. */
  void flush() {
    entityManager.flush();
  }

  /** Whether the order is past its expiry, and no database recovery has suspended expiry. */
  boolean isAboutToExpire(Order order, Instant now) {
    return order.isPastExpiry(now)
        && order.createdAt().isAfter(new Recoveries(database).expirySuspendedUpTo());
  }

  /** As {@link #lockPastExpiry}, if the order's due date has passed and no event says so yet. */
  Optional<Order> lockPastDue(String orderId) {
    database.connect();
    return entityManager
        .createQuery(
            "SELECT o FROM Order o WHERE o.id = :id AND o.deadlines.overdueAt <= CURRENT_TIMESTAMP",
            Order.class)
        .setParameter("id", orderId)
        .setLockMode(LockModeType.PESSIMISTIC_WRITE)
        .getResultStream()
        .findFirst();
  }
}
