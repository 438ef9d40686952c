package org.justonce.provider;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.justonce.order.MoneyBackFact;
import org.justonce.order.RefundAnswers;
import org.justonce.order.RefundRequest;
import org.justonce.platform.Log;
import org.justonce.platform.StoredInstant;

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

  private PaymentProviders providers;
  private ProviderChecks checks;
  private RefundAnswers answers;

  /** For the container. */
  RefundSender() {}

  @Inject
  RefundSender(PaymentProviders providers, ProviderChecks checks, RefundAnswers answers) {
    this.providers = providers;
    this.checks = checks;
    this.answers = answers;
  }

  /** Of a refund that this node has claimed. Transaction: none. */
  void send(RefundRequest refund) {
    providers
        .find(refund.provider())
        .ifPresentOrElse(provider -> lookThenSend(provider, refund), () -> leaveToOperator(refund));
  }

  private void lookThenSend(PaymentProvider provider, RefundRequest refund) {
    ProviderOutcome<List<MoneyBackFact>> listed = checks.refunds(provider, refund.providerRef());
    if (takeIfListed(refund, listed)) {
      return;
    }
    if (provider.mayHaveForgotten(refund) || answers.mayRepeatALostOne(refund)) {
      leaveToOperator(refund);
    } else if (listed instanceof ProviderOutcome.Unknown<?> unknown) {
      LOG.warn("Refund " + refund.id() + " waits: the list of refunds " + unknown.detail());
      postpone(refund);
    } else if (refund.keyNumber() > 0) {
      // its current key does not protect from what its earlier ones may make
      postpone(refund);
    } else {
      take(provider, refund, provider.refund(refund));
    }
  }

  private void take(
      PaymentProvider provider, RefundRequest refund, ProviderOutcome<ProviderRefund> outcome) {
    if (outcome instanceof ProviderOutcome.Done<ProviderRefund> made) {
      answers.take(refund, made.result().id(), made.result().status(), made.result().failure());
    } else if (outcome instanceof ProviderOutcome.NotDone<?> rejected) {
      failUnlessMade(provider, refund, rejected.reason());
    } else {
      postpone(refund);
    }
  }

  /** A rejection does not count when an earlier request has made the refund meanwhile. */
  private void failUnlessMade(PaymentProvider provider, RefundRequest refund, String reason) {
    ProviderOutcome<List<MoneyBackFact>> listed = checks.refunds(provider, refund.providerRef());
    if (listed instanceof ProviderOutcome.Unknown) {
      postpone(refund);
    } else if (!takeIfListed(refund, listed)) {
      answers.refuse(refund, reason);
    }
  }

  private boolean takeIfListed(RefundRequest refund, ProviderOutcome<List<MoneyBackFact>> listed) {
    Optional<MoneyBackFact> own =
        listed.done().orElse(List.of()).stream().filter(refund::isReportedBy).findFirst();
    own.ifPresent(
        made -> {
          if (made.payment().amountMinor() == refund.amountMinor()) {
            answers.take(
                refund, made.reference(), made.change().refundStatus(), made.details().reason());
          } else {
            leaveToOperator(refund);
          }
        });
    return own.isPresent();
  }

  private void postpone(RefundRequest refund) {
    answers.postpone(
        refund, Backoff.after(Duration.between(refund.firstTriedAt(), StoredInstant.now())));
  }

  private void leaveToOperator(RefundRequest refund) {
    LOG.warn("Refund " + refund.id() + " needs an operator");
    answers.leaveToOperator(refund);
  }
}
