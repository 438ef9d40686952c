package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import org.justonce.order.PaymentQueries;
import org.justonce.order.PaymentResolutionService;
import org.justonce.order.RefundResult;
import org.justonce.order.ResolutionResult;
import org.justonce.order.UnappliedPayments;
import org.justonce.order.value.Decision;
import org.justonce.provider.PaymentProviders;
import org.justonce.security.AuditAction;

/** Resolves unapplied payments and notes who has done so and why. */
@ApplicationScoped
public class AuditedResolutions {

  private PaymentResolutionService resolutions;
  private UnappliedPayments unapplied;
  private PaymentQueries payments;
  private PaymentProviders providers;
  private AuditLog log;

  /** For the container. */
  public AuditedResolutions() {}

  @Inject
  AuditedResolutions(
      PaymentResolutionService resolutions,
      UnappliedPayments unapplied,
      PaymentQueries payments,
      PaymentProviders providers,
      AuditLog log) {
    this.resolutions = resolutions;
    this.unapplied = unapplied;
    this.payments = payments;
    this.providers = providers;
    this.log = log;
  }

  /**
   * As {@link PaymentResolutionService} resolves; a resolution that changes something is noted.
   *
   * <p>Transaction: required; both are in it.
   */
  @Transactional
  public ResolutionResult resolve(String paymentId, ResolvePayment command) {
    if (command.found() != null) {
      payments
          .providerOf(paymentId)
          .ifPresent(provider -> providers.checkReference(provider, command.found().providerRef()));
    }
    ResolutionResult result = command.resolve(paymentId, resolutions);
    if (result instanceof ResolutionResult.Resolved resolved && !resolved.alreadyResolved()) {
      log.record(
          command.decision().operator(),
          command.auditAction(),
          paymentId,
          command.decision().note());
    }
    return result;
  }

  /** As {@link UnappliedPayments#refund}; a new refund is noted. Transaction: required. */
  @Transactional
  public RefundResult refundAtProvider(String paymentId, Decision decision) {
    RefundResult result = unapplied.refund(paymentId, decision);
    if (result instanceof RefundResult.Asked) {
      log.record(decision.operator(), AuditAction.PAYMENT_REFUNDED, paymentId, decision.note());
    }
    return result;
  }
}
