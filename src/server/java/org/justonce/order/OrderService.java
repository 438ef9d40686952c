package org.justonce.order;

import jakarta.ejb.Stateless;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptors;
import jakarta.persistence.PersistenceException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.justonce.business.Refusal;
import org.justonce.business.TenantScope;
import org.justonce.metrics.Outcome;
import org.justonce.node.OutageInterceptor;
import org.justonce.order.command.PlaceOrder;
import org.justonce.order.plan.Plan;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.PaymentOutcome;
import org.justonce.sql.StoredInstant;

/**
 * The domain layer: the transactions that place, pay, cancel and expire an order. Each one locks,
 * checks, and then changes. A rejection is a result rather than an exception, and leaves the order
 * unchanged, so its transaction can commit.
 *
 * <p>Locks are taken in one order everywhere: the shop's reference, products by sku, then the
 * order. A lock timeout is a {@link PersistenceException}: 503 {@code busy} to a client, redelivery
 * to a broker.
 */
@Stateless
@Interceptors(OutageInterceptor.class)
public class OrderService {

  private OrderStore orders;
  private OrderPlacement placement;
  private OrderSettlement settlement;
  private EarlyPayments earlyPayments;
  private Reservations reservations;
  private UnappliedPayments unapplied;
  private OrderTermination ending;
  private OrderHistory history;
  private Event<Outcome> outcomes;

  /** For the container. */
  public OrderService() {}

  @Inject
  OrderService(
      OrderStore orders,
      OrderPlacement placement,
      OrderSettlement settlement,
      EarlyPayments earlyPayments,
      Reservations reservations,
      UnappliedPayments unapplied,
      OrderTermination ending,
      OrderHistory history,
      Event<Outcome> outcomes) {
    this.orders = orders;
    this.placement = placement;
    this.settlement = settlement;
    this.earlyPayments = earlyPayments;
    this.reservations = reservations;
    this.unapplied = unapplied;
    this.ending = ending;
    this.history = history;
    this.outcomes = outcomes;
  }

  /**
   * Places an order if every line can be reserved. Of concurrent requests for the last units, the
   * first to lock the product wins. An order that costs nothing is paid at once.
   *
   * <p>An order with the shop's own reference is placed once: until it is cancelled or expires,
   * further requests with that reference get the existing order. If a restore has lost it, it gets
   * its old id, and the payments that name that id.
   *
   * <p>Transaction: required.
   *
   * @param tenant whose order it is
   */
  public PlaceResult place(String tenant, PlaceOrder command) {
    return store(placement.prepare(tenant, command, false), orders::add);
  }

  /**
   * As {@link #place}, for a caller whose transaction reads no order, stock or event afterwards.
   * For a keyed request on PostgreSQL, the order is usually not written when this returns: its SQL
   * waits in {@code PostponedChanges}, and {@code KeyedRequest.complete} sends it with the stored
   * response. The products are locked only then. If they have changed meanwhile, the database
   * rejects the writes, and the caller must {@link #place} the order in a new transaction.
   */
  public PlaceResult placeWithPostponedWrites(String tenant, PlaceOrder command) {
    boolean isOptimistic = orders.postponesReservations(command.lines().size());
    return store(placement.prepare(tenant, command, isOptimistic), orders::addPostponed);
  }

  private PlaceResult store(OrderPlacement.Draft draft, Consumer<OrderStore.NewOrder> store) {
    return switch (draft) {
      case OrderPlacement.Draft.Accepted accepted -> storeNew(accepted, store);
      case OrderPlacement.Draft.Known(Order order) -> {
        outcomes.fire(DuplicateRequest.ALREADY_PLACED);
        yield new PlaceResult.PlacedBefore(orders.view(order));
      }
      case OrderPlacement.Draft.Rejected(PlaceResult reason) -> reason;
    };
  }

  private PlaceResult storeNew(
      OrderPlacement.Draft.Accepted accepted, Consumer<OrderStore.NewOrder> store) {
    Order order = accepted.order();
    List<OrderEvent> events = new ArrayList<>();
    events.add(OrderEvent.of(order, "order.placed", order.createdAt()));
    if (order.settleIfNothingDue()) {
      events.add(OrderEvent.of(order, "order.paid", order.createdAt()));
    }
    OrderStore.NewOrder newOrder = new OrderStore.NewOrder(order, accepted.products(), events);
    if (accepted.hasEarlyPayments()) {
      orders.add(newOrder);
      earlyPayments.applyTo(order.id());
      Order stored = orders.find(TenantScope.ALL, order.id()).orElseThrow();
      return new PlaceResult.Placed(orders.view(stored));
    }
    store.accept(newOrder);
    return new PlaceResult.Placed(OrderView.of(order, OrderLine.views(order.lines()), List.of()));
  }

  /**
   * Applies a reported payment to its order once, whether it comes by API, webhook, message or
   * operator.
   *
   * <p>The order is locked pessimistically, so concurrent reports for it run one after another.
   * {@link OrderSettlement} then inserts the payment behind the unique index on (order_id,
   * provider_ref): a repeated report changes nothing, and gets {@code AlreadyPaid}. A second unique
   * index, on (provider, provider_ref), keeps one payment from paying two orders.
   *
   * <p>{@link PaymentCase} lists the cases, and {@link OrderSettlement#decide} is the table of
   * their results:
   *
   * <ul>
   *   <li>new and fitting: {@code Applied}
   *   <li>repeated: {@code AlreadyPaid}
   *   <li>the order is paid under another reference, cancelled or expired: 409 {@code
   *       order-state-conflict}
   *   <li>the reference is used elsewhere: 409 {@code payment-reference-used}
   *   <li>wrong amount or currency: 422 {@code amount-mismatch}
   * </ul>
   *
   * <p>Every attempt is noted in the order's history.
   *
   * <p>Transaction: required.
   *
   * @param tenant who must own the order; all tenants when the channel is trusted to name any order
   * @param fact the reported payment
   * @param arrival the channel of the report; a provider's payment that the order rejects is kept
   *     as unapplied
   */
  public PaymentResult markPaid(TenantScope tenant, PaymentFact fact, Arrival arrival) {
    return markPaid(tenant, fact, arrival, AmountRule.MUST_FIT);
  }

  private PaymentResult markPaid(
      TenantScope tenant, PaymentFact fact, Arrival arrival, AmountRule rule) {
    PaymentResult result =
        orders
            .lock(tenant, fact.orderId())
            .map(order -> settlement.settle(order, fact, arrival, rule))
            .orElseGet(() -> unapplied.rejectUnknownOrder(fact, arrival));
    outcomes.fire(result.outcome(arrival.door()));
    return result;
  }

  /**
   * Plans an operator's {@link #markPaid} for an order of any tenant. Transaction: the caller's.
   */
  public Plan<PaymentResult> planPayment(PaymentFact fact, AmountRule rule, Arrival arrival) {
    Supplier<PaymentResult> execution = () -> markPaid(TenantScope.ALL, fact, arrival, rule);
    return orders
        .lock(fact.orderId())
        .map(order -> settlement.plan(order, fact, rule, arrival, execution))
        .orElseGet(
            () -> Plan.rejected(OrderProblem.notFound(fact.orderId()), same -> execution.get()));
  }

  /**
   * Records a provider's settlement event with unreadable data as an unapplied payment, because
   * money may have arrived. A later readable event for the same payment is handled separately.
   *
   * <p>Transaction: required. It first locks the order that the event names, waiting if necessary.
   *
   * @param intendedOrderId the order id in the event, up to 255 characters; null for none
   */
  public void recordUnreadable(String provider, String intendedOrderId, Arrival arrival) {
    unapplied.recordUnreadable(provider, intendedOrderId, arrival);
    outcomes.fire(PaymentOutcome.UNAPPLIED);
  }

  /**
   * Records in the order's history, if the order exists, that a payment report was recognised as a
   * duplicate before it reached this service.
   *
   * <p>Transaction: required.
   */
  public void recordDuplicate(PaymentFact fact, Arrival arrival) {
    orders
        .find(TenantScope.ALL, fact.orderId())
        .ifPresent(
            order ->
                history.attempted(
                    order.id(),
                    fact,
                    arrival,
                    AttemptOutcome.DUPLICATE_DELIVERY,
                    null,
                    StoredInstant.now()));
  }

  /**
   * Records in the order's history, if the order exists, that a repeated payment request got the
   * stored response.
   *
   * <p>Transaction: required.
   *
   * @param tenant who must own the order
   * @param fact the payment in the request; empty if it is unreadable
   */
  public void recordReplay(
      TenantScope tenant, String orderId, Optional<PaymentFact> fact, Arrival arrival) {
    orders
        .find(tenant, orderId)
        .ifPresent(order -> history.replayed(order.id(), fact, arrival, StoredInstant.now()));
  }

  /**
   * Adds a note about a payment or refund to an order's history, and keeps the order locked until
   * the transaction ends.
   *
   * <p>Transaction: required.
   *
   * @return whether there is such an order
   */
  public boolean addNote(String orderId, HistoryNote note) {
    Optional<Order> found = orders.lock(orderId);
    found.ifPresent(order -> history.noted(order.id(), note));
    return found.isPresent();
  }

  /**
   * Locks an open order and returns the amount due. The order stays open until the transaction
   * ends. The call waits for any transaction that holds the lock.
   *
   * <p>Transaction: required.
   */
  public DueResult lockDue(TenantScope tenant, String orderId) {
    Optional<Order> found = orders.lock(tenant, orderId);
    if (found.isEmpty()) {
      return new DueResult.Refused(OrderProblem.notFound(orderId));
    }
    Order order = found.get();
    if (order.isHeld()) {
      return new DueResult.Refused(
          new Refusal(OrderProblem.ORDER_STATE_CONFLICT, "A payment of the order is authorized."));
    }
    return order
        .refusalUnlessWaiting()
        .<DueResult>map(DueResult.Refused::new)
        .orElseGet(
            () ->
                new DueResult.Due(
                    order.dueMinor(),
                    order.currency(),
                    order.reference(),
                    order.expiresAt(),
                    order.isManualCapture()));
  }

  /**
   * Records why an unpaid order is waiting for a provider. Transaction: required.
   *
   * @param wait null if the order no longer waits for a provider
   */
  public void awaitProvider(String orderId, ProviderWait wait) {
    orders
        .lock(orderId)
        .filter(Order::isWaiting)
        .ifPresent(order -> order.deadlines().setProviderWait(wait));
    orders.flush();
  }

  /**
   * Cancels an order, releases its stock and requests the release of its authorization, once,
   * however often it is called.
   *
   * <p>A payment that holds the order's row wins; the cancellation is then rejected.
   *
   * <p>Transaction: required.
   */
  public ChangeResult cancel(TenantScope tenant, String orderId, Arrival arrival) {
    return planCancellation(tenant, orderId, arrival).execute();
  }

  /** Plans {@link #cancel}. Transaction: the caller's. */
  public Plan<ChangeResult> planCancellation(TenantScope tenant, String orderId, Arrival arrival) {
    reservations.lockProducts(orderId);
    return orders
        .lock(tenant, orderId)
        .map(order -> ending.planCancellation(order, arrival))
        .orElseGet(() -> Plan.rejected(OrderProblem.notFound(orderId), ChangeResult.Refused::new));
  }

  /**
   * Expires an order that still waits for its payment after its expiry time, and releases its
   * stock, once, on however many nodes it is called. Expiry uses the database's clock.
   *
   * <p>A payment or cancellation that holds the order's row wins; nothing is changed then. A {@link
   * ProviderWait} postpones the expiry for a bounded time.
   *
   * <p>Transaction: required; use one per order, so that no request waits for a whole batch.
   *
   * @return whether this call expired it
   */
  public boolean expire(String orderId) {
    reservations.lockProducts(orderId);
    Optional<Order> expiring =
        orders.lockPastExpiry(orderId).filter(order -> !postponeExpiry(order));
    expiring.ifPresent(ending::expire);
    return expiring.isPresent();
  }

  /** Gives a provider more time, once for each wait. Returns whether the order must stay open. */
  private boolean postponeExpiry(Order order) {
    Instant from = order.holdsStock() ? order.createdAt() : order.expiresAt();
    return order.isHeld()
        || order
            .deadlines()
            .tryPostponeExpiry(StoredInstant.now(), from.plus(placement.longestReservation()));
  }
}
