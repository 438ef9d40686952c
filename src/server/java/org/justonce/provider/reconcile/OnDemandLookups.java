package org.justonce.provider.reconcile;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.justonce.order.query.PaymentQueries;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.ProviderOutcome;
import org.justonce.provider.checkout.CheckoutSessionStore;
import org.justonce.refund.RefundRequest;
import org.justonce.refund.booking.RefundOutcomeService;

/**
 * Runs the provider lookups that operators request on demand.
 *
 * <p>Transaction: the caller holds no lock and no connection.
 */
@ApplicationScoped
public class OnDemandLookups {

  private static final int MAX_PAYMENTS = 100;

  private PaymentProviders providers;
  private PaymentReconciler paymentReconciler;
  private CheckoutSessionStore checkouts;
  private PaymentQueries payments;
  private RefundOutcomeService refundOutcomes;
  private HoldProcessor holdProcessor;
  private Reconciliation reconciliation;

  /** For the container. */
  public OnDemandLookups() {}

  @Inject
  OnDemandLookups(
      PaymentProviders providers,
      PaymentReconciler paymentReconciler,
      CheckoutSessionStore checkouts,
      PaymentQueries payments,
      RefundOutcomeService refundOutcomes,
      HoldProcessor holdProcessor,
      Reconciliation reconciliation) {
    this.holdProcessor = holdProcessor;
    this.providers = providers;
    this.paymentReconciler = paymentReconciler;
    this.checkouts = checkouts;
    this.payments = payments;
    this.refundOutcomes = refundOutcomes;
    this.reconciliation = reconciliation;
  }

  /**
   * Looks up an order's hosted checkout pages, authorization holds and refunds, and books any
   * changes.
   *
   * @return an error message for each lookup that failed
   */
  public Set<String> reconcileOrder(String orderId) {
    Set<String> errors = new TreeSet<>();
    for (CheckoutSessionStore.PaymentPage page : checkouts.pagesOfOrder(orderId)) {
      lookUp(page.provider(), provider -> paymentReconciler.reconcilePage(provider, page))
          .ifPresent(errors::add);
    }
    for (PaymentProvider candidate : providers.all()) {
      lookUp(candidate.name(), provider -> holdProcessor.lookUp(provider, orderId))
          .ifPresent(errors::add);
    }
    for (Receipt payment :
        payments.ofOrder(orderId, MAX_PAYMENTS).stream()
            .filter(candidate -> orderId.equals(candidate.orderId()))
            .flatMap(applied -> payments.receiptOf(applied.id()).stream())
            .toList()) {
      lookUp(
              payment.provider(),
              provider -> paymentReconciler.reconcileRefunds(provider, payment.providerRef()))
          .ifPresent(errors::add);
    }
    return errors;
  }

  private Optional<String> lookUp(
      String name, Function<PaymentProvider, ProviderOutcome<?>> lookup) {
    return providers
        .find(name)
        .filter(PaymentProvider::canBeAsked) // supports status lookups
        .flatMap(provider -> lookup.apply(provider).failureMessage(name));
  }

  /** Schedules an immediate poll of a provider, and a retry of its failed work items. */
  public void checkNow(String provider) {
    providers.find(provider).ifPresent(reconciliation::scheduleNow);
  }

  /**
   * Whether the provider reports the refund as pending. Such a refund must not be marked as failed,
   * because a replacement would refund the customer twice.
   *
   * @throws ProblemException 502 or 504 when the provider supports the lookup, but the lookup fails
   */
  public boolean isPendingAtProvider(String refundId) {
    return refundOutcomes.findPending(refundId).filter(this::isPendingAtProvider).isPresent();
  }

  private boolean isPendingAtProvider(RefundRequest refund) {
    Optional<ProviderOutcome<List<PaymentReversalFact>>> refundListing =
        providers
            .find(refund.provider())
            .map(provider -> paymentReconciler.reconcileRefunds(provider, refund.providerRef()));
    if (refundListing.orElse(null) instanceof ProviderOutcome.Unknown<?> unknown) {
      throw unknown.toProblem();
    }
    return refundListing.flatMap(ProviderOutcome::resultIfDone).orElse(List.of()).stream()
        .anyMatch(
            fact ->
                refund.isReportedBy(fact) && fact.change().refundStatus() == RefundStatus.PENDING);
  }
}
