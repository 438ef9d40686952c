package org.justonce.order.money;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.PersistenceException;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.justonce.application.TenantScope;
import org.justonce.order.Allocations;
import org.justonce.order.Order;
import org.justonce.order.OrderHistory;
import org.justonce.order.OrderService;
import org.justonce.order.OrderStore;
import org.justonce.order.Payment;
import org.justonce.order.PaymentResult;
import org.justonce.order.PaymentStore;
import org.justonce.order.PaymentView;
import org.justonce.order.ReceiptBookkeeper;
import org.justonce.order.ReceiptLocks;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.order.plan.OrderEffect;
import org.justonce.order.plan.Plan;
import org.justonce.order.receipt.Receipt;
import org.justonce.order.receipt.ReceiptPart;
import org.justonce.order.value.AmountRule;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.Door;
import org.justonce.order.value.FoundData;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.ProviderTenants;
import org.justonce.order.value.Refusal;
import org.justonce.order.value.ResolutionAction;
import org.justonce.platform.FieldError;
import org.justonce.platform.StoredInstant;

/**
 * Plans operators' decisions about unapplied payments. The same decision again changes nothing and
 * counts as done; another one is rejected with 409 {@code payment-state-conflict}. Of concurrent
 * decisions, the first to hold the locks wins. Who decided, when and why is stored with the payment
 * and in its order's history.
 *
 * <p>Transaction: mandatory. A lock timeout is a {@link PersistenceException}: 503 {@code busy}.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.MANDATORY)
public class PaymentResolutionService {
  private OrderStore orders;
  private OrderService settlement;
  private PaymentStore payments;
  private ReceiptLocks locks;
  private Allocations allocations;
  private ReceiptBookkeeper bookkeeper;
  private OrderHistory history;
  private ProviderTenants providerTenants;

  /** For the container. */
  public PaymentResolutionService() {}

  @Inject
  public PaymentResolutionService(
      OrderStore orders,
      OrderService settlement,
      PaymentStore payments,
      ReceiptLocks locks,
      Allocations allocations,
      ReceiptBookkeeper bookkeeper,
      OrderHistory history,
      ProviderTenants providerTenants) {
    this.orders = orders;
    this.settlement = settlement;
    this.payments = payments;
    this.locks = locks;
    this.allocations = allocations;
    this.bookkeeper = bookkeeper;
    this.history = history;
    this.providerTenants = providerTenants;
  }

  /**
   * Plans applying an unapplied payment to an order of any tenant. An unreadable payment is
   * replaced by a new one with the data that the operator has found.
   *
   * <p>Rejected: 404 {@code payment-not-found}, {@code order-not-found}; 409 {@code
   * payment-state-conflict}, {@code order-state-conflict}, {@code payment-reference-used}; 422
   * {@code amount-mismatch}.
   *
   * @param found null for a payment with readable data
   * @param rule any rule but {@code MUST_FIT} also accepts money that is partly refunded or
   *     disputed
   */
  public Plan<ResolutionResult> planApplying(
      String paymentId, String orderId, FoundData found, AmountRule rule, Decision decision) {
    Payment payment = locks.lock(paymentId, orderId).orElse(null);
    Order order = orders.lock(TenantScope.ALL, orderId).orElse(null);
    if (payment == null || order == null) {
      return rejected(
          payment == null ? Refusal.paymentNotFound(paymentId) : Refusal.orderNotFound(orderId));
    }
    Optional<Refusal> ofOtherTenant =
        providerTenants.rejectionFor(payment.provider(), order.tenant());
    if (ofOtherTenant.isPresent()) {
      return rejected(ofOtherTenant.get());
    }
    if (payment.isReadable() != (found == null)) {
      return Plan.rejected(
          Refusal.paymentConflict(
              "Reference, amount and currency must be given exactly if the payment is unreadable."),
          any -> new ResolutionResult.Invalid(errorsOf(found)));
    }
    PaymentFact fact = found == null ? payment.factFor(order) : payment.factFor(order, found);
    if (payment.isResolvedAs(fact)) {
      return repeated(payment);
    }
    return check(payment, ResolutionAction.APPLY)
        .map(PaymentResolutionService::rejected)
        .orElseGet(
            () ->
                found == null
                    ? planAllocation(payment, order, rule, decision)
                    : planReplacement(payment, order, fact, rule, decision));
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

  /** At risk are an accepted difference, and the payment unless it was reported for this order. */
  Plan<ResolutionResult> planAllocation(
      Payment payment, Order order, AmountRule requestedRule, Decision decision) {
    Receipt receipt = payments.receipts().of(payment.id());
    ReceiptPart part = receipt.part(payment.id()).orElseThrow();
    long reversedMinor = receipt.missingMinor(part);
    if (reversedMinor > 0 && requestedRule == AmountRule.MUST_FIT) {
      return rejected(Refusal.paymentReversed(part.amountMinor(), part.currency(), reversedMinor));
    }
    PaymentFact fact = payment.factFor(order).at(receipt.provider());
    Arrival arrival = Arrival.byOperator(decision.operator());
    // If the amount fits, the operator has accepted only that some of it has gone back.
    AmountRule rule =
        reversedMinor > 0 && allocations.check(order, fact, AmountRule.MUST_FIT).isEmpty()
            ? AmountRule.MUST_FIT
            : requestedRule;
    Optional<Refusal> rejection = allocations.check(order, fact, rule);
    if (rejection.isPresent()) {
      return Plan.rejected(
          rejection.get(),
          refusal -> {
            history.attempted(
                order.id(), fact, arrival, new PaymentResult.Refused(refusal), StoredInstant.now());
            return new ResolutionResult.Refused(refusal);
          });
    }
    OrderEffect effect = order.effectOf(part.amountMinor(), rule);
    boolean isVerified =
        order.id().equals(payment.namedOrderId())
            && payment.door() != Door.OPERATOR
            && !payment.isShare()
            && !Payment.ALLOCATION_REVERSED.equals(payment.reason());
    long verifiedMinor = isVerified ? receipt.refundableMinor(part) : 0;
    long differenceMinor =
        Math.abs(
            (requestedRule == AmountRule.ACCEPT_DIFFERENCE || reversedMinor > 0
                    ? effect.outstandingMinor()
                    : part.amountMinor())
                - verifiedMinor);
    long atRiskMinor = Math.max(differenceMinor, isVerified ? 0 : part.amountMinor());
    return Plan.of(
        MoneyAtRisk.onOrders(List.of(effect), part.amountMinor(), atRiskMinor, order.currency()),
        () -> {
          allocations.allocate(receipt, payment, order, rule, decision, arrival);
          bookkeeper.rebook(receipt, arrival);
          return resolved(payment);
        });
  }

  private Plan<ResolutionResult> planReplacement(
      Payment unreadable, Order order, PaymentFact fact, AmountRule rule, Decision decision) {
    Plan<PaymentResult> payment =
        settlement.planPayment(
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
          unreadable.settleAs(payments.find(fact).orElseThrow(), decision, StoredInstant.now());
          history.resolved(order, unreadable, decision, StoredInstant.now());
          return resolved(unreadable);
        };
    // If the order has that payment already, the operator asserts that no other money has arrived.
    MoneyAtRisk risk =
        payment
            .risk()
            .orElseGet(
                () ->
                    MoneyAtRisk.onOrders(
                        List.of(order.effectOf(0, 0)),
                        fact.amountMinor(),
                        fact.amountMinor(),
                        order.currency()));
    return payment
        .rejection()
        .map(refusal -> Plan.rejected(refusal, same -> execution.get()))
        .orElseGet(() -> Plan.of(risk, execution));
  }

  /**
   * Plans the note that an unapplied payment was sent back elsewhere, or that no money is behind
   * it.
   *
   * <p>Rejected: 404 {@code payment-not-found}; 409 {@code payment-state-conflict}.
   *
   * @param action {@code REFUND} or {@code DISMISS}
   */
  public Plan<ResolutionResult> planClosing(
      String paymentId, ResolutionAction action, Decision decision) {
    Payment payment = locks.lock(paymentId, null).orElse(null);
    if (payment == null) {
      return rejected(Refusal.paymentNotFound(paymentId));
    }
    if (payment.isResolvedBy(action)) {
      return repeated(payment);
    }
    Optional<Refusal> rejection = check(payment, action);
    if (rejection.isPresent()) {
      return rejected(rejection.get());
    }
    Optional<Order> order = orders.lock(TenantScope.ALL, payment.claimedOrderId());
    Optional<Receipt> receipt =
        payment.isReadable() ? Optional.of(payments.receipts().of(paymentId)) : Optional.empty();
    return Plan.of(
        UnappliedPayments.outflowRisk(
            payment, order, payment.isReadable() ? payment.amountMinor() : 0),
        () -> {
          payment.end(action, decision, StoredInstant.now());
          order.ifPresent(
              claimed -> history.resolved(claimed, payment, decision, StoredInstant.now()));
          receipt.ifPresent(before -> bookkeeper.rebook(before, Arrival.byOperator(decision)));
          return resolved(payment);
        });
  }

  private Optional<Refusal> check(Payment payment, ResolutionAction action) {
    return payment
        .refusalTo(action)
        .or(
            () ->
                payment.isReadable()
                    ? payments.receipts().of(payment.id()).refusalToUse(payment.id())
                    : Optional.empty());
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
