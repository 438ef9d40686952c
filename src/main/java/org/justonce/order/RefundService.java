package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.justonce.application.ListCursor;
import org.justonce.catalogue.Catalogue;
import org.justonce.catalogue.MoveStock;
import org.justonce.catalogue.MovementResult;
import org.justonce.platform.Database;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoredInstant;

/**
 * Gives money of paid orders back. A refund is recorded in the transaction of whoever asks for it;
 * {@link RefundAnswers} then takes what its provider says.
 *
 * <p>Locks are taken in the same order as by {@link OrderService}.
 */
@ApplicationScoped
@Transactional
public class RefundService {

  private OrderStore orders;
  private Refundables refundables;
  private RefundStore refunds;
  private OrderHistory history;
  private Catalogue catalogue;
  private ReservedPieces pieces;
  private Database database;
  private Event<RefundAsked> asked;

  /** For the container. */
  public RefundService() {}

  @Inject
  RefundService(
      OrderStore orders,
      Refundables refundables,
      RefundStore refunds,
      OrderHistory history,
      Catalogue catalogue,
      ReservedPieces pieces,
      Database database,
      Event<RefundAsked> asked) {
    this.orders = orders;
    this.refundables = refundables;
    this.refunds = refunds;
    this.history = history;
    this.catalogue = catalogue;
    this.pieces = pieces;
    this.database = database;
    this.asked = asked;
  }

  /**
   * Records a refund that is to be made, and puts the returned pieces back into the stock. Never is
   * more given back than was paid, however many callers race: refunds that are under way and money
   * that a customer's bank wants back count. It is taken from a payment of which exactly so much is
   * left, else from the first that has enough.
   *
   * <p>Refused: 404 {@code order-not-found}; 409 {@code order-state-conflict} unless the order is
   * paid, {@code refund-reference-used}; 422 {@code refund-too-high}, {@code return-too-high}.
   *
   * <p>Transaction: required.
   *
   * @param tenant who must own the order; null for any
   * @throws ProblemException 422 when the shelf takes no more pieces; nothing is recorded
   */
  public RefundResult ask(String tenant, String orderId, AskRefund command, Arrival arrival) {
    database.connect();
    pieces.lockBeforeOrder(command.returnLines());
    Optional<Order> found = orders.lock(tenant, orderId);
    if (found.isEmpty()) {
      return new RefundResult.Refused(Refusal.orderNotFound(orderId));
    }
    Order order = found.get();
    List<Refund> before = refunds.ofOrder(order.id());
    Optional<Refund> known = before.stream().filter(one -> one.isKnownBy(command)).findFirst();
    if (known.isPresent()) {
      return known.get().isAskedBy(command)
          ? new RefundResult.DoneBefore(known.get())
          : new RefundResult.Refused(referenceUsed(known.get()));
    }
    Optional<Refusal> refusal =
        order.refusalToRefund().or(() -> refusalToReturn(order, before, command));
    if (refusal.isPresent()) {
      return new RefundResult.Refused(refusal.get());
    }
    List<Refundable> left = refundables.of(order, before);
    return left.stream()
        .filter(payment -> payment.leftMinor() == command.amountMinor())
        .findFirst()
        .or(
            () ->
                left.stream()
                    .filter(payment -> payment.leftMinor() >= command.amountMinor())
                    .findFirst())
        .<RefundResult>map(
            payment -> new RefundResult.Asked(record(order, command, payment, arrival)))
        .orElseGet(() -> new RefundResult.Refused(tooHigh(order, left)));
  }

  private static Refusal referenceUsed(Refund known) {
    return new Refusal(
        OrderProblem.REFUND_REFERENCE_USED,
        "The refund " + known.id() + " of this order has the reference, and other content.");
  }

  private static Refusal tooHigh(Order order, List<Refundable> left) {
    long most = left.stream().mapToLong(Refundable::leftMinor).max().orElse(0);
    long all = left.stream().mapToLong(Refundable::leftMinor).sum();
    return new Refusal(
        OrderProblem.REFUND_TOO_HIGH,
        "At most %d %s in minor units can be given back%s."
            .formatted(
                most,
                order.currency(),
                all == most ? "" : " at once, and " + all + " in several refunds"));
  }

  private static Optional<Refusal> refusalToReturn(
      Order order, List<Refund> before, AskRefund command) {
    Map<String, Integer> left = new TreeMap<>();
    order.lines().forEach(line -> left.put(line.sku(), line.quantity()));
    for (Refund one : before) {
      one.returned().forEach((sku, quantity) -> left.merge(sku, -quantity, Integer::sum));
    }
    return command.returnLines().stream()
        .filter(line -> line.quantity() > left.getOrDefault(line.sku(), 0))
        .findFirst()
        .map(
            line ->
                new Refusal(
                    OrderProblem.RETURN_TOO_HIGH,
                    "Of '%s' at most %d can come back. What has come with an earlier refund, also with one that failed, is in the stock."
                        .formatted(line.sku(), left.getOrDefault(line.sku(), 0))));
  }

  private Refund record(Order order, AskRefund command, Refundable payment, Arrival arrival) {
    Instant now = StoredInstant.now();
    Refund refund = new Refund(order, command, payment, arrival.actor(), now);
    refunds.add(refund);
    putBack(refund);
    history.noted(order.id(), refund.note("refund-requested", arrival), now);
    asked.fire(new RefundAsked());
    return refund;
  }

  private void putBack(Refund refund) {
    String reference = "refund:" + refund.id();
    refund
        .returned()
        .forEach(
            (sku, quantity) -> {
              MoveStock command =
                  new MoveStock(sku, quantity, reference, "returned, order " + refund.orderId());
              if (catalogue.move(command, "refund") instanceof MovementResult.Refused refused) {
                throw new ProblemException(refused.problem());
              }
            });
  }

  /** All refunds of an order that were asked for here, the first ones first. */
  public Optional<List<Refund>> ofOrder(String tenant, String orderId) {
    database.connect();
    return orders.find(tenant, orderId).map(order -> refunds.ofOrder(order.id()));
  }

  /** The refund with this id, of any tenant. */
  public Optional<Refund> find(String id) {
    database.connect();
    return refunds.find(id);
  }

  /**
   * A page of the refunds of all orders, the first ones first. Transaction: required.
   *
   * @param status null for any
   * @param after the last one of the page before; null for the first page
   */
  public List<Refund> list(RefundStatus status, ListCursor after, int limit) {
    database.connect();
    return refunds.page(status, after, limit);
  }
}
