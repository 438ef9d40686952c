package org.justonce.admin.approval;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.Optional;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.ResolvePayment;
import org.justonce.inquiry.Owned;
import org.justonce.inquiry.Ownership;
import org.justonce.order.ChangeResult;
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
import org.justonce.order.value.AskRefund;
import org.justonce.order.value.CapturePayment;
import org.justonce.order.value.Decision;
import org.justonce.order.value.Refusal;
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
  private MoneyActions actions;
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
      MoneyActions actions,
      PaymentQueries payments,
      PaymentProviders providers,
      OperatorInquiries inquiries,
      Ownership ownership) {
    this.gate = gate;
    this.stakes = stakes;
    this.actions = actions;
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
    return gate.submit(
        actions.refunding(orderId, command, CurrentCaller.get().name()), requestsApproval);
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
    return gate.submit(actions.paying(command), requestsApproval);
  }

  /** As {@link UnappliedPayments#refund}. Transaction: required. */
  public Guarded<RefundResult> refundUnapplied(String paymentId, Decision decision) {
    return gate.submit(actions.refundingUnapplied(paymentId, decision));
  }

  /** As {@link PaymentResolutionService} resolves. Transaction: required. */
  @Transactional
  public Guarded<ResolutionResult> resolve(String paymentId, ResolvePayment command) {
    for (String order : command.orderIds()) {
      if (!ownership.has(CurrentCaller.scope(), Owned.CUSTOMER_ORDER, order)) {
        return Guarded.done(new ResolutionResult.Refused(Refusal.orderNotFound(order)));
      }
    }
    if (command.found() != null) {
      payments
          .providerOf(paymentId)
          .ifPresent(provider -> providers.checkReference(provider, command.found().providerRef()));
    }
    return gate.submit(actions.resolving(paymentId, command));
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
          MoneyActions.conflict(
              "The provider is still working on this refund. Cancel it there, or wait."));
    }
    String named = isMade ? refundRef : actions.nameAtProvider(refundId);
    return gate.submit(actions.ending(refundId, isMade, named, decision));
  }

  /** As {@link OrderService#cancel}, for an order of any tenant. Transaction: required. */
  public Guarded<ChangeResult> cancel(String orderId, Decision decision) {
    return gate.submit(actions.cancelling(orderId, decision));
  }

  /** As {@link CaptureService#capture}, for an order of any tenant. Transaction: required. */
  public Guarded<ChangeResult> capture(String orderId, CapturePayment command, Decision decision) {
    return gate.submit(actions.capturing(orderId, command, decision));
  }
}
