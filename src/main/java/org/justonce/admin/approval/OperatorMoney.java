package org.justonce.admin.approval;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonValue;
import jakarta.transaction.Transactional;
import java.util.Optional;
import java.util.function.Supplier;
import org.justonce.admin.AuditedOrders;
import org.justonce.admin.AuditedResolutions;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.ResolvePayment;
import org.justonce.inquiry.Owned;
import org.justonce.inquiry.Ownership;
import org.justonce.order.ManualAmounts;
import org.justonce.order.PaymentResult;
import org.justonce.order.RefundResult;
import org.justonce.order.RefundService;
import org.justonce.order.Refusal;
import org.justonce.order.ResolutionResult;
import org.justonce.order.value.AskRefund;
import org.justonce.order.value.Decision;
import org.justonce.order.value.ResolutionAction;
import org.justonce.platform.ProblemException;
import org.justonce.provider.PaymentProviders;
import org.justonce.security.ApprovalThresholds;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditTrail;
import org.justonce.security.CurrentCaller;

/**
 * All ways in which the current operator moves money. Each is done at once, or waits for approval
 * if the order's sum would be above the threshold.
 */
@ApplicationScoped
@Transactional
public class OperatorMoney {
  @Inject private ApprovalThresholds thresholds;
  @Inject private ManualAmounts amounts;
  @Inject private ApprovalStore approvals;
  @Inject private RefundService refunds;
  @Inject private AuditedOrders orders;
  @Inject private AuditedResolutions resolutions;
  @Inject private PaymentProviders providers;
  @Inject private Ownership ownership;
  @Inject private AuditTrail audit;

  /** For the container. */
  public OperatorMoney() {}

  @Inject
  OperatorMoney(
      ApprovalThresholds thresholds,
      ManualAmounts amounts,
      ApprovalStore approvals,
      RefundService refunds,
      AuditedOrders orders,
      AuditedResolutions resolutions,
      PaymentProviders providers,
      Ownership ownership,
      AuditTrail audit) {
    this.thresholds = thresholds;
    this.amounts = amounts;
    this.approvals = approvals;
    this.refunds = refunds;
    this.orders = orders;
    this.resolutions = resolutions;
    this.providers = providers;
    this.ownership = ownership;
    this.audit = audit;
  }

  public Guarded<RefundResult> refund(String orderId, AskRefund command) {
    String operator = CurrentCaller.get().name();
    if (!thresholds.isOn() || command.amountMinor() == 0) {
      return Guarded.done(orders.refund(orderId, command, operator));
    }
    RefundResult planned = refunds.plan(null, orderId, command, operator);
    return planned instanceof RefundResult.Asked
        ? guard(
            MoneyRequest.of(orderId, command),
            () -> Optional.of(amounts.ofRefund(orderId, command.amountMinor())),
            () -> orders.refund(orderId, command, operator))
        : Guarded.done(planned);
  }

  public Guarded<PaymentResult> markPaid(MarkOrderPaid command) {
    providers.checkReference(command.fact().provider(), command.fact().providerRef());
    return guard(
        MoneyRequest.of(command),
        () -> amounts.ofPayment(command.fact()),
        () -> orders.markPaid(command));
  }

  public Guarded<RefundResult> refundUnapplied(String paymentId, Decision decision) {
    return guard(
        new MoneyRequest(
            MoneyRequest.Kind.REFUND_OF_UNAPPLIED_PAYMENT,
            paymentId,
            JsonValue.EMPTY_JSON_OBJECT,
            decision.note()),
        () -> amounts.ofUnappliedRefund(paymentId),
        () -> resolutions.refundAtProvider(paymentId, decision));
  }

  public Guarded<ResolutionResult> resolve(String paymentId, ResolvePayment command) {
    if (command.action() != ResolutionAction.APPLY) {
      return Guarded.done(resolutions.resolve(paymentId, command));
    }
    String tenant = CurrentCaller.boundTenant();
    if (tenant != null && !ownership.has(tenant, Owned.CUSTOMER_ORDER, command.orderId())) {
      return Guarded.done(new ResolutionResult.Refused(Refusal.orderNotFound(command.orderId())));
    }
    return guard(
        MoneyRequest.of(paymentId, command),
        () ->
            amounts.ofApplying(
                paymentId, command.orderId(), command.found(), command.acceptDifference()),
        () -> resolutions.resolve(paymentId, command));
  }

  private <T> Guarded<T> guard(
      MoneyRequest request, Supplier<Optional<ManualAmounts.Amount>> counting, Supplier<T> work) {
    Optional<ManualAmounts.Amount> large =
        thresholds.isOn()
            ? counting
                .get()
                .filter(
                    amount ->
                        thresholds.isExceeded(amount.minor(), amount.currency())
                            || thresholds.isExceeded(
                                amount.minor() + amount.earlierMinor(), amount.currency()))
            : Optional.empty();
    if (large.isEmpty()) {
      return Guarded.done(work.get());
    }
    return Guarded.waitingFor(
        approvals.waitingFor(request.subject()).stream()
            .filter(one -> isRepeatOf(one, request))
            .findFirst()
            .orElseGet(() -> add(request, large.get())));
  }

  /** A refund that nothing names is the same only for the same person and reason. */
  private static boolean isRepeatOf(Approval waiting, MoneyRequest request) {
    MoneyRequest first = waiting.request();
    return first.kind() == request.kind()
        && first.details().toString().equals(request.details().toString())
        && (request.isNamed()
            || (first.reason().equals(request.reason())
                && waiting.requester().equals(CurrentCaller.get().person())));
  }

  private Approval add(MoneyRequest request, ManualAmounts.Amount amount) {
    if (CurrentCaller.get().isBootstrap()) {
      throw new ProblemException(
          ApprovalProblem.SECOND_PERSON_REQUIRED,
          "The bootstrap key has made the keys of others. Use a key of your own.");
    }
    Approval added =
        approvals.add(
            request,
            new Approval.Stake(
                amount.orderId(), amount.tenant(), amount.minor(), amount.currency()),
            CurrentCaller.get());
    audit.note(AuditAction.APPROVAL_REQUESTED, added.id(), request.reason());
    return added;
  }
}
