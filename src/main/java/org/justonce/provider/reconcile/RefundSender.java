package org.justonce.provider.reconcile;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.justonce.order.RefundOutcomeService;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.RefundRequest;
import org.justonce.platform.CallContext;
import org.justonce.platform.Log;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.ProviderOutcome;
import org.justonce.provider.ProviderRefund;

/**
 * Makes one attempt to have a refund made. A refund keeps its key for ever: a provider that has
 * failed may still make it later, so not finding it there proves nothing. When the provider may
 * have forgotten the key, an operator decides.
 *
 * <p>Source: Stripe, "Advanced error handling".
 */
@ApplicationScoped
class RefundSender {

  private static final Log LOG = Log.of(RefundSender.class);

  private ProviderChecks checks;
  private RefundOutcomeService refundOutcomes;

  /** For the container. */
  RefundSender() {}

  @Inject
  RefundSender(ProviderChecks checks, RefundOutcomeService refundOutcomes) {
    this.checks = checks;
    this.refundOutcomes = refundOutcomes;
  }

  /**
   * Sends a refund, or asks how one stands that is not to be sent. Transaction: none.
   *
   * @return done unless it is to be retried
   */
  ProviderOutcome<?> attempt(PaymentProvider provider, String refundId) {
    RefundRequest refund = refundOutcomes.pending(refundId).orElse(null);
    if (refund == null) {
      return ProviderOutcome.finished();
    }
    if (refund.orderId() != null) {
      CallContext.current().order(refund.orderId());
    }
    boolean wasListing = provider.listsRefunds();
    ProviderOutcome<List<PaymentReversalFact>> listed =
        checks.refunds(provider, refund.providerRef());
    if (wasListing && !provider.listsRefunds()) {
      // only a second 403 shows that the key lacks the right, and that we must do without the list
      return listed;
    }
    if (refund.isToBeSent()) {
      return takeIfListed(refund, listed) ? listed : send(provider, refund, listed);
    }
    listed.done().ifPresent(all -> refundOutcomes.noteChecked(refundId));
    return provider.canBeAsked() ? listed : ProviderOutcome.finished();
  }

  private ProviderOutcome<?> send(
      PaymentProvider provider, RefundRequest refund, ProviderOutcome<?> listed) {
    if (provider.mayHaveForgotten(refund.keyUsedSince(listed.done().isPresent()))
        || refundOutcomes.mayRepeatALostOne(refund)) {
      return leaveToOperator(refund.id());
    }
    if (listed instanceof ProviderOutcome.Unknown) {
      return listed;
    }
    if (refund.keyNumber() > 0) {
      // its current key does not protect from what its earlier ones may make
      return new ProviderOutcome.Unknown<>(
          ProviderOutcome.Cause.OF_ITEM, "may still make it under an earlier key");
    }
    if (!refundOutcomes.beginSending(refund.id())) {
      return ProviderOutcome.finished();
    }
    ProviderOutcome<ProviderRefund> outcome = provider.refund(refund);
    outcome
        .done()
        .ifPresent(made -> refundOutcomes.take(refund, made.id(), made.status(), made.failure()));
    return outcome instanceof ProviderOutcome.NotDone<?> rejected
        ? failUnlessMade(provider, refund, rejected.reason())
        : outcome;
  }

  /** A rejection does not count when an earlier request has made the refund meanwhile. */
  private ProviderOutcome<?> failUnlessMade(
      PaymentProvider provider, RefundRequest refund, String reason) {
    ProviderOutcome<List<PaymentReversalFact>> listed =
        checks.refunds(provider, refund.providerRef());
    if (listed instanceof ProviderOutcome.Unknown) {
      return listed;
    }
    if (!takeIfListed(refund, listed)) {
      refundOutcomes.refuse(refund, reason);
    }
    return ProviderOutcome.finished();
  }

  private boolean takeIfListed(
      RefundRequest refund, ProviderOutcome<List<PaymentReversalFact>> listed) {
    Optional<PaymentReversalFact> own =
        listed.done().orElse(List.of()).stream().filter(refund::isReportedBy).findFirst();
    own.ifPresent(
        made -> {
          if (made.payment().amountMinor() == refund.amountMinor()) {
            refundOutcomes.take(
                refund, made.reference(), made.change().refundStatus(), made.details().reason());
          } else {
            leaveToOperator(refund.id());
          }
        });
    return own.isPresent();
  }

  /** It is not sent any more. Transaction: a new one. */
  ProviderOutcome<?> leaveToOperator(String refundId) {
    LOG.warn("Refund " + refundId + " needs an operator");
    refundOutcomes.leaveToOperator(refundId);
    return ProviderOutcome.finished();
  }
}
