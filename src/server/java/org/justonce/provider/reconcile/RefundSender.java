package org.justonce.provider.reconcile;

import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.justonce.container.NodeSingleton;
import org.justonce.log.CallContext;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.platform.Log;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.ProviderOutcome;
import org.justonce.provider.ProviderRefund;
import org.justonce.recovery.Recoveries;
import org.justonce.recovery.Recovery;
import org.justonce.refund.RefundRequest;
import org.justonce.refund.booking.RefundOutcomeService;
import org.justonce.sql.StoredInstant;

/**
 * Makes one attempt to send a refund. Its idempotency key never changes, because a failed call may
 * still take effect later, even if the provider does not list the refund yet. When the provider may
 * have expired the key, an operator decides.
 *
 * <p>Source: Stripe, "Advanced error handling".
 */
@NodeSingleton
record RefundSender(
    PaymentReconciler paymentReconciler,
    RefundOutcomeService refundOutcomes,
    Recoveries recoveries) {

  private static final Log LOG = Log.of(RefundSender.class);
  private static final Duration PROMPT_WITHIN = Duration.ofMinutes(10);

  @Inject
  RefundSender {}

  /**
   * Sends a refund, or only looks up its status if it is no longer to be sent. Transaction: none.
   *
   * @return the outcome, by which the caller decides whether to retry
   */
  ProviderOutcome<?> attempt(PaymentProvider provider, String refundId) {
    RefundRequest refund = refundOutcomes.findPending(refundId).orElse(null);
    if (refund == null) {
      return ProviderOutcome.success();
    }
    if (refund.orderId() != null) {
      CallContext.current().order(refund.orderId());
    }
    boolean couldListRefunds = provider.listsRefunds();
    ProviderOutcome<List<PaymentReversalFact>> refundsAtProvider =
        paymentReconciler.reconcileRefunds(provider, refund.providerRef());
    if (couldListRefunds && !provider.listsRefunds()) {
      // This lookup got a 403, which turned listsRefunds() off. Retry before sending: only a
      // second 403 shows that the API key may not list refunds.
      return refundsAtProvider;
    }
    if (refund.isToBeSent()) {
      return recordIfListed(refund, refundsAtProvider)
          ? refundsAtProvider
          : send(provider, refund, refundsAtProvider);
    }
    refundsAtProvider.resultIfDone().ifPresent(all -> refundOutcomes.markChecked(refundId));
    // If the provider supports no lookups, there is nothing to retry.
    return provider.canBeAsked() ? refundsAtProvider : ProviderOutcome.success();
  }

  private ProviderOutcome<?> send(
      PaymentProvider provider, RefundRequest refund, ProviderOutcome<?> refundsAtProvider) {
    boolean isAbsentAtProvider = refundsAtProvider.resultIfDone().isPresent();
    // Sending could refund twice if the idempotency key has expired at the provider, or if a
    // database restore has lost an equal refund.
    if (provider.mayHaveForgotten(refund.keyUsedSince(isAbsentAtProvider))
        || mayRepeatForgottenRefund(provider, refund)
        || refundOutcomes.mayDuplicateLostRefund(refund)) {
      return leaveToOperator(refund.id());
    }
    if (refundsAtProvider instanceof ProviderOutcome.Unknown) {
      return refundsAtProvider;
    }
    if (awaitsCheckOfRecovery(provider, refund)) {
      return new ProviderOutcome.Unknown<>(
          ProviderOutcome.Cause.ITEM_FAILURE,
          "may have a refund that a restore has lost, and may have forgotten the key. It is sent once the recovery is checked");
    }
    if (refund.keyNumber() > 0) {
      // An older release used other keys for this refund, so this key cannot prevent a duplicate.
      return new ProviderOutcome.Unknown<>(
          ProviderOutcome.Cause.ITEM_FAILURE, "may still make it under an earlier key");
    }
    if (!refundOutcomes.tryBeginAttempt(refund.id())) {
      return ProviderOutcome.success();
    }
    ProviderOutcome<ProviderRefund> outcome = provider.refund(refund);
    return switch (outcome) {
      case ProviderOutcome.Done(ProviderRefund result) -> {
        refundOutcomes.recordResponse(refund, result.id(), result.status(), result.failureCode());
        yield outcome;
      }
      case ProviderOutcome.NotDone<?> rejected ->
          failUnlessRefunded(provider, refund, rejected.reason());
      case ProviderOutcome.Unknown<?> _ -> outcome;
    };
  }

  /**
   * Whether a restore may have lost a request under this refund's key, which the provider has
   * forgotten since. A prompt first attempt is left to {@link #awaitsCheckOfRecovery}.
   */
  private boolean mayRepeatForgottenRefund(PaymentProvider provider, RefundRequest refund) {
    boolean isPromptFirstAttempt =
        refund.firstSentAt() == null
            && refund.requestedAt().plus(PROMPT_WITHIN).isAfter(StoredInstant.now());
    return !provider.listsRefunds()
        && !isPromptFirstAttempt
        && !provider.lossesBeyondKeyLifetime(refund.requestedAt(), recoveries).isEmpty();
  }

  /**
   * Without a lookup, only its webhook shows a refund that a restore has lost. An operator has the
   * webhooks resent before marking the recovery as checked.
   */
  private boolean awaitsCheckOfRecovery(PaymentProvider provider, RefundRequest refund) {
    return !provider.listsRefunds()
        && refund.firstSentAt() == null
        && provider.lossesBeyondKeyLifetime(refund.paymentRecordedAt(), recoveries).stream()
            .anyMatch(Recovery::isUnchecked);
  }

  /** Fails a rejected refund, unless an earlier request has meanwhile succeeded. */
  private ProviderOutcome<?> failUnlessRefunded(
      PaymentProvider provider, RefundRequest refund, String reason) {
    ProviderOutcome<List<PaymentReversalFact>> refundsAtProvider =
        paymentReconciler.reconcileRefunds(provider, refund.providerRef());
    if (refundsAtProvider instanceof ProviderOutcome.Unknown) {
      return refundsAtProvider;
    }
    if (!recordIfListed(refund, refundsAtProvider)) {
      refundOutcomes.recordRejection(refund, reason);
    }
    return ProviderOutcome.success();
  }

  private boolean recordIfListed(
      RefundRequest refund, ProviderOutcome<List<PaymentReversalFact>> refundsAtProvider) {
    Optional<PaymentReversalFact> match =
        refundsAtProvider.resultIfDone().orElse(List.of()).stream()
            .filter(refund::isReportedBy)
            .findFirst();
    match.ifPresent(
        result -> {
          if (result.payment().amountMinor() == refund.amountMinor()) {
            refundOutcomes.recordResponse(
                refund,
                result.reference(),
                result.change().refundStatus(),
                result.details().reason());
          } else {
            leaveToOperator(refund.id());
          }
        });
    return match.isPresent();
  }

  /** Stops sending the refund, so that an operator decides. Transaction: a new one. */
  ProviderOutcome<?> leaveToOperator(String refundId) {
    LOG.warn("Refund " + refundId + " needs an operator");
    refundOutcomes.leaveToOperator(refundId);
    return ProviderOutcome.success();
  }
}
