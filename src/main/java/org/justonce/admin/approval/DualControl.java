package org.justonce.admin.approval;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.Optional;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.ResolvePayment;
import org.justonce.inquiry.Ownership;
import org.justonce.order.CaptureService;
import org.justonce.order.ChangeResult;
import org.justonce.order.OrderService;
import org.justonce.order.PaymentResult;
import org.justonce.order.money.RefundOutcomeService;
import org.justonce.order.money.RefundResult;
import org.justonce.order.money.RefundService;
import org.justonce.order.money.ResolutionResult;
import org.justonce.order.ownership.TenantTable;
import org.justonce.order.plan.Correction;
import org.justonce.order.plan.CorrectionResult;
import org.justonce.order.query.OrderQueries;
import org.justonce.order.query.PaymentQueries;
import org.justonce.order.value.CapturePayment;
import org.justonce.order.value.Decision;
import org.justonce.order.value.RefundOrder;
import org.justonce.order.value.Refusal;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.reconcile.OnDemandLookups;
import org.justonce.security.CurrentCaller;

/**
 * Applies the four-eyes rule to all operator commands that move money. Each is submitted to the
 * {@link ApprovalGate}, which executes it or stores it for a second person's approval.
 */
@ApplicationScoped
public class DualControl {

  private ApprovalGate gate;
  private OrderQueries orders;
  private MoneyActions actions;
  private PaymentQueries payments;
  private PaymentProviders providers;
  private OnDemandLookups providerLookups;
  private Ownership tenantOwnership;

  /** For the container. */
  public DualControl() {}

  @Inject
  DualControl(
      ApprovalGate gate,
      OrderQueries orders,
      MoneyActions actions,
      PaymentQueries payments,
      PaymentProviders providers,
      OnDemandLookups providerLookups,
      Ownership tenantOwnership) {
    this.gate = gate;
    this.orders = orders;
    this.actions = actions;
    this.payments = payments;
    this.providers = providers;
    this.providerLookups = providerLookups;
    this.tenantOwnership = tenantOwnership;
  }

  /**
   * The limits that a form shows before it is submitted, in minor units.
   *
   * @param maxMinor the refundable amount of a paid order, or the amount due of an unpaid order
   * @param approvalFreeMinor the largest amount that needs no approval
   */
  public record AmountLimits(long maxMinor, long approvalFreeMinor) {}

  /** Returns the current operator's limits for an order. Transaction: required; takes no lock. */
  @Transactional
  public Optional<AmountLimits> limitsFor(String orderId) {
    return orders
        .estimateMaximumRisk(orderId)
        .map(risk -> new AmountLimits(risk.atRiskMinor(), gate.approvalFreeMinor(risk)));
  }

  /** Submits {@link RefundService#request} for an order of any tenant. Transaction: required. */
  public ResultOrApproval<RefundResult> refund(String orderId, RefundOrder command) {
    return refund(orderId, command, false);
  }

  /**
   * Requests a refund. With {@code requestsApproval}, the refund awaits approval even below the
   * limits, because the form told the operator that no money would move yet.
   */
  public ResultOrApproval<RefundResult> refund(
      String orderId, RefundOrder command, boolean requestsApproval) {
    return gate.submit(
        actions.forRefund(orderId, command, CurrentCaller.get().name()), requestsApproval);
  }

  /** Submits {@link OrderService#markPaid} for an order of any tenant. Transaction: required. */
  public ResultOrApproval<PaymentResult> markPaid(MarkOrderPaid command) {
    return markPaid(command, false);
  }

  /** Records a payment. With {@code requestsApproval}, it awaits approval even below the limits. */
  public ResultOrApproval<PaymentResult> markPaid(MarkOrderPaid command, boolean requestsApproval) {
    providers.checkReference(command.fact().provider(), command.fact().providerRef());
    return gate.submit(actions.forManualPayment(command), requestsApproval);
  }

  /** Submits the refund of a payment that is credited to no order. Transaction: required. */
  public ResultOrApproval<RefundResult> refundUnapplied(String paymentId, Decision decision) {
    return gate.submit(actions.forUnappliedRefund(paymentId, decision));
  }

  /** Submits a decision on a payment that is credited to no order. Transaction: required. */
  @Transactional
  public ResultOrApproval<ResolutionResult> resolve(String paymentId, ResolvePayment command) {
    for (String order : command.orderIds()) {
      if (checkOrder(order).isPresent()) {
        return ResultOrApproval.done(new ResolutionResult.Refused(Refusal.orderNotFound(order)));
      }
    }
    if (command.found() != null) { // The operator has entered an unreadable payment's data.
      payments
          .providerOf(paymentId)
          .ifPresent(provider -> providers.checkReference(provider, command.found().providerRef()));
    }
    return gate.submit(actions.forResolution(paymentId, command));
  }

  /**
   * Submits a correction. A tenant's operator must own all that it names. Transaction: required.
   */
  @Transactional
  public ResultOrApproval<CorrectionResult> correct(Correction correction, Decision decision) {
    return gate.submit(
        actions.forCorrection(correction, decision, () -> checkOwnership(correction)));
  }

  private Optional<Refusal> checkOwnership(Correction correction) {
    String id = correction.targetId();
    if (correction instanceof Correction.Move move) {
      return checkPayment(id)
          .or(() -> Optional.ofNullable(move.orderId()).flatMap(this::checkOrder));
    }
    if (correction instanceof Correction.Merge merge) {
      return checkPayment(id).or(() -> checkPayment(merge.paymentId()));
    }
    return correction instanceof Correction.WriteOff
        ? checkOrder(id)
        : payments
            .receiptOfReversal(id)
            .filter(
                receipt ->
                    receipt.parts().stream().anyMatch(part -> checkPayment(part.id()).isPresent()))
            .map(shared -> Refusal.reversalNotFound(id));
  }

  private Optional<Refusal> checkOrder(String id) {
    return tenantOwnership.owns(CurrentCaller.scope(), TenantTable.CUSTOMER_ORDER, id)
        ? Optional.empty()
        : Optional.of(Refusal.orderNotFound(id));
  }

  private Optional<Refusal> checkPayment(String id) {
    return tenantOwnership.owns(CurrentCaller.scope(), TenantTable.PAYMENT, id)
        ? Optional.empty()
        : Optional.of(Refusal.paymentNotFound(id));
  }

  /**
   * Submits {@link RefundOutcomeService#planResolution}. Before marking a refund as failed, checks
   * with the provider, where possible, that the refund is no longer pending.
   *
   * <p>Transaction: the caller holds no lock and no connection.
   *
   * @throws org.justonce.platform.ProblemException 502 or 504 if the provider lookup fails
   */
  public ResultOrApproval<RefundResult> resolveRefund(
      String refundId, boolean succeeded, String refundRef, Decision decision) {
    if (!succeeded && providerLookups.isPendingAtProvider(refundId)) {
      return ResultOrApproval.done(
          new RefundResult.Refused(
              MoneyActions.refundConflict(
                  "The provider is still working on this refund. Cancel it there, or wait.")));
    }
    String providerRefundRef = succeeded ? refundRef : actions.providerRefundRef(refundId);
    return gate.submit(actions.forRefundOutcome(refundId, succeeded, providerRefundRef, decision));
  }

  /** Submits {@link OrderService#cancel} for an order of any tenant. Transaction: required. */
  public ResultOrApproval<ChangeResult> cancel(String orderId, Decision decision) {
    return gate.submit(actions.forCancellation(orderId, decision));
  }

  /** Submits {@link CaptureService#capture} for an order of any tenant. Transaction: required. */
  public ResultOrApproval<ChangeResult> capture(
      String orderId, CapturePayment command, Decision decision) {
    return gate.submit(actions.forCapture(orderId, command, decision));
  }
}
