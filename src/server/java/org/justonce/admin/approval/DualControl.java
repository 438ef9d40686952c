package org.justonce.admin.approval;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import org.justonce.accounting.ownership.TenantTable;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.ResolvePayment;
import org.justonce.business.Refusal;
import org.justonce.correction.Correction;
import org.justonce.correction.CorrectionResult;
import org.justonce.correction.ResolutionResult;
import org.justonce.inquiry.Ownership;
import org.justonce.order.CaptureService;
import org.justonce.order.ChangeResult;
import org.justonce.order.OrderProblem;
import org.justonce.order.OrderService;
import org.justonce.order.PaymentResult;
import org.justonce.order.command.CapturePayment;
import org.justonce.order.plan.PlanResult;
import org.justonce.order.query.PaymentQueries;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentProblem;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.reconcile.OnDemandLookups;
import org.justonce.refund.RefundKey;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.RefundRecord;
import org.justonce.refund.RefundResult;
import org.justonce.refund.booking.RecordedRefunds;
import org.justonce.refund.request.RefundService;
import org.justonce.security.CurrentCaller;

/**
 * Applies the four-eyes rule to all operator commands that move money. Each is submitted to the
 * {@link ApprovalGate}, which executes it or stores it for a second person's approval.
 */
@ApplicationScoped
public class DualControl {

  private ApprovalGate gate;
  private MoneyActions actions;
  private PaymentQueries payments;
  private PaymentProviders providers;
  private OnDemandLookups providerLookups;
  private Ownership tenantOwnership;
  private Confirmation confirmation = Confirmation.NOT_REQUIRED;

  /** For the container. */
  public DualControl() {}

  @Inject
  DualControl(
      ApprovalGate gate,
      MoneyActions actions,
      PaymentQueries payments,
      PaymentProviders providers,
      OnDemandLookups providerLookups,
      Ownership tenantOwnership) {
    this.gate = gate;
    this.actions = actions;
    this.payments = payments;
    this.providers = providers;
    this.providerLookups = providerLookups;
    this.tenantOwnership = tenantOwnership;
  }

  /** Returns the same commands, which end as {@link Unconfirmed} unless their plan is confirmed. */
  public DualControl requiring(Confirmation required) {
    DualControl commands =
        new DualControl(gate, actions, payments, providers, providerLookups, tenantOwnership);
    commands.confirmation = required;
    return commands;
  }

  private <T extends PlanResult> ResultOrApproval<T> submit(MoneyAction<T> action) {
    return gate.submit(action, confirmation);
  }

  /** Submits {@link RefundService#request} for an order of any tenant. Transaction: required. */
  public ResultOrApproval<RefundResult> refund(String orderId, RefundOrder command) {
    return submit(actions.forRefund(orderId, command, CurrentCaller.name()));
  }

  /** Submits {@link OrderService#markPaid} for an order of any tenant. Transaction: required. */
  public ResultOrApproval<PaymentResult> markPaid(MarkOrderPaid command) {
    providers.checkReference(command.fact().provider(), command.fact().providerRef());
    return submit(actions.forManualPayment(command));
  }

  /** Submits a payment that names no order, and that stays unapplied. Transaction: required. */
  public ResultOrApproval<ResolutionResult> recordPayment(MarkOrderPaid command) {
    providers.checkReference(command.fact().provider(), command.fact().providerRef());
    return submit(
        actions.forPaymentWithoutOrder(command, CurrentCaller.scope().singleTenant().orElse(null)));
  }

  /** Submits the refund of a payment that is credited to no order. Transaction: required. */
  public ResultOrApproval<RefundResult> refundUnapplied(
      String paymentId, Decision decision, RefundKey key) {
    return submit(actions.forUnappliedRefund(paymentId, decision, key));
  }

  /** Submits a decision on a payment that is credited to no order. Transaction: required. */
  public ResultOrApproval<ResolutionResult> resolve(String paymentId, ResolvePayment command) {
    for (String order : command.orderIds()) {
      if (checkOrder(order).isPresent()) {
        return ResultOrApproval.done(new ResolutionResult.Refused(OrderProblem.notFound(order)));
      }
    }
    if (command.found() != null) { // The operator has entered an unreadable payment's data.
      payments
          .providerOf(paymentId)
          .ifPresent(provider -> providers.checkReference(provider, command.found().providerRef()));
    }
    return submit(actions.forResolution(paymentId, command));
  }

  /**
   * Submits a correction. A tenant's operator must own all that it names. Transaction: required.
   */
  public ResultOrApproval<CorrectionResult> correct(Correction correction, Decision decision) {
    return submit(actions.forCorrection(correction, decision, () -> checkOwnership(correction)));
  }

  private Optional<Refusal> checkOwnership(Correction correction) {
    String id = correction.targetId();
    return switch (correction) {
      case Correction.Move move ->
          checkPayment(id).or(() -> Optional.ofNullable(move.orderId()).flatMap(this::checkOrder));
      case Correction.Merge merge -> checkPayment(id).or(() -> checkPayment(merge.paymentId()));
      case Correction.WriteOff _ -> checkOrder(id);
      case Correction.Assign _ ->
          payments
              .receiptOfReversal(id)
              .filter(
                  receipt ->
                      receipt.parts().stream()
                          .anyMatch(part -> checkPayment(part.id()).isPresent()))
              .map(_ -> PaymentProblem.reversalNotFound(id));
    };
  }

  private Optional<Refusal> checkOrder(String id) {
    return tenantOwnership.owns(CurrentCaller.scope(), TenantTable.CUSTOMER_ORDER, id)
        ? Optional.empty()
        : Optional.of(OrderProblem.notFound(id));
  }

  private Optional<Refusal> checkPayment(String id) {
    return tenantOwnership.owns(CurrentCaller.scope(), TenantTable.PAYMENT, id)
        ? Optional.empty()
        : Optional.of(PaymentProblem.notFound(id));
  }

  /**
   * Submits {@link RecordedRefunds#planResult}. Before marking a refund as failed, checks with the
   * provider, where possible, that the refund is no longer pending.
   *
   * <p>Transaction: the caller holds no lock and no connection.
   *
   * @throws org.justonce.platform.ProblemException 502 or 504 if the provider lookup fails
   */
  public ResultOrApproval<RefundResult> resolveRefund(
      String refundId, RefundRecord record, Decision decision) {
    RefundRecord.Outcome outcome = record.outcome();
    if (outcome == RefundRecord.Outcome.FAILED && providerLookups.isPendingAtProvider(refundId)) {
      return ResultOrApproval.done(
          new RefundResult.Refused(
              MoneyActions.refundConflict(
                  "The provider is still working on this refund. Cancel it there, or wait.")));
    }
    RefundRecord current =
        outcome == RefundRecord.Outcome.DONE
            ? record
            : new RefundRecord(outcome, actions.providerRefundRef(refundId));
    return submit(actions.forRefundOutcome(refundId, current, decision));
  }

  /** Submits {@link OrderService#cancel} for an order of any tenant. Transaction: required. */
  public ResultOrApproval<ChangeResult> cancel(String orderId, Decision decision) {
    return submit(actions.forCancellation(orderId, decision));
  }

  /** Submits {@link CaptureService#capture} for an order of any tenant. Transaction: required. */
  public ResultOrApproval<ChangeResult> capture(
      String orderId, CapturePayment command, Decision decision) {
    return submit(actions.forCapture(orderId, command, decision));
  }
}
