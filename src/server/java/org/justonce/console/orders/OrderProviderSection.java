package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.Labels;
import org.justonce.console.page.PageUrls;
import org.justonce.inquiry.DisputeList;
import org.justonce.order.OrderView;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.reconcile.OnDemandLookups;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditTrail;

/** The order page's section that shows disputes and asks payment providers for updates. */
@Named("atProvider")
@RequestScoped
public class OrderProviderSection {

  @Inject private AuditTrail audit;
  @Inject private OrderPage orderPage;
  @Inject private PaymentAttemptsSection attempts;
  @Inject private DisputeList disputeList;
  @Inject private PaymentProviders providers;
  @Inject private OnDemandLookups providerLookups;

  private List<DisputeList.Row> disputes;

  /** Returns the order's disputes. The list is empty until the order is loaded. */
  public List<DisputeList.Row> getDisputes() {
    if (disputes == null && orderPage.getOrder() != null) {
      disputes = disputeList.ofOrder(orderId());
    }
    return disputes == null ? List.of() : disputes;
  }

  public List<String> getBadges() {
    OrderView order = orderPage.getOrder();
    return order == null ? List.of() : new Labels().badges(order.balance());
  }

  /** Whether the order has an attempt or a payment at a provider that supports status lookups. */
  public boolean isLookupSupported() {
    return Stream.concat(
            attempts.getItems().stream().map(attempt -> attempt.view().provider()),
            orderPage.getPayments().stream().map(PaymentView::provider))
        .distinct()
        .flatMap(name -> providers.find(name).stream())
        .anyMatch(PaymentProvider::canBeAsked);
  }

  public String refreshFromProviders() {
    if (orderPage.getOrder() == null) {
      return null;
    }
    audit.record(AuditAction.PROVIDER_ASKED, orderId(), null);
    Set<String> errors = providerLookups.reconcileOrder(orderId());
    errors.forEach(ConsolePage::showError);
    if (errors.isEmpty()) {
      ConsolePage.showSuccess("The order is up to date with the provider.");
    }
    return ConsolePage.redirectTo(PageUrls.of("order", "id", orderId()));
  }

  private String orderId() {
    return orderPage.getOrder().id();
  }
}
