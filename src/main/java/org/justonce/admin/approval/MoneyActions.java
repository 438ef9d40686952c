package org.justonce.admin.approval;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonValue;
import java.util.Objects;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.ResolvePayment;
import org.justonce.application.TenantScope;
import org.justonce.application.json.RequestDocument;
import org.justonce.order.CaptureService;
import org.justonce.order.ChangeResult;
import org.justonce.order.OrderService;
import org.justonce.order.PaymentResolutionService;
import org.justonce.order.PaymentResult;
import org.justonce.order.PaymentSplitService;
import org.justonce.order.RefundOutcomeService;
import org.justonce.order.RefundResult;
import org.justonce.order.RefundService;
import org.justonce.order.ResolutionResult;
import org.justonce.order.RiskCalculator;
import org.justonce.order.UnappliedPayments;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.CapturePayment;
import org.justonce.order.value.Decision;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.RefundOrder;
import org.justonce.order.value.Refusal;
import org.justonce.order.value.ResolutionAction;

/** Builds the {@link MoneyAction} of each operator command, for {@link ApprovalGate} to execute. */
@ApplicationScoped
class MoneyActions {

  private RiskCalculator risks;
  private OrderService orders;
  private CaptureService captures;
  private RefundService refunds;
  private RefundOutcomeService refundOutcomes;
  private UnappliedPayments unappliedPayments;
  private PaymentResolutionService resolutions;
  private PaymentSplitService splits;

  /** For the container. */
  MoneyActions() {}

  @Inject
  MoneyActions(
      RiskCalculator risks,
      OrderService orders,
      CaptureService captures,
      RefundService refunds,
      RefundOutcomeService refundOutcomes,
      UnappliedPayments unappliedPayments,
      PaymentResolutionService resolutions,
      PaymentSplitService splits) {
    this.risks = risks;
    this.orders = orders;
    this.captures = captures;
    this.refunds = refunds;
    this.refundOutcomes = refundOutcomes;
    this.unappliedPayments = unappliedPayments;
    this.resolutions = resolutions;
    this.splits = splits;
  }

  /** Rebuilds the action of a stored request, attributed to the requester. */
  MoneyAction<?> actionOf(Approval approval) {
    MoneyRequest request = approval.request();
    String targetId = request.targetId();
    String operator = approval.requestedBy();
    Decision decision = new Decision(operator, request.reason());
    return switch (request.kind()) {
      case REFUND -> forRefund(targetId, request.toRefund(approval.id()), operator);
      case MANUAL_PAYMENT -> forManualPayment(request.toManualPayment(operator));
      case REFUND_OF_UNAPPLIED_PAYMENT -> forUnappliedRefund(targetId, decision);
      case APPLY_PAYMENT ->
          forResolution(targetId, request.toResolution(ResolutionAction.APPLY, operator));
      case MARK_PAYMENT_REFUNDED ->
          forResolution(targetId, request.toResolution(ResolutionAction.REFUND, operator));
      case DISMISS_PAYMENT ->
          forResolution(targetId, request.toResolution(ResolutionAction.DISMISS, operator));
      case SPLIT_PAYMENT ->
          forResolution(targetId, request.toResolution(ResolutionAction.SPLIT, operator));
      case CANCEL_ORDER -> forCancellation(targetId, decision);
      case CAPTURE ->
          forCapture(
              targetId, CapturePayment.read(new RequestDocument(request.details())), decision);
      case MARK_REFUND_DONE ->
          forRefundOutcome(targetId, true, request.input().refundRef(), decision);
      case MARK_REFUND_FAILED ->
          forRefundOutcome(targetId, false, request.input().refundRef(), decision);
    };
  }

  MoneyAction<RefundResult> forRefund(String orderId, RefundOrder command, String operator) {
    Arrival origin = Arrival.byOperator(new Decision(operator, command.reason()));
    return new MoneyAction<>(
        MoneyRequest.of(orderId, command),
        operator,
        () -> risks.ofRefund(orderId, command, operator),
        () -> refunds.request(TenantScope.ALL, orderId, command, origin));
  }

  MoneyAction<PaymentResult> forManualPayment(MarkOrderPaid command) {
    return new MoneyAction<>(
        MoneyRequest.of(command),
        command.decision().operator(),
        () -> risks.ofPayment(command.fact(), command.acceptDifference()),
        () ->
            orders.markPaid(
                TenantScope.ALL,
                command.fact(),
                Arrival.byOperator(command.decision()),
                command.acceptDifference()));
  }

  /** Refunds an unapplied payment, which is one that is credited to no order. */
  MoneyAction<RefundResult> forUnappliedRefund(String paymentId, Decision decision) {
    return new MoneyAction<>(
        new MoneyRequest(
            MoneyRequest.Kind.REFUND_OF_UNAPPLIED_PAYMENT,
            paymentId,
            JsonValue.EMPTY_JSON_OBJECT,
            decision.note()),
        decision.operator(),
        () -> risks.ofUnappliedRefund(paymentId),
        () -> unappliedPayments.refund(paymentId, decision));
  }

  MoneyAction<ResolutionResult> forResolution(String paymentId, ResolvePayment command) {
    Decision decision = command.decision();
    return new MoneyAction<>(
        MoneyRequest.of(paymentId, command),
        decision.operator(),
        () ->
            switch (command.action()) {
              case APPLY ->
                  risks.ofApplyingPayment(
                      paymentId, command.orderId(), command.found(), command.acceptDifference());
              case SPLIT -> risks.ofSplit(paymentId, command.shares());
              case REFUND, DISMISS -> risks.ofResolvingPayment(paymentId, command.action());
            },
        () ->
            switch (command.action()) {
              case APPLY ->
                  resolutions.apply(
                      paymentId,
                      command.orderId(),
                      command.found(),
                      command.acceptDifference(),
                      decision);
              case SPLIT -> splits.split(paymentId, command.shares(), decision);
              case REFUND -> resolutions.refund(paymentId, decision);
              case DISMISS -> resolutions.dismiss(paymentId, decision);
            });
  }

  /**
   * Marks a refund as done or failed. Marking it as failed is rejected if the provider has reported
   * the refund since the operator's request.
   *
   * @param refundRef the provider's id of the refund at the time of the request; may be null
   */
  MoneyAction<RefundResult> forRefundOutcome(
      String refundId, boolean succeeded, String refundRef, Decision decision) {
    return new MoneyAction<>(
        MoneyRequest.ofRefundOutcome(refundId, succeeded, refundRef, decision),
        decision.operator(),
        () -> risks.ofResolvingRefund(refundId),
        () ->
            succeeded || Objects.equals(refundRef, providerRefundRef(refundId))
                ? refundOutcomes.resolveManually(refundId, succeeded, refundRef, decision)
                : refundConflict("The provider has reported this refund meanwhile."));
  }

  String providerRefundRef(String refundId) {
    return refunds.find(refundId).map(refund -> refund.view().refundRef()).orElse(null);
  }

  static RefundResult refundConflict(String detail) {
    return new RefundResult.Refused(new Refusal(OrderProblem.REFUND_STATE_CONFLICT, detail));
  }

  MoneyAction<ChangeResult> forCancellation(String orderId, Decision decision) {
    return new MoneyAction<>(
        new MoneyRequest(
            MoneyRequest.Kind.CANCEL_ORDER, orderId, JsonValue.EMPTY_JSON_OBJECT, decision.note()),
        decision.operator(),
        () -> risks.ofCancellation(orderId),
        () -> orders.cancel(TenantScope.ALL, orderId, Arrival.byOperator(decision)));
  }

  MoneyAction<ChangeResult> forCapture(String orderId, CapturePayment command, Decision decision) {
    return new MoneyAction<>(
        MoneyRequest.of(orderId, command, decision),
        decision.operator(),
        () -> risks.ofCapture(orderId, command),
        () -> captures.capture(TenantScope.ALL, orderId, command, Arrival.byOperator(decision)));
  }
}
