package org.justonce.admin.approval;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonValue;
import jakarta.transaction.Transactional;
import java.util.Objects;
import java.util.Optional;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.ResolvePayment;
import org.justonce.application.TenantScope;
import org.justonce.inquiry.Owned;
import org.justonce.inquiry.Ownership;
import org.justonce.order.OrderService;
import org.justonce.order.PaymentResolutionService;
import org.justonce.order.PaymentResult;
import org.justonce.order.RefundOutcomeService;
import org.justonce.order.RefundResult;
import org.justonce.order.RefundService;
import org.justonce.order.ResolutionResult;
import org.justonce.order.Stakes;
import org.justonce.order.UnappliedPayments;
import org.justonce.order.query.PaymentQueries;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.AskRefund;
import org.justonce.order.value.Decision;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.Refusal;
import org.justonce.order.value.ResolutionAction;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.reconcile.OperatorInquiries;
import org.justonce.security.CurrentCaller;

/**
 * All ways in which the current operator says that money came, went or belongs elsewhere. Each is a
 * {@link MoneyAction}, which only the {@link MoneyGate} carries out.
 */
@ApplicationScoped
public class DualControl {

  private MoneyGate gate;
  private Stakes stakes;
  private OrderService orders;
  private RefundService refunds;
  private RefundOutcomeService refundOutcomes;
  private UnappliedPayments unapplied;
  private PaymentResolutionService resolutions;
  private PaymentQueries payments;
  private PaymentProviders providers;
  private OperatorInquiries inquiries;
  private Ownership ownership;

  /** For the container. */
  public DualControl() {}

  @Inject
  DualControl(
      MoneyGate gate,
      Stakes stakes,
      OrderService orders,
      RefundService refunds,
      RefundOutcomeService refundOutcomes,
      UnappliedPayments unapplied,
      PaymentResolutionService resolutions,
      PaymentQueries payments,
      PaymentProviders providers,
      OperatorInquiries inquiries,
      Ownership ownership) {
    this.gate = gate;
    this.stakes = stakes;
    this.orders = orders;
    this.refunds = refunds;
    this.refundOutcomes = refundOutcomes;
    this.unapplied = unapplied;
    this.resolutions = resolutions;
    this.payments = payments;
    this.providers = providers;
    this.inquiries = inquiries;
    this.ownership = ownership;
  }

  /**
   * What a form can say in advance, in minor units.
   *
   * @param mostMinor what is left to refund of a paid order, or due of another
   * @param aloneMinor a larger amount needs a second person
   */
  public record Preview(long mostMinor, long aloneMinor) {}

  /** How an order stands now for the current operator. Transaction: required; takes no lock. */
  @Transactional
  public Optional<Preview> preview(String orderId) {
    return stakes.preview(orderId).map(stake -> new Preview(stake.minor(), gate.allowance(stake)));
  }

  /** As {@link RefundService#ask}, for an order of any tenant. Transaction: required. */
  public Guarded<RefundResult> refund(String orderId, AskRefund command) {
    return refund(orderId, command, false);
  }

  /**
   * As {@link #refund(String, AskRefund)}, from a form that may have promised only to request
   * approval. That holds even if the limits allow more by now.
   */
  public Guarded<RefundResult> refund(String orderId, AskRefund command, boolean requestsApproval) {
    return gate.submit(refunding(orderId, command, CurrentCaller.get().name()), requestsApproval);
  }

  /** As {@link OrderService#markPaid}, for an order of any tenant. Transaction: required. */
  public Guarded<PaymentResult> markPaid(MarkOrderPaid command) {
    return markPaid(command, false);
  }

  /**
   * As {@link #markPaid(MarkOrderPaid)}, from a form that may have promised only to request
   * approval.
   */
  public Guarded<PaymentResult> markPaid(MarkOrderPaid command, boolean requestsApproval) {
    providers.checkReference(command.fact().provider(), command.fact().providerRef());
    return gate.submit(paying(command), requestsApproval);
  }

  /** As {@link UnappliedPayments#refund}. Transaction: required. */
  public Guarded<RefundResult> refundUnapplied(String paymentId, Decision decision) {
    return gate.submit(refundingUnapplied(paymentId, decision));
  }

  /** As {@link PaymentResolutionService} resolves. Transaction: required. */
  @Transactional
  public Guarded<ResolutionResult> resolve(String paymentId, ResolvePayment command) {
    if (command.action() == ResolutionAction.APPLY
        && !ownership.has(CurrentCaller.scope(), Owned.CUSTOMER_ORDER, command.orderId())) {
      return Guarded.done(new ResolutionResult.Refused(Refusal.orderNotFound(command.orderId())));
    }
    if (command.found() != null) {
      payments
          .providerOf(paymentId)
          .ifPresent(provider -> providers.checkReference(provider, command.found().providerRef()));
    }
    return gate.submit(resolving(paymentId, command));
  }

  /**
   * As {@link RefundOutcomeService#decide}, but a refund is marked as failed only after its
   * provider was asked, where that is possible.
   *
   * <p>Transaction: the caller holds no lock and no connection.
   *
   * @throws org.justonce.platform.ProblemException 502 or 504 when the provider does not say
   */
  public Guarded<RefundResult> endRefund(
      String refundId, boolean isMade, String refundRef, Decision decision) {
    if (!isMade && inquiries.isPendingAtProvider(refundId)) {
      return Guarded.done(
          conflict("The provider is still working on this refund. Cancel it there, or wait."));
    }
    String named = isMade ? refundRef : nameAtProvider(refundId);
    return gate.submit(ending(refundId, isMade, named, decision));
  }

  /** The action that waits, as its requester's. */
  MoneyAction<?> actionOf(Approval approval) {
    MoneyRequest request = approval.request();
    String subject = request.subject();
    String operator = approval.requestedBy();
    Decision decision = new Decision(operator, request.reason());
    return switch (request.kind()) {
      case REFUND -> refunding(subject, request.refund(approval.id()), operator);
      case MANUAL_PAYMENT -> paying(request.manualPayment(operator));
      case REFUND_OF_UNAPPLIED_PAYMENT -> refundingUnapplied(subject, decision);
      case APPLY_PAYMENT ->
          resolving(subject, request.resolution(ResolutionAction.APPLY, operator));
      case MARK_PAYMENT_REFUNDED ->
          resolving(subject, request.resolution(ResolutionAction.REFUND, operator));
      case DISMISS_PAYMENT ->
          resolving(subject, request.resolution(ResolutionAction.DISMISS, operator));
      case MARK_REFUND_DONE -> ending(subject, true, request.refundRef(), decision);
      case MARK_REFUND_FAILED -> ending(subject, false, request.refundRef(), decision);
    };
  }

  private MoneyAction<RefundResult> refunding(String orderId, AskRefund command, String operator) {
    Arrival arrival = Arrival.byOperator(new Decision(operator, command.reason()));
    return new MoneyAction<>(
        MoneyRequest.of(orderId, command),
        operator,
        () -> stakes.ofRefund(orderId, command, operator),
        () -> refunds.ask(TenantScope.ALL, orderId, command, arrival));
  }

  private MoneyAction<PaymentResult> paying(MarkOrderPaid command) {
    return new MoneyAction<>(
        MoneyRequest.of(command),
        command.decision().operator(),
        () -> stakes.ofPayment(command.fact()),
        () ->
            orders.markPaid(
                TenantScope.ALL, command.fact(), Arrival.byOperator(command.decision())));
  }

  private MoneyAction<RefundResult> refundingUnapplied(String paymentId, Decision decision) {
    return new MoneyAction<>(
        new MoneyRequest(
            MoneyRequest.Kind.REFUND_OF_UNAPPLIED_PAYMENT,
            paymentId,
            JsonValue.EMPTY_JSON_OBJECT,
            decision.note()),
        decision.operator(),
        () -> stakes.ofUnappliedRefund(paymentId),
        () -> unapplied.refund(paymentId, decision));
  }

  private MoneyAction<ResolutionResult> resolving(String paymentId, ResolvePayment command) {
    Decision decision = command.decision();
    return new MoneyAction<>(
        MoneyRequest.of(paymentId, command),
        decision.operator(),
        () ->
            command.action() == ResolutionAction.APPLY
                ? stakes.ofApplying(
                    paymentId, command.orderId(), command.found(), command.acceptDifference())
                : stakes.ofEndingPayment(paymentId, command.action()),
        () ->
            switch (command.action()) {
              case APPLY ->
                  resolutions.apply(
                      paymentId,
                      command.orderId(),
                      command.found(),
                      command.acceptDifference(),
                      decision);
              case REFUND -> resolutions.refund(paymentId, decision);
              case DISMISS -> resolutions.dismiss(paymentId, decision);
            });
  }

  /**
   * A refund is not failed if its provider has taken it up since the operator asked.
   *
   * @param refundRef of one that is to fail, its provider's id at that time; null for none
   */
  private MoneyAction<RefundResult> ending(
      String refundId, boolean isMade, String refundRef, Decision decision) {
    return new MoneyAction<>(
        MoneyRequest.ofEnding(refundId, isMade, refundRef, decision),
        decision.operator(),
        () -> stakes.ofEndingRefund(refundId),
        () ->
            isMade || Objects.equals(refundRef, nameAtProvider(refundId))
                ? refundOutcomes.decide(refundId, isMade, refundRef, decision)
                : conflict("The provider has reported this refund meanwhile."));
  }

  private String nameAtProvider(String refundId) {
    return refunds
        .find(refundId)
        .flatMap(refund -> Optional.ofNullable(refund.json().getString("refundRef", null)))
        .orElse(null);
  }

  private static RefundResult conflict(String detail) {
    return new RefundResult.Refused(new Refusal(OrderProblem.REFUND_STATE_CONFLICT, detail));
  }
}
