package org.justonce.provider;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.justonce.order.MoneyBackFact;
import org.justonce.order.OrderQueries;
import org.justonce.order.RefundAnswers;
import org.justonce.order.RefundRequest;
import org.justonce.order.RefundResult;
import org.justonce.order.Refusal;
import org.justonce.order.value.Decision;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.RefundStatus;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditTrail;

/**
 * What operators have a provider asked at once.
 *
 * <p>Transaction: the caller holds no lock and no connection.
 */
@ApplicationScoped
public class OperatorInquiries {

  private PaymentProviders providers;
  private ProviderChecks checks;
  private PaymentPages pages;
  private OrderQueries orders;
  private RefundAnswers answers;
  private AuditTrail audit;

  /** For the container. */
  public OperatorInquiries() {}

  @Inject
  OperatorInquiries(
      PaymentProviders providers,
      ProviderChecks checks,
      PaymentPages pages,
      OrderQueries orders,
      RefundAnswers answers,
      AuditTrail audit) {
    this.providers = providers;
    this.checks = checks;
    this.pages = pages;
    this.orders = orders;
    this.answers = answers;
    this.audit = audit;
  }

  /**
   * Looks up the payment pages of an order and the refunds of its payments, and books what is new.
   *
   * @return a sentence for each lookup without a result
   */
  public Set<String> askAbout(String orderId) {
    Set<String> faults = new TreeSet<>();
    for (PaymentPages.Page page : pages.ofOrder(orderId)) {
      ask(page.provider(), provider -> checks.page(provider, page)).ifPresent(faults::add);
    }
    for (JsonObject payment :
        orders
            .find(null, orderId)
            .map(order -> order.json().getJsonArray("payments").getValuesAs(JsonObject.class))
            .orElse(List.of())) {
      ask(
              payment.getString("provider"),
              provider -> checks.refunds(provider, payment.getString("providerRef")))
          .ifPresent(faults::add);
    }
    return faults;
  }

  private Optional<String> ask(String name, Function<PaymentProvider, ProviderOutcome<?>> lookup) {
    ProviderOutcome<?> outcome =
        providers.find(name).filter(PaymentProvider::canBeAsked).map(lookup).orElse(null);
    if (outcome instanceof ProviderOutcome.Unknown<?> unknown) {
      return Optional.of("The provider " + name + " " + unknown.detail());
    }
    return outcome instanceof ProviderOutcome.NotDone<?> rejected
        ? Optional.of(rejected.detail())
        : Optional.empty();
  }

  /**
   * As {@link RefundAnswers#decide}, but a refund is marked as failed only after its provider was
   * asked, where that is possible: the next one would go out beside it.
   *
   * @throws ProblemException 502 or 504 when the provider does not say
   */
  public RefundResult decide(String refundId, boolean isMade, String refundRef, Decision decision) {
    if (!isMade && answers.pending(refundId).filter(this::isPendingAtProvider).isPresent()) {
      return new RefundResult.Refused(
          new Refusal(
              OrderProblem.REFUND_STATE_CONFLICT,
              "The provider is still working on this refund. Cancel it there, or wait."));
    }
    return audit.noting(
        AuditAction.REFUND_RESOLVED,
        refundId,
        decision.note(),
        () -> answers.decide(refundId, isMade, refundRef, decision),
        RefundResult.Asked.class::isInstance);
  }

  private boolean isPendingAtProvider(RefundRequest refund) {
    Optional<ProviderOutcome<List<MoneyBackFact>>> listed =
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
