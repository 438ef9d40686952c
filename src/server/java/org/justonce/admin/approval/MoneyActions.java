package org.justonce.admin.approval;

import jakarta.inject.Inject;
import jakarta.json.JsonValue;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.ResolvePayment;
import org.justonce.business.Refusal;
import org.justonce.business.TenantScope;
import org.justonce.container.NodeSingleton;
import org.justonce.correction.Correction;
import org.justonce.correction.CorrectionResult;
import org.justonce.correction.CorrectionService;
import org.justonce.correction.PaymentResolutionService;
import org.justonce.correction.PaymentSplitService;
import org.justonce.correction.RecordedPayments;
import org.justonce.correction.ResolutionResult;
import org.justonce.node.json.RequestDocument;
import org.justonce.order.CaptureService;
import org.justonce.order.ChangeResult;
import org.justonce.order.OrderProblem;
import org.justonce.order.OrderService;
import org.justonce.order.PaymentResult;
import org.justonce.order.command.CapturePayment;
import org.justonce.order.plan.Plan;
import org.justonce.order.query.PaymentQueries;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.ResolutionAction;
import org.justonce.refund.RefundKey;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.RefundRecord;
import org.justonce.refund.RefundResult;
import org.justonce.refund.booking.RecordedRefunds;
import org.justonce.refund.request.RefundService;
import org.justonce.refund.request.UnappliedRefundService;

/** Builds the {@link MoneyAction} of each operator command, for {@link ApprovalGate} to execute. */
@NodeSingleton
record MoneyActions(
    CorrectionService corrections,
    OrderService orders,
    CaptureService captures,
    RefundService refunds,
    RecordedRefunds recordedRefunds,
    RecordedPayments recordedPayments,
    PaymentQueries payments,
    UnappliedRefundService unappliedRefunds,
    PaymentResolutionService resolutions,
    PaymentSplitService splits) {

  @Inject
  MoneyActions {}

  /** Rebuilds the action of a stored request, attributed to the requester. */
  MoneyAction<?> actionOf(Approval approval) {
    MoneyRequest request = approval.request();
    String targetId = request.targetId();
    String operator = approval.requestedBy();
    Decision decision = new Decision(operator, request.reason());
    RequestDocument details = new RequestDocument(request.details());
    return switch (request.kind()) {
      case REFUND -> forRefund(targetId, request.toRefund(approval.id()), operator);
      case MANUAL_PAYMENT -> forManualPayment(request.toManualPayment(operator));
      case RECORD_PAYMENT ->
          forPaymentWithoutOrder(
              request.toManualPayment(operator), details.optionalText(MoneyRequest.TENANT_FIELD));
      case REFUND_OF_UNAPPLIED_PAYMENT ->
          forUnappliedRefund(targetId, decision, request.keyOr(approval.id()));
      case APPLY_PAYMENT ->
          forResolution(targetId, request.toResolution(ResolutionAction.APPLY, operator));
      case MARK_PAYMENT_REFUNDED ->
          forResolution(targetId, request.toResolution(ResolutionAction.REFUND, operator));
      case DISMISS_PAYMENT ->
          forResolution(targetId, request.toResolution(ResolutionAction.DISMISS, operator));
      case SPLIT_PAYMENT ->
          forResolution(targetId, request.toResolution(ResolutionAction.SPLIT, operator));
      case MOVE_PAYMENT -> forCorrection(Correction.Move.read(details, targetId), decision);
      case MERGE_PAYMENTS -> forCorrection(Correction.Merge.read(details, targetId), decision);
      case ASSIGN_REVERSAL -> forCorrection(Correction.Assign.read(details, targetId), decision);
      case WRITE_OFF -> forCorrection(Correction.WriteOff.read(details, targetId), decision);
      case CANCEL_ORDER -> forCancellation(targetId, decision);
      case CAPTURE -> forCapture(targetId, CapturePayment.read(details), decision);
      case MARK_REFUND_DONE, MARK_REFUND_FAILED ->
          forRefundOutcome(targetId, request.toRefundRecord(), decision);
    };
  }

  MoneyAction<RefundResult> forRefund(String orderId, RefundOrder command, String operator) {
    Arrival origin = Arrival.byOperator(new Decision(operator, command.reason()));
    return new MoneyAction<>(
        MoneyRequest.of(orderId, command),
        operator,
        () -> refunds.plan(TenantScope.ALL, orderId, command, origin));
  }

  MoneyAction<PaymentResult> forManualPayment(MarkOrderPaid command) {
    return new MoneyAction<>(
        MoneyRequest.of(command),
        command.decision().operator(),
        () -> orders.planPayment(command.fact(), command.rule(), command.arrival()));
  }

  /** The tenant is the operator's, or null if the operator may see all tenants. */
  MoneyAction<ResolutionResult> forPaymentWithoutOrder(MarkOrderPaid command, String tenant) {
    return new MoneyAction<>(
        MoneyRequest.of(payments.idOf(command.fact()), command, tenant),
        command.decision().operator(),
        () -> recordedPayments.plan(command.fact(), tenant, command.arrival()));
  }

  /** Refunds an unapplied payment, which is one that is credited to no order. */
  MoneyAction<RefundResult> forUnappliedRefund(String paymentId, Decision decision, RefundKey key) {
    return new MoneyAction<>(
        new MoneyRequest(
            MoneyRequest.Kind.REFUND_OF_UNAPPLIED_PAYMENT,
            paymentId,
            JsonValue.EMPTY_JSON_OBJECT,
            decision.note(),
            key),
        decision.operator(),
        () -> unappliedRefunds.plan(paymentId, decision, key));
  }

  MoneyAction<ResolutionResult> forResolution(String paymentId, ResolvePayment command) {
    Decision decision = command.decision();
    return new MoneyAction<>(
        MoneyRequest.of(paymentId, command),
        decision.operator(),
        () ->
            switch (command.action()) {
              case APPLY ->
                  resolutions.planApplying(
                      paymentId, command.orderId(), command.found(), command.rule(), decision);
              case SPLIT -> splits.plan(paymentId, command.shares(), decision);
              case REFUND, DISMISS ->
                  command.refund() == null
                      ? resolutions.planClosing(paymentId, command.action(), decision)
                      : recordedRefunds
                          .planOfPayment(paymentId, command.refund(), decision)
                          .map(result -> toResolution(paymentId, result));
            });
  }

  private ResolutionResult toResolution(String paymentId, RefundResult result) {
    return switch (result) {
      case RefundResult.Accepted _, RefundResult.Repeated _ ->
          new ResolutionResult.Resolved(
              payments.find(paymentId).orElseThrow(), !result.tookEffect());
      case RefundResult.Refused refused -> new ResolutionResult.Refused(refused.refusal());
    };
  }

  private MoneyAction<CorrectionResult> forCorrection(Correction correction, Decision decision) {
    return forCorrection(correction, decision, Optional::empty);
  }

  /** The ownership is checked under the plan's locks, because a move can change the tenant. */
  MoneyAction<CorrectionResult> forCorrection(
      Correction correction, Decision decision, Supplier<Optional<Refusal>> ownershipCheck) {
    return new MoneyAction<>(
        MoneyRequest.of(correction, decision),
        decision.operator(),
        () -> {
          Plan<CorrectionResult> plan = corrections.plan(correction, decision);
          return ownershipCheck
              .get()
              .map(
                  refusal ->
                      Plan.<CorrectionResult>rejected(refusal, CorrectionResult.Refused::new))
              .orElse(plan);
        });
  }

  /**
   * Records a refund's result. A failure has the provider's id of the refund at the time of the
   * request, and is rejected if the provider has reported the refund since.
   */
  MoneyAction<RefundResult> forRefundOutcome(
      String refundId, RefundRecord record, Decision decision) {
    return new MoneyAction<>(
        MoneyRequest.of(refundId, record, decision),
        decision.operator(),
        () -> {
          Plan<RefundResult> plan = recordedRefunds.planResult(refundId, record, decision);
          return record.outcome() == RefundRecord.Outcome.DONE
                  || Objects.equals(record.refundRef(), providerRefundRef(refundId))
              ? plan
              : RefundResult.rejected(
                  refundConflict("The provider has reported this refund meanwhile."));
        });
  }

  String providerRefundRef(String refundId) {
    return refunds.find(refundId).map(refund -> refund.view().refundRef()).orElse(null);
  }

  static Refusal refundConflict(String detail) {
    return new Refusal(OrderProblem.REFUND_STATE_CONFLICT, detail);
  }

  MoneyAction<ChangeResult> forCancellation(String orderId, Decision decision) {
    return new MoneyAction<>(
        new MoneyRequest(
            MoneyRequest.Kind.CANCEL_ORDER, orderId, JsonValue.EMPTY_JSON_OBJECT, decision.note()),
        decision.operator(),
        () -> orders.planCancellation(TenantScope.ALL, orderId, Arrival.byOperator(decision)));
  }

  MoneyAction<ChangeResult> forCapture(String orderId, CapturePayment command, Decision decision) {
    return new MoneyAction<>(
        MoneyRequest.of(orderId, command, decision),
        decision.operator(),
        () -> captures.plan(TenantScope.ALL, orderId, command, Arrival.byOperator(decision)));
  }
}
