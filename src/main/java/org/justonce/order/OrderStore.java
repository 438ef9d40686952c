package org.justonce.order;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.justonce.application.TenantScope;
import org.justonce.messaging.Outbox;
import org.justonce.messaging.WaitingEvent;
import org.justonce.order.id.EventIds;
import org.justonce.order.value.EventAudience;
import org.justonce.order.value.OrderStatus;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.platform.CallContext;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.PostponedChanges;
import org.justonce.platform.SqlChange;
import org.justonce.platform.SqlQuery;
import org.justonce.recovery.Recoveries;

/**
 * The order rows, and the events that tell of them. All methods join the caller's transaction. The
 * log names the order that was asked for or added last.
 */
@NodeSingleton
public class OrderStore {

  /** Of statements: an order of six products needs as many. */
  private static final int MOST_TOGETHER = 9;

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Outbox outbox;
  @Inject private EventAudience audience;
  @Inject private Database database;
  @Inject private PostponedChanges postponed;

  /** For the container. */
  OrderStore() {}

  OrderStore(
      EntityManager entityManager,
      Outbox outbox,
      EventAudience audience,
      Database database,
      PostponedChanges postponed) {
    this.entityManager = entityManager;
    this.outbox = outbox;
    this.audience = audience;
    this.database = database;
    this.postponed = postponed;
  }

  /**
   * Locks an order until the transaction ends; a rival that holds it is waited for.
   *
   * <p>Call it before writing a payment, refund or dispute, even one without an order. On Derby
   * that makes {@code MoneyByDay.check} wait for the writer; else the two can deadlock.
   *
   * @param tenant who must own it
   * @param orderId null for none
   */
  Optional<Order> lock(TenantScope tenant, String orderId) {
    return Optional.ofNullable(
            entityManager.find(
                Order.class, known(orderId).orElse(""), LockModeType.PESSIMISTIC_WRITE))
        .filter(order -> tenant.includes(order.tenant()));
  }

  /** The id as it is stored; empty when no order can have it. */
  static Optional<String> known(String orderId) {
    Optional<String> id =
        Optional.ofNullable(orderId)
            .map(Identifiers::inSmallLetters)
            .filter(Identifiers::isWellFormed);
    id.ifPresent(CallContext.current()::order);
    return id;
  }

  /**
   * Locks an order if it waits for a payment and its time is over, by the database's clock. A rival
   * that holds the row is waited for, and the row is judged as it has left it.
   */
  Optional<Order> lockOverdue(String orderId) {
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
    return known(orderId)
        .map(id -> entityManager.find(Order.class, id))
        .filter(order -> tenant.includes(order.tenant()));
  }

  /** As {@link #find}, with its lines, in one question. */
  public Optional<Order> read(TenantScope tenant, String orderId) {
    return known(orderId)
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

  /**
   * The statements that write a new order and what goes with it.
   *
   * @param stock what it takes out of the stock
   * @param events that tell of it
   */
  List<SqlChange> adding(Order order, List<SqlChange> stock, List<SqlChange> events) {
    CallContext.current().order(order.id());
    List<SqlChange> all = new ArrayList<>(stock);
    all.addAll(order.inserts());
    all.addAll(events);
    return all;
  }

  /** As {@link #write}, or later in the transaction, which reads none of their rows any more. */
  void writeLast(List<SqlChange> changes) {
    if (changes.size() <= MOST_TOGETHER) {
      postponed.postpone(changes);
    } else {
      write(changes);
    }
  }

  /** Runs the statements in few round trips, and with the first what was postponed. */
  void write(List<SqlChange> changes) {
    for (int from = 0; from < changes.size(); from += MOST_TOGETHER) {
      List<SqlChange> trip = new ArrayList<>(postponed.take());
      trip.addAll(changes.subList(from, Math.min(from + MOST_TOGETHER, changes.size())));
      database.executeTogether(trip);
    }
  }

  /** Appends an event to those of the order, which the caller has locked or just made. */
  void tell(Order order, String type, Instant occurredAt) {
    write(telling(order, type, occurredAt));
  }

  /**
   * As {@link #tell}, with the refund or dispute that it is about. One that comes back to the order
   * with its payment is the same fact, and is not appended beside its first event.
   *
   * @param round {@link PaymentReversal#round}
   */
  void tellMoneyBack(Order order, PaymentReversalFact fact, int round, Instant occurredAt) {
    String type = "order." + fact.change().code();
    tellOnce(
        EventIds.of(order.id(), type, fact, round),
        order,
        type,
        occurredAt,
        money(order).addAll(fact.json()));
  }

  /** As {@link #tell}, of what can happen several times, with more data. */
  void tellAbout(Order order, String type, String subject, JsonObjectBuilder more, Instant now) {
    tellOnce(
        EventIds.derived(order.id(), type, subject), order, type, now, data(order).addAll(more));
  }

  private void tellOnce(String id, Order order, String type, Instant at, JsonObjectBuilder data) {
    if (!isInOutbox(id) && !audience.keeps(database, order.id(), id)) {
      write(telling(id, order, type, at, data));
    }
  }

  private static JsonObjectBuilder money(Order order) {
    return data(order)
        .add("paidMinor", order.paidMinor())
        .add("refundedMinor", order.balance().refundedMinor())
        .add("disputedMinor", order.balance().disputedMinor());
  }

  private boolean isInOutbox(String eventId) {
    String sql = "SELECT 1 FROM outbox WHERE id = ?" + database.withoutWaiting();
    return !database.read(new SqlQuery<>(sql, row -> true), eventId).isEmpty();
  }

  /** The statements that append an event to those of an order. */
  List<SqlChange> telling(Order order, String type, Instant occurredAt) {
    JsonObjectBuilder data = type.equals("order.paid") ? money(order) : data(order);
    return telling(EventIds.of(order.id(), type), order, type, occurredAt, data);
  }

  private List<SqlChange> telling(
      String id, Order order, String type, Instant occurredAt, JsonObjectBuilder data) {
    WaitingEvent event =
        Outbox.event(id, order.id(), order.nextSequence(), type, occurredAt, data.build());
    return List.of(outbox.appending(event), audience.keeping(order.tenant(), event));
  }

  private static JsonObjectBuilder data(Order order) {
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

  /** Writes what has been changed, so that the database's refusal comes now. */
  void flush() {
    entityManager.flush();
  }

  /** Whether its time is over, and no recovery of the database holds it. */
  boolean isAboutToExpire(Order order, Instant now) {
    return order.isPastExpiry(now)
        && order.createdAt().isAfter(new Recoveries(database).holdOrdersUpTo());
  }

  /** As {@link #lockOverdue}, if the order's due date has passed and nobody was told yet. */
  Optional<Order> lockPastDue(String orderId) {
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
