package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.justonce.application.TenantScope;
import org.justonce.order.value.AskRefund;
import org.justonce.order.value.CapturePayment;
import org.justonce.order.value.Door;
import org.justonce.order.value.FoundData;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentShare;
import org.justonce.order.value.Refundable;
import org.justonce.order.value.ResolutionAction;
import org.justonce.order.value.Stake;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.SqlQuery;

/**
 * What is at stake in operators' decisions. Each method but {@link #preview} takes the locks of its
 * decision, so the result holds until the transaction ends. It is empty if the decision would
 * change nothing.
 *
 * <p>Transaction: mandatory.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.MANDATORY)
public class Stakes {

  /** Only the provider's word takes a refund out of the sum. */
  private static final String COUNTS =
      "(r.asked_by IS NOT NULL OR r.ended_by IS NOT NULL) AND (r.status <> 'FAILED' OR r.failure = '%s') AND r.id <> ?"
          .formatted(Refund.BY_OPERATOR);

  private static final String REFUNDS_OF_ORDER =
      "SELECT SUM(r.amount_minor) FROM refund r WHERE r.order_id = ? AND " + COUNTS;

  /** With the column of the payments that are meant. */
  private static final String REFUNDS_OF_UNAPPLIED =
      """
      SELECT SUM(r.amount_minor) FROM payment p JOIN refund r ON r.provider = p.provider AND r.provider_ref = p.provider_ref
      WHERE p.%s = ? AND r.order_id IS NULL AND\s"""
          + COUNTS;

  private static final String ENDED_PAYMENTS =
      """
      SELECT SUM(amount_minor) FROM payment
      WHERE claimed_order_id = ? AND status IN ('REFUNDED', 'DISMISSED') AND settled_as IS NULL AND (split_id IS NULL OR split_id <> id)
        AND resolved_by <> '%s' || provider"""
          .formatted(PaymentReversalLedger.BY_PROVIDER);

  /** Those that no provider has reported for this order. */
  private static final String UNPROVEN_PAYMENTS =
      """
      SELECT SUM(amount_minor) FROM payment WHERE order_id = ?
      AND (door = 'OPERATOR' OR shared_ref IS NOT NULL OR claimed_order_id IS NULL OR claimed_order_id <> order_id)""";

  private OrderStore orders;
  private PaymentLedger payments;
  private Refundables refundables;
  private RefundService refunds;
  private RefundOutcomeService refundOutcomes;
  private PaymentSplitService splits;
  private Reservations reservations;
  private Database database;

  /** For the container. */
  public Stakes() {}

  @Inject
  Stakes(
      OrderStore orders,
      PaymentLedger payments,
      Refundables refundables,
      RefundService refunds,
      RefundOutcomeService refundOutcomes,
      PaymentSplitService splits,
      Reservations reservations,
      Database database) {
    this.splits = splits;
    this.reservations = reservations;
    this.orders = orders;
    this.payments = payments;
    this.refundables = refundables;
    this.refunds = refunds;
    this.refundOutcomes = refundOutcomes;
    this.database = database;
  }

  /** Of {@link RefundService#ask}. */
  public Optional<Stake> ofRefund(String orderId, AskRefund command, String operator) {
    return refunds.plan(TenantScope.ALL, orderId, command, operator) instanceof RefundResult.Asked
        ? orders
            .lock(TenantScope.ALL, orderId)
            .map(order -> outOf(order, command.amountMinor(), ""))
        : Optional.empty();
  }

  /** Of refunding all that is left of an order, or paying all that is due. Takes no lock. */
  public Optional<Stake> preview(String orderId) {
    List<Refund> asked = refunds.ofOrder(TenantScope.ALL, orderId).orElse(List.of());
    return orders
        .find(TenantScope.ALL, orderId)
        .map(
            order ->
                order.refusalToRefund().isPresent()
                    ? into(order, order.dueMinor(), order.dueMinor())
                    : outOf(
                        order,
                        refundables.of(order, asked).stream()
                            .mapToLong(Refundable::leftMinor)
                            .sum(),
                        ""));
  }

  /** Of {@link RefundOutcomeService#decide}, whichever way it is to end. */
  public Optional<Stake> ofEndingRefund(String refundId) {
    return refunds
        .find(refundId)
        .map(found -> refundOutcomes.lock(found.id()))
        .filter(refund -> refund.isPending() && !refund.isToBeTried())
        .map(
            refund ->
                orders
                    .lock(TenantScope.ALL, refund.orderId())
                    .map(order -> outOf(order, refund.amountMinor(), refund.id()))
                    .orElseGet(
                        () ->
                            outOf(
                                payments
                                    .find(refund.provider(), refund.providerRef())
                                    .orElseThrow(),
                                refund.amountMinor(),
                                refund.id())));
  }

  /**
   * Of {@link UnappliedPayments#refund}: the whole payment, since a dispute that is won makes more
   * of it refundable.
   */
  public Optional<Stake> ofUnappliedRefund(String paymentId) {
    return lockWithItsOrder(paymentId)
        .filter(payment -> payment.isReadable() && !payment.isOfOtherApplication())
        .filter(payment -> refundables.of(payment).leftMinor() > 0)
        .map(payment -> outOf(payment, payment.amountMinor(), ""));
  }

  /** Of marking an unapplied payment as refunded, or dismissing it. */
  public Optional<Stake> ofEndingPayment(String paymentId, ResolutionAction action) {
    return lockWithItsOrder(paymentId)
        .filter(payment -> payment.refusalTo(action).isEmpty())
        .filter(payment -> !payment.isReadable() || !refundables.isBeingRefunded(payment))
        .map(payment -> outOf(payment, payment.isReadable() ? payment.amountMinor() : 0, ""));
  }

  /** Of {@link OrderService#markPaid}; with an accepted difference, at least all that is due. */
  public Optional<Stake> ofPayment(PaymentFact fact, boolean acceptsDifference) {
    database.connect();
    return orders
        .lock(TenantScope.ALL, fact.orderId())
        .filter(
            order ->
                order.refusalToPay(fact).isEmpty() || (acceptsDifference && order.canAccept(fact)))
        .filter(order -> payments.find(fact).isEmpty())
        .map(
            order ->
                into(
                    order,
                    fact.amountMinor(),
                    Math.max(fact.amountMinor(), acceptsDifference ? order.dueMinor() : 0)));
  }

  /** Of {@link OrderService#cancel}: what is no longer owed, and the parts that it takes off. */
  public Optional<Stake> ofCancellation(String orderId) {
    reservations.lockBeforeOrder(orderId);
    return orders
        .lock(TenantScope.ALL, orderId)
        .filter(Order::isWaiting)
        .map(order -> into(order, order.totalMinor(), order.totalMinor()));
  }

  /** Of {@link CaptureService#capture}: what is given up. The customer has authorized the rest. */
  public Optional<Stake> ofCapture(String orderId, CapturePayment command) {
    database.connect();
    return orders
        .lock(TenantScope.ALL, orderId)
        .filter(order -> order.isHeld() && !order.isCapturing())
        .map(
            order -> {
              long minor = command.amountOf(order.totalMinor());
              return into(order, minor, Math.max(0, order.totalMinor() - minor));
            });
  }

  /**
   * Of {@link PaymentSplitService#split}: the whole payment, so that it cannot be moved in small
   * steps, and the differences that are accepted.
   */
  public Optional<Stake> ofSplit(String paymentId, List<PaymentShare> shares) {
    if (splits.obstacle(paymentId, shares).isPresent()) {
      return Optional.empty();
    }
    Payment payment = payments.find(paymentId).orElseThrow();
    long minor = payment.amountMinor();
    long earlier = 0;
    Set<String> tenants = new HashSet<>();
    for (PaymentShare share : shares) {
      Order order = orders.find(TenantScope.ALL, share.orderId()).orElseThrow();
      minor =
          Math.addExact(
              minor,
              share.acceptDifference() ? Math.max(0, order.dueMinor() - share.amountMinor()) : 0);
      earlier = Math.max(earlier, sum(UNPROVEN_PAYMENTS, order.id()));
      tenants.add(order.tenant());
    }
    String tenant = tenants.size() == 1 ? tenants.iterator().next() : null;
    return Optional.of(
        new Stake(null, tenant, payment.amountMinor(), minor, earlier, payment.currency()));
  }

  /**
   * Of {@link PaymentResolutionService#apply}: an accepted difference, and the payment itself
   * unless a provider or the shop has reported it for this order.
   */
  public Optional<Stake> ofApplying(
      String paymentId, String orderId, FoundData found, boolean acceptsDifference) {
    database.connect();
    Order order = orders.lock(TenantScope.ALL, orderId).orElse(null);
    Payment payment = unapplied(paymentId).orElse(null);
    if (order == null || payment == null || payment.isReadable() != (found == null)) {
      return Optional.empty();
    }
    PaymentFact fact = found == null ? payment.factFor(order) : payment.factFor(order, found);
    boolean isTaken =
        order.refusalToPay(fact).isEmpty()
            || (acceptsDifference && order.canAccept(fact))
            || (found != null && payments.find(fact).isPresent());
    boolean isProven =
        found == null
            && order.id().equals(payment.claimedOrderId())
            && payment.door() != Door.OPERATOR
            && !payment.isShare();
    long proven = isProven ? refundables.of(payment).leftMinor() : 0;
    long difference = acceptsDifference ? Math.abs(order.dueMinor() - proven) : 0;
    long minor = Math.max(difference, isProven ? 0 : fact.amountMinor());
    return isTaken ? Optional.of(into(order, fact.amountMinor(), minor)) : Optional.empty();
  }

  private Optional<Payment> lockWithItsOrder(String paymentId) {
    database.connect();
    if (Identifiers.isWellFormed(paymentId)) {
      orders.lock(TenantScope.ALL, payments.claimedOrderId(paymentId).orElse(null));
    }
    return unapplied(paymentId);
  }

  private Optional<Payment> unapplied(String paymentId) {
    return payments.lock(paymentId).filter(payment -> payment.status() == Payment.Status.UNAPPLIED);
  }

  private Stake into(Order order, long amountMinor, long minor) {
    long earlier = sum(UNPROVEN_PAYMENTS, order.id());
    return new Stake(order.id(), order.tenant(), amountMinor, minor, earlier, order.currency());
  }

  /** The earlier sum leaves out the refund with this id. */
  private Stake outOf(Order order, long minor, String refundId) {
    long earlier =
        sum(REFUNDS_OF_ORDER, order.id(), refundId)
            + sum(REFUNDS_OF_UNAPPLIED.formatted("claimed_order_id"), order.id(), refundId)
            + sum(ENDED_PAYMENTS, order.id());
    return new Stake(order.id(), order.tenant(), minor, minor, earlier, order.currency());
  }

  private Stake outOf(Payment payment, long minor, String refundId) {
    Optional<Order> order = orders.lock(TenantScope.ALL, payment.claimedOrderId());
    long earlier =
        order
            .map(named -> outOf(named, minor, refundId).earlierMinor())
            .orElseGet(() -> sum(REFUNDS_OF_UNAPPLIED.formatted("id"), payment.id(), refundId));
    return new Stake(
        order.map(Order::id).orElse(null),
        order.map(Order::tenant).orElse(payment.tenant()),
        minor,
        minor,
        earlier,
        payment.isReadable() ? payment.currency() : Stake.UNKNOWN);
  }

  private long sum(String query, Object... values) {
    return database
        .read(new SqlQuery<>(query + database.withoutWaiting(), row -> row.getLong(1)), values)
        .get(0);
  }
}
