package org.justonce.provider;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import org.justonce.order.MoneyBackFact;
import org.justonce.provider.ProviderLookups.PageState;

/**
 * Asks a provider about one page or payment, and takes what it says through the inbox.
 *
 * <p>Transaction: none is held during a call; each finding has its own.
 */
@ApplicationScoped
class ProviderChecks {

  private PaymentDeliveries deliveries;
  private PaymentPages pages;

  /** For the container. */
  ProviderChecks() {}

  @Inject
  ProviderChecks(PaymentDeliveries deliveries, PaymentPages pages) {
    this.deliveries = deliveries;
    this.pages = pages;
  }

  /** Looks a page up, and ends it if it is open and no longer wanted. */
  ProviderOutcome<?> page(PaymentProvider provider, PaymentPages.Page page) {
    ProviderOutcome<ProviderLookups.Page> found = provider.page(page.orderId(), page.paymentId());
    if (!page.isWanted() && isOpen(found)) {
      ProviderOutcome<Boolean> cancelled = provider.cancel(page.paymentId());
      if (!cancelled.done().orElse(false)) {
        return withoutFinding(page, cancelled);
      }
      found = provider.page(page.orderId(), page.paymentId());
    }
    if (!(found instanceof ProviderOutcome.Done<ProviderLookups.Page> done)) {
      return withoutFinding(page, found);
    }
    done.result().event().ifPresent(event -> deliveries.receiveFound(provider.name(), event, true));
    pages.checked(page, done.result().state());
    return found;
  }

  private static boolean isOpen(ProviderOutcome<ProviderLookups.Page> found) {
    return found.done().filter(page -> page.state() == PageState.OPEN).isPresent();
  }

  /** In doubt the page stays watched; where the provider will not help, it is left to webhooks. */
  private ProviderOutcome<?> withoutFinding(PaymentPages.Page page, ProviderOutcome<?> outcome) {
    pages.unanswered(page, outcome instanceof ProviderOutcome.Unknown);
    return outcome;
  }

  /** Books all refunds that a payment has at its provider, and returns them. */
  ProviderOutcome<List<MoneyBackFact>> refunds(PaymentProvider provider, String providerRef) {
    ProviderOutcome<List<Callback.Genuine>> listed = provider.refunds(providerRef);
    if (listed instanceof ProviderOutcome.NotDone<?> rejected) {
      return new ProviderOutcome.NotDone<>(rejected.reason(), rejected.detail());
    }
    if (listed instanceof ProviderOutcome.Unknown<?> unknown) {
      return new ProviderOutcome.Unknown<>(unknown.cause(), unknown.detail());
    }
    List<Callback.Genuine> events = listed.done().orElseThrow();
    List<MoneyBackFact> refunds = new ArrayList<>();
    for (Callback.Genuine event : events) {
      deliveries.receiveFound(provider.name(), event, false);
      if (PaymentEventReader.ofCallback(provider.name(), event.event())
          instanceof PaymentEvent.GivenBack refund) {
        refunds.add(refund.fact());
      }
    }
    return refunds.size() == events.size()
        ? new ProviderOutcome.Done<>(refunds)
        : new ProviderOutcome.Unknown<>(
            ProviderOutcome.Cause.FAILURE, "lists a refund that cannot be read");
  }
}
