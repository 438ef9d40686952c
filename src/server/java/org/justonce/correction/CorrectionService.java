package org.justonce.correction;

import static org.justonce.correction.CorrectionResult.conflict;
import static org.justonce.correction.CorrectionResult.planned;
import static org.justonce.correction.CorrectionResult.rejected;
import static org.justonce.correction.CorrectionResult.repeated;

import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.justonce.business.Refusal;
import org.justonce.container.NodeSingleton;
import org.justonce.order.Allocations;
import org.justonce.order.HistoryNote;
import org.justonce.order.Order;
import org.justonce.order.OrderHistory;
import org.justonce.order.OrderProblem;
import org.justonce.order.OrderStore;
import org.justonce.order.ReceiptBookkeeper;
import org.justonce.order.ReceiptLocks;
import org.justonce.order.plan.OrderEffect;
import org.justonce.order.plan.Plan;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentConfirmation;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.ResolutionAction;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentStore;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptStore;
import org.justonce.payment.receipt.Reversal;
import org.justonce.payment.receipt.ReversalAssignment;

/**
 * Plans operators' corrections of the books. Repeating a correction changes nothing.
 *
 * <p>Rejected: 404 {@code payment-not-found}, {@code order-not-found}, {@code reversal-not-found};
 * 409 {@code payment-state-conflict}, {@code order-state-conflict}; 422 {@code amount-mismatch}.
 * Transaction: the caller's.
 */
@NodeSingleton
public record CorrectionService(
    OrderStore orders,
    PaymentStore payments,
    ReceiptStore receipts,
    ReceiptLocks locks,
    Allocations allocations,
    PaymentMerges merges,
    ReceiptBookkeeper bookkeeper,
    PaymentResolutionService resolutions,
    OrderHistory history) {

  @Inject
  public CorrectionService {}

  /** If the correction concerns no order, its approval belongs to the tenant of its payments. */
  public Plan<CorrectionResult> plan(Correction correction, Decision decision) {
    Plan<CorrectionResult> plan = planByKind(correction, decision);
    return plan.risk()
        .filter(risk -> risk.effects().isEmpty())
        .map(risk -> Plan.of(risk.withTenant(tenantOf(correction)), plan.execution()))
        .orElse(plan);
  }

  private String tenantOf(Correction correction) {
    String id = receipts.paymentOfReversal(correction.targetId()).orElse(correction.targetId());
    String otherId = correction instanceof Correction.Merge merge ? merge.paymentId() : id;
    Optional<String> tenant = payments.find(id).map(Payment::tenant);
    return tenant.equals(payments.find(otherId).map(Payment::tenant)) ? tenant.orElse(null) : null;
  }

  private Plan<CorrectionResult> planByKind(Correction correction, Decision decision) {
    return switch (correction) {
      case Correction.Move move -> planMove(move, decision);
      case Correction.Merge merge -> merges.plan(merge, decision);
      case Correction.Assign assign -> planAssignment(assign, decision);
      case Correction.WriteOff writeOff -> planWriteOff(writeOff, decision);
    };
  }

  private Plan<CorrectionResult> planMove(Correction.Move move, Decision decision) {
    LockedReceipt receipt = locks.lock(move.targetId(), move.orderId()).orElse(null);
    if (receipt == null) {
      return rejected(PaymentProblem.notFound(move.targetId()));
    }
    Payment payment = receipt.payment(move.targetId());
    if (move.orderId() == null) {
      return planUnapplying(receipt, payment, decision);
    }
    Order target = orders.lock(move.orderId()).orElse(null);
    if (target == null) {
      return rejected(OrderProblem.notFound(move.orderId()));
    }
    if (payment.isAppliedTo(target.id())) {
      return move.rule() == AmountRule.ACCEPT_DIFFERENCE && target.dueMinor() > 0
          ? conflict(
              "The payment is a part payment of this order already. Write off the rest instead.")
          : repeated();
    }
    Optional<Refusal> rejection = refusalToLeaveOrder(receipt.current(), payment);
    if (rejection.isPresent()) {
      return rejected(rejection.get());
    }
    Plan<ResolutionResult> applying =
        resolutions.planAllocation(receipt, payment, target, move.rule(), decision);
    return applying.rejection().isPresent()
        ? rejected(applying.rejection().get())
        : planLeaving(
            receipt, payment, decision, applying.risk().orElseThrow().effects(), applying::execute);
  }

  /** A move to no order makes the payment unapplied again, even if it is marked as refunded. */
  private Plan<CorrectionResult> planUnapplying(
      LockedReceipt receipt, Payment payment, Decision decision) {
    if (payment.status() == Payment.Status.UNAPPLIED) {
      return repeated();
    }
    if (payment.isReadable() && payment.isResolvedBy(ResolutionAction.REFUND)) {
      return planReopening(receipt, payment, decision);
    }
    Runnable booking = () -> bookkeeper.book(receipt, Arrival.byOperator(decision));
    return refusalToLeaveOrder(receipt.current(), payment)
        .map(CorrectionResult::rejected)
        .orElseGet(() -> planLeaving(receipt, payment, decision, List.of(), booking));
  }

  private static Optional<Refusal> refusalToLeaveOrder(Receipt receipt, Payment payment) {
    String detail = "Only a captured payment that is applied to an order can be moved.";
    // The row still says HELD after a capture, so the receipt has the last word.
    return payment.orderId() == null
            || (payment.confirmation() == PaymentConfirmation.HELD
                && receipt.parts().get(0).confirmation() == PaymentConfirmation.HELD)
        ? Optional.of(PaymentProblem.conflict(detail))
        : receipt.refusalToUse(payment.id());
  }

  /** Plans taking the payment from its order, and then the next step, which has these effects. */
  private Plan<CorrectionResult> planLeaving(
      LockedReceipt receipt,
      Payment payment,
      Decision decision,
      List<OrderEffect> nextEffects,
      Runnable nextStep) {
    List<OrderEffect> effects = new ArrayList<>(allocations.effectsOfUnapplying(payment));
    effects.addAll(nextEffects);
    return planned(
        effects,
        payment.amountMinor(),
        payment.currency(),
        () -> {
          if (payment.lacksProviderReport()) {
            // Only a payment that is stored as unconfirmed can later be dismissed as no money.
            receipt.markUnconfirmed(payment);
          }
          allocations.unapply(receipt, payment, decision);
          nextStep.run();
        });
  }

  /** Takes back an operator's "marked as refunded", so that the payment is unapplied again. */
  private Plan<CorrectionResult> planReopening(
      LockedReceipt locked, Payment payment, Decision decision) {
    Receipt receipt = locked.current();
    return receipt.isReturned(receipt.part(payment.id()).orElseThrow())
        ? conflict("The provider has reported that the money has gone back.")
        : planned(
            allocations.effectsOfUnapplying(payment),
            payment.amountMinor(),
            payment.currency(),
            () -> {
              locked.reopen(payment);
              bookkeeper.book(locked, Arrival.byOperator(decision));
            });
  }

  private Plan<CorrectionResult> planWriteOff(Correction.WriteOff command, Decision decision) {
    Order order = orders.lock(command.targetId()).orElse(null);
    if (order == null) {
      return rejected(OrderProblem.notFound(command.targetId()));
    }
    bookkeeper.updateBalanceIfReversed(order);
    long restMinor = order.dueMinor() + order.owedMinor();
    if (restMinor == 0) {
      return order.amounts().writtenOffMinor() > 0
          ? repeated()
          : orderConflict("Nothing is due or owed.");
    }
    boolean cancels = command.isUncollectable() && order.isWaiting();
    if (cancels && order.isHeld()) {
      return orderConflict(
          "A payment of the order is authorized. Capture it, or cancel the order.");
    }
    if (!cancels && order.dueMinor() == order.totalMinor()) {
      return orderConflict(
          "Nothing of the order is paid. Cancel it, or write it off as uncollectable.");
    }
    Arrival arrival = Arrival.byOperator(decision);
    return planned(
        List.of(order.effectOf(0, restMinor)),
        0,
        order.currency(),
        cancels
            ? () -> allocations.endAsUncollectable(order, arrival)
            : () -> allocations.writeOff(order, restMinor, arrival));
  }

  private static Plan<CorrectionResult> orderConflict(String detail) {
    return rejected(new Refusal(OrderProblem.ORDER_STATE_CONFLICT, detail));
  }

  private Plan<CorrectionResult> planAssignment(Correction.Assign assign, Decision decision) {
    Optional<LockedReceipt> found = receipts.paymentOfReversal(assign.targetId()).map(locks::lock);
    Reversal reversal =
        found.flatMap(receipt -> receipt.current().reversal(assign.targetId())).orElse(null);
    if (reversal == null) {
      return rejected(PaymentProblem.reversalNotFound(assign.targetId()));
    }
    if (reversal.shares().equals(assign.shares())) {
      return repeated();
    }
    Receipt receipt = found.get().current();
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
    List<OrderEffect> effects = new ArrayList<>();
    gainsByOrder.forEach(
        (id, minor) ->
            effects.add(
                orders.lock(id).orElseThrow().effectOf(reversal.takesMoney() ? minor : 0, 0)));
    Arrival arrival = Arrival.byOperator(decision);
    PaymentFact subject =
        new PaymentFact(receipt.provider(), reversal.reference(), null, 0, reversal.currency());
    return planned(
        effects,
        reversal.amountMinor(),
        reversal.currency(),
        () -> {
          gainsByOrder.forEach(
              (id, minor) ->
                  history.noted(id, HistoryNote.of("reversal-assigned", subject, -minor, arrival)));
          bookkeeper.book(found.get(), receipt.with(assigned), arrival);
        });
  }
}
