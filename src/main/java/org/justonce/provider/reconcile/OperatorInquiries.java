package org.justonce.provider.reconcile;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.justonce.order.PaymentView;
import org.justonce.order.RefundOutcomeService;
import org.justonce.order.query.PaymentQueries;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.RefundRequest;
import org.justonce.order.value.RefundStatus;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.ProviderOutcome;
import org.justonce.provider.checkout.CheckoutSessionStore;

/**
 * What operators have a provider asked at once.
 *
 * <p>Transaction: the caller holds no lock and no connection.
 */
@ApplicationScoped
public class OperatorInquiries {

  private static final int MOST_PAYMENTS = 100;

  private PaymentProviders providers;
  private ProviderChecks checks;
  private CheckoutSessionStore pages;
  private PaymentQueries payments;
  private RefundOutcomeService refundOutcomes;
  private AuthorizationSender holds;
  private Reconciliation reconciliation;

  /** For the container. */
  public OperatorInquiries() {}

  @Inject
  OperatorInquiries(
      PaymentProviders providers,
      ProviderChecks checks,
      CheckoutSessionStore pages,
      PaymentQueries payments,
      RefundOutcomeService refundOutcomes,
      AuthorizationSender holds,
      Reconciliation reconciliation) {
    this.holds = holds;
    this.providers = providers;
    this.checks = checks;
    this.pages = pages;
    this.payments = payments;
    this.refundOutcomes = refundOutcomes;
    this.reconciliation = reconciliation;
  }

  /**
   * Looks up the payment pages and holds of an order and the refunds of its payments, and books
   * what is new.
   *
   * @return a sentence for each lookup without a result
   */
  public Set<String> askAbout(String orderId) {
    Set<String> faults = new TreeSet<>();
    for (CheckoutSessionStore.Page page : pages.ofOrder(orderId)) {
      ask(page.provider(), provider -> checks.page(provider, page)).ifPresent(faults::add);
    }
    for (PaymentProvider one : providers.all()) {
      ask(one.name(), provider -> holds.lookUp(provider, orderId)).ifPresent(faults::add);
    }
    for (JsonObject payment :
        payments.ofOrder(orderId, MOST_PAYMENTS).stream()
            .map(PaymentView::json)
            .filter(one -> orderId.equals(one.getString("orderId", null)))
            .toList()) {
      ask(
              payment.getString("provider"),
              provider -> checks.refunds(provider, payment.getString("providerRef")))
          .ifPresent(faults::add);
    }
    return faults;
  }

  private Optional<String> ask(String name, Function<PaymentProvider, ProviderOutcome<?>> lookup) {
    return providers
        .find(name)
        .filter(PaymentProvider::canBeAsked)
        .flatMap(provider -> lookup.apply(provider).failure(name));
  }

  /** Has a provider polled, and its failed items retried, within seconds. */
  public void checkNow(String provider) {
    providers.find(provider).ifPresent(reconciliation::hurry);
  }

  /**
   * Whether its provider says that it is working on the refund. Then it must not be marked as
   * failed: the next one would go out beside it.
   *
   * @throws ProblemException 502 or 504 when the provider can be asked and does not say
   */
  public boolean isPendingAtProvider(String refundId) {
    return refundOutcomes.pending(refundId).filter(this::isPendingAtProvider).isPresent();
  }

  private boolean isPendingAtProvider(RefundRequest refund) {
    Optional<ProviderOutcome<List<PaymentReversalFact>>> listed =
        providers
            .find(refund.provider())
            .map(provider -> checks.refunds(provider, refund.providerRef()));
    if (listed.orElse(null) instanceof ProviderOutcome.Unknown<?> unknown) {
      throw unknown.thrown();
    }
    return listed.flatMap(ProviderOutcome::done).orElse(List.of()).stream()
        .anyMatch(
            fact ->
                refund.isReportedBy(fact) && fact.change().refundStatus() == RefundStatus.PENDING);
  }
}
