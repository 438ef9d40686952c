package org.justonce.provider.checkout;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoredInstant;
import org.justonce.provider.CheckoutRequest;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.ProviderAccounts;
import org.justonce.provider.ProviderOutcome;
import org.justonce.provider.ProviderPayment;
import org.justonce.provider.RefusedByProviderException;

/** Opens payments at providers. */
@ApplicationScoped
public class PaymentRequestService {

  /** The request of an older attempt may be rejected for the times in it alone. */
  private static final Duration FRESH = Duration.ofMinutes(1);

  private PaymentRequests requests;
  private ProviderAccounts accounts;

  /** For the container. */
  PaymentRequestService() {}

  @Inject
  public PaymentRequestService(PaymentRequests requests, ProviderAccounts accounts) {
    this.requests = requests;
    this.accounts = accounts;
  }

  /**
   * Opens the payment of an order at a provider, unless it is open already. Two callers at once may
   * both ask the provider, which gives both the same payment.
   *
   * <p>An order that is given up while the provider is asked is refused like one that was given up
   * before; what the provider has opened stays there, and nobody has its link.
   *
   * <p>Transaction: the record is written in the caller's, or in a new one without; no lock and no
   * connection is held while the provider is asked.
   *
   * @return {@code Opened} or {@code Refused}
   * @throws ProblemException 502 {@code provider-failed}, 504 {@code provider-timeout}: the next
   *     request asks again under the same key, unless the attempt has ended; then under a new one.
   *     A rejection by the provider is not retryable
   */
  public PaymentRequestState open(
      String tenant, String orderId, PaymentProvider provider, RequestPayment wishes) {
    PaymentRequestState state = requests.look(tenant, orderId, provider, wishes);
    if (!(state instanceof PaymentRequestState.ToOpen toOpen)) {
      return state;
    }
    PaymentAttempt attempt = toOpen.attempt();
    boolean isStale = attempt.begunAt().plus(FRESH).isBefore(StoredInstant.now());
    ProviderOutcome<ProviderPayment> outcome =
        provider.open(
            new CheckoutRequest(
                attempt.key(),
                attempt.body(),
                attempt.begunAt(),
                toOpen.due().reference(),
                toOpen.due().expiresAt(),
                accounts.of(provider.name()).installation()));
    if (outcome instanceof ProviderOutcome.NotDone<ProviderPayment> rejected) {
      requests.endRefused(attempt, rejected.reason());
      if (isStale) {
        return open(tenant, orderId, provider, wishes);
      }
      throw new RefusedByProviderException(rejected.reason(), rejected.detail());
    }
    if (outcome instanceof ProviderOutcome.Unknown<ProviderPayment> unknown) {
      if (unknown.cause() == ProviderOutcome.Cause.STORED_FAILURE) {
        // this key will never yield a link, and a page without one brings no money
        requests.endSpent(attempt);
      }
      throw unknown.thrown();
    }
    return requests.record(
        tenant, orderId, attempt, outcome.done().orElseThrow(), provider.canBeAsked());
  }
}
