package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.justonce.application.TenantScope;
import org.justonce.order.value.CapturePayment;
import org.justonce.order.value.Door;
import org.justonce.order.value.FoundData;
import org.justonce.order.value.MoneyAtRisk;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentShare;
import org.justonce.order.value.RefundOrder;
import org.justonce.order.value.Refundable;
import org.justonce.order.value.ResolutionAction;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.SqlQuery;

/**
 * Computes the money at risk in an operator's decision, which determines whether it needs a second
 * operator's approval. Each method except {@link #estimateMaximum} takes the decision's locks, so
 * the result holds until the transaction ends. The result is empty if the decision would change
 * nothing. An unapplied payment has paid no order; an accepted difference settles an order with
 * another amount than is due.
 *
 * <p>Transaction: mandatory.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.MANDATORY)
public class RiskCalculator {

  /** Selects operators' refunds. A failed refund still counts if an operator marked it failed. */
  private static final String OPERATOR_REFUND =
      "(r.asked_by IS NOT NULL OR r.ended_by IS NOT NULL) AND (r.status <> 'FAILED' OR r.failure = '%s') AND r.id <> ?"
          .formatted(Refund.FAILED_BY_OPERATOR);

  private static final String REFUNDS_OF_ORDER =
      "SELECT SUM(r.amount_minor) FROM refund r WHERE r.order_id = ? AND " + OPERATOR_REFUND;

  /** The placeholder is the column that selects the payments. */
  private static final String REFUNDS_OF_UNAPPLIED =
      """
      SELECT SUM(r.amount_minor) FROM payment p JOIN refund r ON r.provider = p.provider AND r.provider_ref = p.provider_ref
      WHERE p.%s = ? AND r.order_id IS NULL AND\s"""
          + OPERATOR_REFUND;

  private static final String OPERATOR_RESOLVED_PAYMENTS =
      """
      SELECT SUM(amount_minor) FROM payment
      WHERE claimed_order_id = ? AND status IN ('REFUNDED', 'DISMISSED') AND settled_as IS NULL AND (split_id IS NULL OR split_id <> id)
        AND resolved_by <> '%s' || provider"""
          .formatted(PaymentReversalStore.PROVIDER_ACTOR_PREFIX);

  /** Sums the payments of an order that no provider has reported for that order. */
  private static final String UNVERIFIED_PAYMENTS =
      """
      SELECT SUM(amount_minor) FROM payment WHERE order_id = ?
      AND (door = 'OPERATOR' OR shared_ref IS NOT NULL OR claimed_order_id IS NULL OR claimed_order_id <> order_id)""";

  private OrderStore orders;
  private PaymentStore payments;
  private RefundableAmounts refundables;
  private RefundService refunds;
  private RefundOutcomeService refundOutcomes;
  private PaymentSplitService splits;
  private Reservations reservations;
  private Database database;

  /** For the container. */
  public RiskCalculator() {}

  @Inject
  RiskCalculator(
      OrderStore orders,
      PaymentStore payments,
      RefundableAmounts refundables,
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

  /** The risk of {@link RefundService#request}. */
  public Optional<MoneyAtRisk> ofRefund(String orderId, RefundOrder command, String operator) {
    return refunds.plan(TenantScope.ALL, orderId, command, operator)
            instanceof RefundResult.Accepted
        ? orders
            .lock(TenantScope.ALL, orderId)
            .map(order -> outflowRisk(order, command.amountMinor(), ""))
        : Optional.empty();
  }

  /** The risk of refunding an order in full, or paying all that is due. Takes no lock. */
  public Optional<MoneyAtRisk> estimateMaximum(String orderId) {
    List<Refund> requested = refunds.ofOrder(TenantScope.ALL, orderId).orElse(List.of());
    return orders
        .find(TenantScope.ALL, orderId)
        .map(
            order ->
                order.refusalToRefund().isPresent()
                    ? inflowRisk(order, order.dueMinor(), order.dueMinor())
                    : outflowRisk(
                        order,
                        refundables.of(order, requested).stream()
                            .mapToLong(Refundable::refundableMinor)
                            .sum(),
                        ""));
  }

  /** The risk of {@link RefundOutcomeService#resolveManually}, for either result. */
  public Optional<MoneyAtRisk> ofResolvingRefund(String refundId) {
    return refunds
        .find(refundId)
        .map(refund -> refundOutcomes.lock(refund.id()))
        .filter(refund -> refund.isPending() && !refund.isToBeSent())
        .map(
            refund ->
                orders
                    .lock(TenantScope.ALL, refund.orderId())
                    .map(order -> outflowRisk(order, refund.amountMinor(), refund.id()))
                    .orElseGet(
                        () ->
                            outflowRisk(
                                payments
                                    .find(refund.provider(), refund.providerRef())
                                    .orElseThrow(),
                                refund.amountMinor(),
                                refund.id())));
  }

  /** The whole payment is at risk, since winning a dispute makes more of it refundable. */
  public Optional<MoneyAtRisk> ofUnappliedRefund(String paymentId) {
    return lockWithItsOrder(paymentId)
        .filter(payment -> payment.isReadable() && !payment.isOfOtherApplication())
        .filter(payment -> refundables.of(payment).refundableMinor() > 0)
        .map(payment -> outflowRisk(payment, payment.amountMinor(), ""));
  }

  /** The risk of marking an unapplied payment as refunded, or dismissing it. */
  public Optional<MoneyAtRisk> ofResolvingPayment(String paymentId, ResolutionAction action) {
    return lockWithItsOrder(paymentId)
        .filter(payment -> payment.refusalTo(action).isEmpty())
        .filter(payment -> !payment.isReadable() || !refundables.isBeingRefunded(payment))
        .map(payment -> outflowRisk(payment, payment.isReadable() ? payment.amountMinor() : 0, ""));
  }

  /** The risk of {@link OrderService#markPaid}: the payment, or the amount due that it settles. */
  public Optional<MoneyAtRisk> ofPayment(PaymentFact fact, boolean acceptsDifference) {
    return orders
        .lock(TenantScope.ALL, fact.orderId())
        .filter(
            order ->
                order.refusalToPay(fact).isEmpty() || (acceptsDifference && order.canAccept(fact)))
        .filter(order -> payments.find(fact).isEmpty())
        .map(
            order ->
                inflowRisk(
                    order,
                    fact.amountMinor(),
                    Math.max(fact.amountMinor(), acceptsDifference ? order.dueMinor() : 0)));
  }

  /** The risk of {@link OrderService#cancel}: the amount due plus any partial payments. */
  public Optional<MoneyAtRisk> ofCancellation(String orderId) {
    reservations.lockProducts(orderId);
    return orders
        .lock(TenantScope.ALL, orderId)
        .filter(Order::isWaiting)
        .map(order -> inflowRisk(order, order.totalMinor(), order.totalMinor()));
  }

  /** The risk of {@link CaptureService#capture}: the authorized amount that is not captured. */
  public Optional<MoneyAtRisk> ofCapture(String orderId, CapturePayment command) {
    return orders
        .lock(TenantScope.ALL, orderId)
        .filter(order -> order.isHeld() && !order.isCapturing())
        .map(
            order -> {
              long captureMinor = command.amountToCapture(order.totalMinor());
              return inflowRisk(
                  order, captureMinor, Math.max(0, order.totalMinor() - captureMinor));
            });
  }

  /**
   * The risk of {@link PaymentSplitService#split}: the whole payment, so that it cannot be moved in
   * small steps, and the differences that are accepted.
   */
  public Optional<MoneyAtRisk> ofSplit(String paymentId, List<PaymentShare> shares) {
    if (splits.lockAndCheck(paymentId, shares).isPresent()) {
      return Optional.empty();
    }
    Payment payment = payments.find(paymentId).orElseThrow();
    long atRiskMinor = payment.amountMinor();
    long earlierMinor = 0;
    Set<String> tenants = new HashSet<>();
    for (PaymentShare share : shares) {
      Order order = orders.find(TenantScope.ALL, share.orderId()).orElseThrow();
      atRiskMinor =
          Math.addExact(
              atRiskMinor,
              share.acceptDifference() ? Math.max(0, order.dueMinor() - share.amountMinor()) : 0);
      earlierMinor = Math.max(earlierMinor, sum(UNVERIFIED_PAYMENTS, order.id()));
      tenants.add(order.tenant());
    }
    String tenant = tenants.size() == 1 ? tenants.iterator().next() : null;
    return Optional.of(
        new MoneyAtRisk(
            null, tenant, payment.amountMinor(), atRiskMinor, earlierMinor, payment.currency()));
  }

  /**
   * The risk of {@link PaymentResolutionService#apply}: an accepted difference, and the payment
   * itself unless a provider or the shop has reported it for this order.
   */
  public Optional<MoneyAtRisk> ofApplyingPayment(
      String paymentId, String orderId, FoundData correction, boolean acceptsDifference) {
    Order order = orders.lock(TenantScope.ALL, orderId).orElse(null);
    Payment payment = lockIfUnapplied(paymentId).orElse(null);
    if (order == null || payment == null || payment.isReadable() != (correction == null)) {
      return Optional.empty();
    }
    PaymentFact fact =
        correction == null ? payment.factFor(order) : payment.factFor(order, correction);
    boolean isApplicable =
        order.refusalToPay(fact).isEmpty()
            || (acceptsDifference && order.canAccept(fact))
            || (correction != null && payments.find(fact).isPresent());
    boolean isVerified =
        correction == null
            && order.id().equals(payment.claimedOrderId())
            && payment.door() != Door.OPERATOR
            && !payment.isShare();
    long verifiedMinor = isVerified ? refundables.of(payment).refundableMinor() : 0;
    long difference = acceptsDifference ? Math.abs(order.dueMinor() - verifiedMinor) : 0;
    long atRiskMinor = Math.max(difference, isVerified ? 0 : fact.amountMinor());
    return isApplicable
        ? Optional.of(inflowRisk(order, fact.amountMinor(), atRiskMinor))
        : Optional.empty();
  }

  private Optional<Payment> lockWithItsOrder(String paymentId) {
    database.connect();
    if (Identifiers.isWellFormed(paymentId)) {
      orders.lock(TenantScope.ALL, payments.claimedOrderId(paymentId).orElse(null));
    }
    return lockIfUnapplied(paymentId);
  }

  private Optional<Payment> lockIfUnapplied(String paymentId) {
    return payments.lock(paymentId).filter(payment -> payment.status() == Payment.Status.UNAPPLIED);
  }

  private MoneyAtRisk inflowRisk(Order order, long amountMinor, long atRiskMinor) {
    long earlierMinor = sum(UNVERIFIED_PAYMENTS, order.id());
    return new MoneyAtRisk(
        order.id(), order.tenant(), amountMinor, atRiskMinor, earlierMinor, order.currency());
  }

  /** The risk of money leaving an order. Earlier decisions count, except {@code refundId}. */
  private MoneyAtRisk outflowRisk(Order order, long atRiskMinor, String refundId) {
    long earlierMinor =
        sum(REFUNDS_OF_ORDER, order.id(), refundId)
            + sum(REFUNDS_OF_UNAPPLIED.formatted("claimed_order_id"), order.id(), refundId)
            + sum(OPERATOR_RESOLVED_PAYMENTS, order.id());
    return new MoneyAtRisk(
        order.id(), order.tenant(), atRiskMinor, atRiskMinor, earlierMinor, order.currency());
  }

  private MoneyAtRisk outflowRisk(Payment payment, long atRiskMinor, String refundId) {
    Optional<Order> order = orders.lock(TenantScope.ALL, payment.claimedOrderId());
    long earlierMinor =
        order
            .map(named -> outflowRisk(named, atRiskMinor, refundId).earlierMinor())
            .orElseGet(() -> sum(REFUNDS_OF_UNAPPLIED.formatted("id"), payment.id(), refundId));
    return new MoneyAtRisk(
        order.map(Order::id).orElse(null),
        order.map(Order::tenant).orElse(payment.tenant()),
        atRiskMinor,
        atRiskMinor,
        earlierMinor,
        payment.isReadable() ? payment.currency() : MoneyAtRisk.UNKNOWN_CURRENCY);
  }

  private long sum(String query, Object... values) {
    return database
        .read(new SqlQuery<>(query + database.withoutWaiting(), row -> row.getLong(1)), values)
        .get(0);
  }
}
