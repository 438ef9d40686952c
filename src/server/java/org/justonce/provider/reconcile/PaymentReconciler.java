package org.justonce.provider.reconcile;

import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.justonce.container.NodeSingleton;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.platform.Log;
import org.justonce.provider.PaymentEvent;
import org.justonce.provider.PaymentEventReader;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.ProviderLookups;
import org.justonce.provider.ProviderLookups.PaymentState;
import org.justonce.provider.ProviderOutcome;
import org.justonce.provider.WebhookResult;
import org.justonce.provider.checkout.CheckoutSessionStore;
import org.justonce.provider.inbound.ProviderEventReceiver;

/**
 * Looks up a provider's hosted checkout pages or a payment's refunds, and books the results.
 *
 * <p>Transaction: none is held during a call; each result is applied in its own.
 */
@NodeSingleton
record PaymentReconciler(ProviderEventReceiver eventReceiver, CheckoutSessionStore checkoutStore) {

  private static final Log LOG = Log.of(PaymentReconciler.class);

  /**
   * How long to retry the lookup of a page that its order no longer needs, while the provider is
   * otherwise healthy. Providers stop retrying their webhooks by then too.
   */
  private static final Duration MAX_FAILURE_TIME = Duration.ofDays(3);

  @Inject
  PaymentReconciler {}

  /**
   * Looks up the still payable pages of an order, and returns a failure if there is one.
   *
   * @param isIsolatedFailure whether this lookup has been failing while the provider is healthy
   */
  ProviderOutcome<?> reconcilePages(
      PaymentProvider provider, String orderId, Duration failingFor, boolean isIsolatedFailure) {
    ProviderOutcome<?> result = ProviderOutcome.success();
    for (CheckoutSessionStore.PaymentPage page :
        checkoutStore.polledPages(orderId, provider.name())) {
      ProviderOutcome<?> outcome = reconcilePage(provider, page);
      if (outcome.resultIfDone().isPresent()) {
        continue;
      }
      boolean lacksPermission =
          outcome instanceof ProviderOutcome.NotDone<?> rejected
              && rejected.reason().equals(PaymentProvider.DENIED);
      Duration limit =
          isIsolatedFailure && !lacksPermission
              ? MAX_FAILURE_TIME
              : CheckoutSessionStore.MAX_POLLING_TIME;
      if (page.isNeeded() || failingFor.compareTo(limit) < 0) {
        result = outcome;
      } else {
        LOG.warn(
            "Payment page " + page.paymentId() + " cannot be looked up, and is left to webhooks");
        checkoutStore.stopPolling(page);
      }
    }
    return result;
  }

  /** Looks up a page, and cancels it if it is open but its order no longer needs the payment. */
  ProviderOutcome<?> reconcilePage(
      PaymentProvider provider, CheckoutSessionStore.PaymentPage page) {
    ProviderOutcome<ProviderLookups.PaymentLookup> lookup =
        provider.page(page.orderId(), page.paymentId());
    if (!page.isNeeded() && isOpen(lookup)) {
      ProviderOutcome<Boolean> cancelled = provider.cancel(page.paymentId());
      if (!cancelled.resultIfDone().orElse(false)) {
        cancelled.resultIfDone().ifPresent(unsupported -> checkoutStore.stopPolling(page));
        return cancelled;
      }
      lookup = provider.page(page.orderId(), page.paymentId());
      if (isOpen(lookup)) {
        return new ProviderOutcome.Unknown<>(
            ProviderOutcome.Cause.ITEM_FAILURE, "has not ended a page that was cancelled");
      }
    }
    if (lookup instanceof ProviderOutcome.Done<ProviderLookups.PaymentLookup> done) {
      done.result()
          .event()
          .ifPresent(event -> eventReceiver.receivePolledEvent(provider, event, true));
      if (done.result().state() == PaymentState.AUTHORIZED
          && checkoutStore.polledPages(page.orderId(), page.provider()).stream()
              .anyMatch(polledPage -> polledPage.paymentId().equals(page.paymentId()))) {
        return new ProviderOutcome.Unknown<>(
            ProviderOutcome.Cause.ITEM_FAILURE, "holds money that is not to be captured from here");
      }
      checkoutStore.recordState(page, done.result().state());
    }
    return lookup;
  }

  private static boolean isOpen(ProviderOutcome<ProviderLookups.PaymentLookup> lookup) {
    return lookup.resultIfDone().filter(page -> page.state() == PaymentState.OPEN).isPresent();
  }

  /** Books all refunds that a payment has at its provider, and returns them. */
  ProviderOutcome<List<PaymentReversalFact>> reconcileRefunds(
      PaymentProvider provider, String providerRef) {
    return switch (provider.refunds(providerRef)) {
      case ProviderOutcome.Done(List<WebhookResult.Verified> events) ->
          bookRefunds(provider, events);
      case ProviderOutcome.NotDone<?> rejected ->
          new ProviderOutcome.NotDone<>(rejected.reason(), rejected.detail());
      case ProviderOutcome.Unknown<?> unknown ->
          new ProviderOutcome.Unknown<>(unknown.cause(), unknown.detail());
    };
  }

  private ProviderOutcome<List<PaymentReversalFact>> bookRefunds(
      PaymentProvider provider, List<WebhookResult.Verified> events) {
    List<PaymentReversalFact> refunds = new ArrayList<>();
    for (WebhookResult.Verified event : events) {
      eventReceiver.receivePolledEvent(provider, event, false);
      if (PaymentEventReader.ofCallback(provider.name(), event.body())
          instanceof PaymentEvent.GivenBack refund) {
        refunds.add(refund.fact());
      }
    }
    return refunds.size() == events.size()
        ? new ProviderOutcome.Done<>(refunds)
        : new ProviderOutcome.Unknown<>(
            ProviderOutcome.Cause.ITEM_FAILURE, "lists a refund that cannot be read");
  }
}
