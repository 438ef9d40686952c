package org.justonce.order.money;

import static org.justonce.order.plan.CorrectionResult.conflict;
import static org.justonce.order.plan.CorrectionResult.planned;
import static org.justonce.order.plan.CorrectionResult.rejected;
import static org.justonce.order.plan.CorrectionResult.repeated;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.justonce.application.TenantScope;
import org.justonce.order.Allocations;
import org.justonce.order.Order;
import org.justonce.order.OrderHistory;
import org.justonce.order.OrderStore;
import org.justonce.order.Payment;
import org.justonce.order.PaymentStore;
import org.justonce.order.ReceiptBookkeeper;
import org.justonce.order.ReceiptLocks;
import org.justonce.order.plan.Correction;
import org.justonce.order.plan.CorrectionResult;
import org.justonce.order.plan.OrderEffect;
import org.justonce.order.plan.Plan;
import org.justonce.order.receipt.Claim;
import org.justonce.order.receipt.Receipt;
import org.justonce.order.receipt.Reversal;
import org.justonce.order.receipt.ReversalAssignment;
import org.justonce.order.value.AmountRule;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.HistoryNote;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.Refusal;
import org.justonce.order.value.ResolutionAction;
import org.justonce.platform.StoredInstant;

/**
 * Plans operators' corrections of the books. Repeating a correction changes nothing.
 *
 * <p>Rejected: 404 {@code payment-not-found}, {@code order-not-found}, {@code reversal-not-found};
 * 409 {@code payment-state-conflict}, {@code order-state-conflict}; 422 {@code amount-mismatch}.
 * Transaction: mandatory.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.MANDATORY)
public class CorrectionService {
  private OrderStore orders;
  private PaymentStore payments;
  private ReceiptLocks locks;
  private Allocations allocations;
  private PaymentMerges merges;
  private ReceiptBookkeeper bookkeeper;
  private PaymentResolutionService resolutions;
  private OrderHistory history;

  /** For the container. */
  public CorrectionService() {}

  @Inject
  public CorrectionService(
      OrderStore orders,
      PaymentStore payments,
      ReceiptLocks locks,
      Allocations allocations,
      PaymentMerges merges,
      ReceiptBookkeeper bookkeeper,
      PaymentResolutionService resolutions,
      OrderHistory history) {
    this.orders = orders;
    this.payments = payments;
    this.locks = locks;
    this.allocations = allocations;
    this.merges = merges;
    this.bookkeeper = bookkeeper;
    this.resolutions = resolutions;
    this.history = history;
  }

  /** A correction that concerns no order is filed under the tenant of all its payments. */
  public Plan<CorrectionResult> plan(Correction correction, Decision decision) {
    Plan<CorrectionResult> plan = planByKind(correction, decision);
    return plan.risk()
        .filter(risk -> risk.effects().isEmpty())
        .map(risk -> Plan.of(risk.withTenant(tenantOf(correction)), plan.execution()))
        .orElse(plan);
  }

  private String tenantOf(Correction correction) {
    String otherId =
        correction instanceof Correction.Merge merge ? merge.paymentId() : correction.targetId();
    Optional<String> tenant = payments.find(correction.targetId()).map(Payment::tenant);
    return tenant.equals(payments.find(otherId).map(Payment::tenant)) ? tenant.orElse(null) : null;
  }

  private Plan<CorrectionResult> planByKind(Correction correction, Decision decision) {
    if (correction instanceof Correction.Move move) {
      return planMove(move, decision);
    }
    if (correction instanceof Correction.Merge merge) {
      return merges.plan(merge, decision);
    }
    return correction instanceof Correction.Assign assign
        ? planAssignment(assign, decision)
        : planWriteOff(correction.targetId(), decision);
  }

  private Plan<CorrectionResult> planMove(Correction.Move move, Decision decision) {
    Payment payment = locks.lock(move.targetId(), move.orderId()).orElse(null);
    Optional<Order> target = orders.lock(TenantScope.ALL, move.orderId());
    if (payment == null || (move.orderId() != null && target.isEmpty())) {
      return rejected(
          payment == null
              ? Refusal.paymentNotFound(move.targetId())
              : Refusal.orderNotFound(move.orderId()));
    }
    if (target.isEmpty() && payment.isReadable() && payment.isResolvedBy(ResolutionAction.REFUND)) {
      return planReopening(payment, decision);
    }
    if (target
        .map(payment::isAppliedTo)
        .orElse(payment.refusalTo(ResolutionAction.APPLY).isEmpty())) {
      return move.rule() == AmountRule.ACCEPT_DIFFERENCE
              && target.filter(order -> order.dueMinor() > 0).isPresent()
          ? conflict(
              "The payment is a part payment of this order already. Write off the rest instead.")
          : repeated();
    }
    if (payment.orderId() == null
        || (payment.claim() == Claim.HELD
            && payments.receipts().of(payment.id()).parts().get(0).claim() == Claim.HELD)) {
      return conflict("Only a captured payment that is applied to an order can be moved.");
    }
    Optional<Plan<ResolutionResult>> allocation =
        target.map(order -> resolutions.planAllocation(payment, order, move.rule(), decision));
    Optional<Refusal> rejection =
        payments
            .receipts()
            .of(payment.id())
            .refusalToUse(payment.id())
            .or(() -> allocation.flatMap(Plan::rejection));
    if (rejection.isPresent()) {
      return rejected(rejection.get());
    }
    List<OrderEffect> effects = new ArrayList<>(allocations.effectsOfUnapplying(payment));
    allocation.flatMap(Plan::risk).ifPresent(risk -> effects.addAll(risk.effects()));
    return planned(
        effects,
        payment.amountMinor(),
        payment.currency(),
        () -> {
          if (payment.mayBeUnconfirmedClaim()) {
            payment.setClaim(Claim.OPEN);
          }
          allocations.unapply(payment, decision);
          allocation.ifPresentOrElse(
              Plan::execute, () -> bookkeeper.book(payment.id(), Arrival.byOperator(decision)));
        });
  }

  /** Takes back an operator's note of a refund, so that the money waits again. */
  private Plan<CorrectionResult> planReopening(Payment payment, Decision decision) {
    Receipt receipt = payments.receipts().of(payment.id());
    return receipt.isReturned(receipt.part(payment.id()).orElseThrow())
        ? conflict("The provider has reported that the money has gone back.")
        : planned(
            allocations.effectsOfUnapplying(payment),
            payment.amountMinor(),
            payment.currency(),
            () -> {
              payment.reopen();
              payments.journal().recordReceipt(payment.id(), Arrival.byOperator(decision));
            });
  }

  private Plan<CorrectionResult> planWriteOff(String orderId, Decision decision) {
    Order order = orders.lock(TenantScope.ALL, orderId).orElse(null);
    if (order == null) {
      return rejected(Refusal.orderNotFound(orderId));
    }
    allocations.refreshBalance(order);
    long restMinor = order.dueMinor() + order.owedMinor();
    if (restMinor == 0 && order.amounts().writtenOffMinor() > 0) {
      return repeated();
    }
    if (restMinor == 0 || order.dueMinor() == order.totalMinor()) {
      return rejected(
          new Refusal(
              OrderProblem.ORDER_STATE_CONFLICT,
              restMinor == 0
                  ? "Nothing is due or owed."
                  : "Nothing of the order is paid. Cancel it instead."));
    }
    return planned(
        List.of(order.effectOf(0, restMinor)),
        0,
        order.currency(),
        () -> {
          allocations.writeOff(order, restMinor, Arrival.byOperator(decision));
          orders.flush();
        });
  }

  private Plan<CorrectionResult> planAssignment(Correction.Assign assign, Decision decision) {
    Optional<Receipt> found =
        payments
            .receipts()
            .paymentOfReversal(assign.targetId())
            .flatMap(id -> locks.lock(id, null))
            .map(payment -> payments.receipts().of(payment.id()));
    Reversal reversal = found.flatMap(receipt -> receipt.reversal(assign.targetId())).orElse(null);
    if (reversal == null) {
      return rejected(Refusal.reversalNotFound(assign.targetId()));
    }
    if (reversal.shares().equals(assign.shares())) {
      return repeated();
    }
    Receipt receipt = found.get();
    Reversal assigned = reversal.withShares(assign.shares());
    Optional<Refusal> rejection = ReversalAssignment.check(receipt, assigned);
    if (rejection.isPresent()) {
      return rejected(rejection.get());
    }
    Map<String, Long> gainsByOrder = new TreeMap<>(receipt.sharesByOrder(reversal));
    receipt
        .sharesByOrder(assigned)
        .forEach((orderId, minor) -> gainsByOrder.merge(orderId, -minor, Long::sum));
    gainsByOrder.values().removeIf(minor -> minor == 0);
    List<OrderEffect> effects =
        gainsByOrder.entrySet().stream()
            .map(
                gain ->
                    orders
                        .lock(TenantScope.ALL, gain.getKey())
                        .orElseThrow()
                        .effectOf(reversal.takesMoney() ? gain.getValue() : 0, 0))
            .toList();
    return planned(
        effects,
        reversal.amountMinor(),
        reversal.currency(),
        () -> {
          for (OrderEffect effect : effects) {
            history.noted(
                effect.orderId(),
                new HistoryNote(
                    "reversal-assigned",
                    receipt.provider(),
                    reversal.reference(),
                    -gainsByOrder.get(effect.orderId()),
                    reversal.currency(),
                    null,
                    Arrival.byOperator(decision)),
                StoredInstant.now());
          }
          bookkeeper.book(receipt.with(assigned), Arrival.byOperator(decision));
        });
  }
}
