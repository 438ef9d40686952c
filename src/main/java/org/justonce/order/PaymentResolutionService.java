package org.justonce.order;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.persistence.PersistenceException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.justonce.application.TenantScope;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.Door;
import org.justonce.order.value.FoundData;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.ProviderTenants;
import org.justonce.order.value.Refusal;
import org.justonce.order.value.ResolutionAction;
import org.justonce.platform.Database;
import org.justonce.platform.FieldError;
import org.justonce.platform.StoredInstant;

/**
 * What operators decide about unapplied payments: the only way in, whoever translates. A payment is
 * resolved once. The same decision again changes nothing and is answered as done; another one is
 * refused with 409 {@code payment-state-conflict}. Who, when, what and why are written in the
 * transaction of the decision: with the payment, and in the history of the order to which the money
 * went, else of the order that it claimed.
 *
 * <p>Locks are taken as everywhere: the order's row, then the payment's. Of rivals the first to
 * hold them wins, and the others see what it has left. A lock that is not to be had in time is a
 * {@link PersistenceException}: 503 {@code busy}.
 */
@Stateless
public class PaymentResolutionService {

  private OrderStore orders;
  private OrderService settlement;
  private OrderSettlement rules;
  private AuthorizationLifecycle authorizations;
  private PaymentStore payments;
  private PaymentReversalStore reversals;
  private RefundableAmounts refundables;
  private OrderHistory history;
  private Database database;
  private ProviderTenants accounts;

  /** For the container. */
  public PaymentResolutionService() {}

  @Inject
  PaymentResolutionService(
      OrderStore orders,
      OrderService settlement,
      OrderSettlement rules,
      AuthorizationLifecycle authorizations,
      PaymentStore payments,
      PaymentReversalStore reversals,
      RefundableAmounts refundables,
      OrderHistory history,
      Database database,
      ProviderTenants accounts) {
    this.orders = orders;
    this.settlement = settlement;
    this.rules = rules;
    this.authorizations = authorizations;
    this.payments = payments;
    this.reversals = reversals;
    this.refundables = refundables;
    this.history = history;
    this.database = database;
    this.accounts = accounts;
  }

  /**
   * Settles an order of any tenant, not only the claimed one, by an unapplied payment, which must
   * be what is due unless the operator accepts the difference.
   *
   * <p>A payment without readable data is settled as the fact that the operator has found, with all
   * checks of any door and as a payment of its own, and is itself dismissed.
   *
   * <p>Refused: 404 {@code payment-not-found}, {@code order-not-found}; 409 {@code
   * payment-state-conflict}, also when some of the money is gone and that is not accepted, {@code
   * order-state-conflict}, {@code payment-reference-used}; 422 {@code amount-mismatch}.
   *
   * <p>Transaction: required.
   *
   * @param found what the payment does not say itself; null for a payment with readable data
   * @param acceptDifference whether the order is paid by it though the amount is another one, or
   *     some of it was given back or is disputed; a difference stands in its history
   */
  public ResolutionResult apply(
      String paymentId,
      String orderId,
      FoundData found,
      boolean acceptDifference,
      Decision decision) {
    Optional<Order> order = orders.lock(TenantScope.ALL, orderId);
    Optional<Payment> payment = payments.lock(paymentId);
    if (payment.isEmpty()) {
      return new ResolutionResult.Refused(Refusal.paymentNotFound(paymentId));
    }
    if (order.isEmpty()) {
      return new ResolutionResult.Refused(Refusal.orderNotFound(orderId));
    }
    Optional<Refusal> foreign =
        accounts.rejectionFor(payment.get().provider(), order.get().tenant());
    if (foreign.isPresent()) {
      return new ResolutionResult.Refused(foreign.get());
    }
    List<FieldError> errors = errors(payment.get(), found);
    if (!errors.isEmpty()) {
      return new ResolutionResult.Invalid(errors);
    }
    return found == null
        ? apply(order.get(), payment.get(), acceptDifference, decision)
        : applyAs(found, order.get(), payment.get(), acceptDifference, decision);
  }

  private static List<FieldError> errors(Payment payment, FoundData found) {
    if (payment.isReadable() == (found == null)) {
      return List.of();
    }
    return FoundData.MEMBERS.stream()
        .map(
            member ->
                found == null
                    ? new FieldError(
                        member, "required", "is required, because the payment's data is unreadable")
                    : new FieldError(
                        member, "unknown-member", "must be left out: the payment already has it"))
        .toList();
  }

  private ResolutionResult apply(
      Order order, Payment payment, boolean acceptDifference, Decision decision) {
    PaymentFact fact = payment.factFor(order);
    return once(
        payment,
        payment.isResolvedAs(fact),
        ResolutionAction.APPLY,
        () -> {
          long missing = refundables.reversedMinor(payment);
          if (missing > 0 && !acceptDifference) {
            return Optional.of(
                Refusal.paymentReversed(payment.amountMinor(), payment.currency(), missing));
          }
          Instant now = StoredInstant.now();
          // then the operator has accepted that some is missing, and not another amount
          boolean isWhatIsMissing = missing > 0 && order.refusalToPay(fact).isEmpty();
          boolean isAccepted = acceptDifference && !isWhatIsMissing && order.canAccept(fact);
          Optional<Refusal> refusal = isAccepted ? Optional.empty() : order.refusalToPay(fact);
          if (refusal.isPresent()) {
            PaymentResult refused = new PaymentResult.Refused(refusal.get());
            history.attempted(
                order.id(), fact, Arrival.byOperator(decision.operator()), refused, now);
            return refusal;
          }
          attach(payment, order, decision, now);
          reversals.updateBalanceWith(order, payment);
          orders.write(
              rules.applyToOrder(order, fact, isAccepted, Arrival.byOperator(decision), now));
          history.attempted(
              order.id(),
              fact,
              Arrival.byOperator(decision.operator()),
              AttemptOutcome.APPLIED,
              null,
              now);
          reversals.attachToOrder(order, payment, now);
          history.resolved(order, payment, decision, now);
          authorizations.releaseUnneeded(order);
          return Optional.empty();
        });
  }

  /**
   * Two providers can call their payments the same, and an order has each reference once. The
   * second one is then recorded anew, with its provider's name in front.
   */
  private void attach(Payment payment, Order order, Decision decision, Instant now) {
    if (!payments.hasReference(order.id(), payment.providerRef())) {
      payment.applyTo(order, decision, now);
      return;
    }
    PaymentFact named = payment.factFor(order).withNamedReference();
    payments.recordApplied(named, Door.OPERATOR, now);
    payment.settleAs(payments.find(named).orElseThrow(), decision, now);
  }

  private ResolutionResult applyAs(
      FoundData found, Order order, Payment payment, boolean acceptDifference, Decision decision) {
    PaymentFact fact = payment.factFor(order, found);
    return once(
        payment,
        payment.isResolvedAs(fact),
        ResolutionAction.APPLY,
        () -> {
          Instant now = StoredInstant.now();
          Arrival arrival =
              acceptDifference
                  ? Arrival.byOperator(decision)
                  : Arrival.byOperator(decision.operator());
          if (settlement.markPaid(TenantScope.ALL, fact, arrival, acceptDifference)
              instanceof PaymentResult.Refused refused) {
            return Optional.of(refused.refusal());
          }
          payment.settleAs(payments.find(fact).orElseThrow(), decision, now);
          history.resolved(order, payment, decision, now);
          return Optional.empty();
        });
  }

  /**
   * Notes that the money of an unapplied payment was sent back, which the operator has done
   * elsewhere.
   *
   * <p>Refused: 404 {@code payment-not-found}; 409 {@code payment-state-conflict}.
   *
   * <p>Transaction: required.
   */
  public ResolutionResult refund(String paymentId, Decision decision) {
    return end(paymentId, ResolutionAction.REFUND, decision);
  }

  /**
   * Notes that no money of its own is behind an unapplied payment without readable data.
   *
   * <p>Refused: 404 {@code payment-not-found}; 409 {@code payment-state-conflict}, also when the
   * payment has readable data.
   *
   * <p>Transaction: required.
   */
  public ResolutionResult dismiss(String paymentId, Decision decision) {
    return end(paymentId, ResolutionAction.DISMISS, decision);
  }

  /** The history of an order is written under its lock, which comes before the payment's. */
  private ResolutionResult end(String paymentId, ResolutionAction action, Decision decision) {
    database.connect();
    Optional<Order> claimed =
        orders.lock(TenantScope.ALL, payments.claimedOrderId(paymentId).orElse(null));
    Optional<Payment> found = payments.lock(paymentId);
    if (found.isEmpty()) {
      return new ResolutionResult.Refused(Refusal.paymentNotFound(paymentId));
    }
    Payment payment = found.get();
    return once(
        payment,
        payment.isResolvedBy(action),
        action,
        () -> {
          Instant now = StoredInstant.now();
          payment.end(action, decision, now);
          claimed.ifPresent(order -> history.resolved(order, payment, decision, now));
          return Optional.empty();
        });
  }

  /** Does the work unless it was done before, or the payment's state refuses it. */
  private ResolutionResult once(
      Payment payment, boolean done, ResolutionAction action, Supplier<Optional<Refusal>> work) {
    if (done) {
      return new ResolutionResult.Resolved(PaymentView.of(payment), true);
    }
    Optional<Refusal> refusal =
        payment.refusalTo(action).or(() -> refusalWhileRefunded(payment)).or(work);
    if (refusal.isPresent()) {
      return new ResolutionResult.Refused(refusal.get());
    }
    orders.flush();
    return new ResolutionResult.Resolved(PaymentView.of(payment), false);
  }

  private Optional<Refusal> refusalWhileRefunded(Payment payment) {
    return payment.isReadable() && refundables.isBeingRefunded(payment)
        ? Optional.of(
            new Refusal(OrderProblem.PAYMENT_STATE_CONFLICT, "A refund of the payment is pending."))
        : Optional.empty();
  }
}
