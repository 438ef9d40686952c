package org.justonce.correction;

import jakarta.inject.Inject;
import jakarta.persistence.PersistenceException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.justonce.business.Refusal;
import org.justonce.container.NodeSingleton;
import org.justonce.order.Allocations;
import org.justonce.order.Order;
import org.justonce.order.OrderHistory;
import org.justonce.order.OrderProblem;
import org.justonce.order.OrderService;
import org.justonce.order.OrderStore;
import org.justonce.order.PaymentResult;
import org.justonce.order.ReceiptBookkeeper;
import org.justonce.order.ReceiptLocks;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.order.plan.OrderEffect;
import org.justonce.order.plan.Plan;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.ProviderTenants;
import org.justonce.payment.ResolutionAction;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentStore;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.platform.FieldError;
import org.justonce.sql.StoredInstant;

/**
 * Plans operators' decisions about unapplied payments. The same decision again changes nothing and
 * counts as done; another one is rejected with 409 {@code payment-state-conflict}. Of concurrent
 * decisions, the first to hold the locks wins. Who decided, when and why is stored with the payment
 * and in its order's history.
 *
 * <p>Transaction: the caller's. A lock timeout is a {@link PersistenceException}: 503 {@code busy}.
 */
@NodeSingleton
public record PaymentResolutionService(
    OrderStore orders,
    OrderService orderService,
    PaymentStore payments,
    ReceiptLocks locks,
    Allocations allocations,
    ReceiptBookkeeper bookkeeper,
    OrderHistory history,
    ProviderTenants providerTenants) {

  @Inject
  public PaymentResolutionService {}

  /**
   * Plans applying an unapplied payment to an order of any tenant. An unreadable payment is
   * replaced by a new one with the data that the operator has found.
   *
   * <p>Rejected: 404 {@code payment-not-found}, {@code order-not-found}; 409 {@code
   * payment-state-conflict}, {@code order-state-conflict}, {@code payment-reference-used}; 422
   * {@code amount-mismatch}, {@code provider-not-allowed}.
   *
   * @param found the reference and amount that the operator supplies; null for a readable payment
   * @param rule any rule but {@code MUST_FIT} also accepts money that is partly refunded or
   *     disputed, and counts only what is left of it
   */
  public Plan<ResolutionResult> planApplying(
      String paymentId, String orderId, FoundData found, AmountRule rule, Decision decision) {
    LockedReceipt receipt = locks.lock(paymentId, orderId).orElse(null);
    Order order = orders.lock(orderId).orElse(null);
    if (receipt == null || order == null) {
      return rejected(
          receipt == null ? PaymentProblem.notFound(paymentId) : OrderProblem.notFound(orderId));
    }
    Payment payment = receipt.payment(paymentId);
    Optional<Refusal> ofOtherTenant =
        providerTenants.rejectionFor(payment.provider(), order.tenant());
    if (ofOtherTenant.isPresent()) {
      return rejected(ofOtherTenant.get());
    }
    if (payment.isReadable() != (found == null)) {
      return Plan.rejected(
          PaymentProblem.conflict(
              "Reference, amount and currency must be given exactly if the payment is unreadable."),
          any -> new ResolutionResult.Invalid(errorsOf(found)));
    }
    PaymentFact fact =
        found == null
            ? payment.factFor(order.id())
            : found.asPayment(payment.provider(), order.id());
    if (payment.isResolvedAs(fact)) {
      return repeated(payment);
    }
    return check(receipt, payment, ResolutionAction.APPLY)
        .map(PaymentResolutionService::rejected)
        .orElseGet(
            () ->
                found == null
                    ? planAllocation(receipt, payment, order, rule, decision)
                    : planReplacement(receipt, payment, order, fact, rule, decision));
  }

  private static List<FieldError> errorsOf(FoundData found) {
    return FoundData.MEMBERS.stream()
        .map(
            field ->
                found == null
                    ? new FieldError(
                        field, "required", "is required, because the payment's data is unreadable")
                    : new FieldError(
                        field, "unknown-member", "must be left out: the payment already has it"))
        .toList();
  }

  /**
   * Plans applying a readable payment. What no provider confirms counts towards the approval
   * threshold ("at risk"). For an order of 100 and a payment of 98 that is accepted in full, that
   * is 2 if the provider has named this order, and otherwise 100.
   */
  Plan<ResolutionResult> planAllocation(
      LockedReceipt locked, Payment payment, Order order, AmountRule rule, Decision decision) {
    Receipt receipt = locked.current();
    ReceiptPart part = receipt.part(payment.id()).orElseThrow();
    long missingMinor = receipt.missingMinor(part);
    if (missingMinor > 0 && rule == AmountRule.MUST_FIT) {
      return rejected(PaymentProblem.reversed(part.amountMinor(), part.currency(), missingMinor));
    }
    PaymentFact fact = payment.factFor(order.id()).at(receipt.provider());
    Arrival arrival = Arrival.byOperator(decision.operator());
    long returnedMinor = receipt.returnedMinor(part.id());
    Optional<Refusal> rejection =
        allocations.check(order, fact.withAmount(part.amountMinor() - returnedMinor), rule);
    if (rejection.isPresent()) {
      return Plan.rejected(
          rejection.get(),
          refusal -> {
            history.attempted(order.id(), fact, arrival, new PaymentResult.Refused(refusal));
            return new ResolutionResult.Refused(refusal);
          });
    }
    OrderEffect effect = order.effectOf(part.amountMinor(), returnedMinor, rule);
    long settledMinor =
        rule == AmountRule.ACCEPT_DIFFERENCE ? effect.outstandingMinor() : effect.netMinor();
    long atRiskMinor =
        hasProviderNamed(order, payment)
            ? Math.abs(settledMinor - receipt.refundableMinor(part))
            : Math.max(settledMinor, part.amountMinor());
    return Plan.of(
        order.riskOf(effect, part.amountMinor(), atRiskMinor),
        () -> {
          allocations.allocate(locked, payment, returnedMinor, order, rule, decision, arrival);
          bookkeeper.book(locked, arrival);
          return resolved(payment);
        });
  }

  /** False for a split's share, a further report, and a payment that has left an order. */
  private static boolean hasProviderNamed(Order order, Payment payment) {
    return order.id().equals(payment.namedOrderId())
        && payment.channel() != Door.OPERATOR
        && !payment.hasGeneratedRef()
        && !Payment.ALLOCATION_REVERSED.equals(payment.reason());
  }

  private Plan<ResolutionResult> planReplacement(
      LockedReceipt receipt,
      Payment unreadable,
      Order order,
      PaymentFact fact,
      AmountRule rule,
      Decision decision) {
    Plan<PaymentResult> payment =
        orderService.planPayment(
            fact,
            rule,
            rule == AmountRule.ACCEPT_DIFFERENCE
                ? Arrival.byOperator(decision)
                : Arrival.byOperator(decision.operator()));
    Supplier<ResolutionResult> execution =
        () -> {
          if (payment.execute() instanceof PaymentResult.Refused refused) {
            return new ResolutionResult.Refused(refused.refusal());
          }
          receipt.dismissFor(unreadable, payments.find(fact).orElseThrow(), decision);
          history.resolved(order, unreadable, decision, StoredInstant.now());
          return resolved(unreadable);
        };
    // If the order has that payment already, the operator asserts that no other money has arrived.
    MoneyAtRisk asserted =
        order.riskOf(order.effectOf(0, 0), fact.amountMinor(), fact.amountMinor());
    return payment
        .rejection()
        .map(refusal -> Plan.rejected(refusal, same -> execution.get()))
        .orElseGet(() -> Plan.of(payment.risk().orElse(asserted), execution));
  }

  /**
   * Plans marking an unapplied payment as refunded elsewhere, or dismissing it as no money.
   *
   * <p>Rejected: 404 {@code payment-not-found}; 409 {@code payment-state-conflict}.
   *
   * @param action {@code REFUND} or {@code DISMISS}
   */
  public Plan<ResolutionResult> planClosing(
      String paymentId, ResolutionAction action, Decision decision) {
    LockedReceipt receipt = locks.lock(paymentId, null).orElse(null);
    if (receipt == null) {
      return rejected(PaymentProblem.notFound(paymentId));
    }
    Payment payment = receipt.payment(paymentId);
    if (payment.isResolvedBy(action)) {
      return repeated(payment);
    }
    Optional<Refusal> rejection =
        check(receipt, payment, action)
            .or(
                () ->
                    action == ResolutionAction.DISMISS
                        ? DismissalRule.rejectionOf(receipt, payment)
                        : Optional.empty());
    if (rejection.isPresent()) {
      return rejected(rejection.get());
    }
    Optional<Order> order = orders.lock(payment.intendedOrderId());
    return Plan.of(
        orders.riskOfOutflow(payment, payment.isReadable() ? payment.amountMinor() : 0),
        () -> {
          receipt.end(payment, action, decision);
          order.ifPresent(
              intended -> history.resolved(intended, payment, decision, StoredInstant.now()));
          bookkeeper.book(receipt, Arrival.byOperator(decision));
          return resolved(payment);
        });
  }

  private static Optional<Refusal> check(
      LockedReceipt receipt, Payment payment, ResolutionAction action) {
    return payment.rejectionOf(action).or(() -> receipt.current().refusalToUse(payment.id()));
  }

  private ResolutionResult resolved(Payment payment) {
    orders.flush();
    return new ResolutionResult.Resolved(PaymentView.of(payment), false);
  }

  static Plan<ResolutionResult> repeated(Payment payment) {
    return Plan.repeated(() -> new ResolutionResult.Resolved(PaymentView.of(payment), true));
  }

  static Plan<ResolutionResult> rejected(Refusal refusal) {
    return Plan.rejected(refusal, ResolutionResult.Refused::new);
  }
}
