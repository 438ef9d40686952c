package org.justonce.provider.checkout;

import jakarta.inject.Inject;
import java.time.Duration;
import org.justonce.container.NodeSingleton;
import org.justonce.platform.ProblemException;
import org.justonce.provider.CheckoutRequest;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.ProviderAccountStore;
import org.justonce.provider.ProviderOutcome;
import org.justonce.provider.ProviderPayment;
import org.justonce.provider.RejectedByProviderException;
import org.justonce.sql.StoredInstant;

/** Opens payments: asks a provider for a hosted checkout page on which the customer pays. */
@NodeSingleton
public record PaymentRequestService(PaymentRequests requests, ProviderAccountStore accounts) {

  /** A rejected attempt of this age is replaced at once, as its old timestamps may be at fault. */
  private static final Duration STALE_AFTER = Duration.ofMinutes(1);

  @Inject
  public PaymentRequestService {}

  /**
   * Opens the payment of an order at a provider, unless it is open already. Concurrent requests may
   * both call the provider, which gives both the same payment.
   *
   * <p>If the order is cancelled or expires during the call, the request is rejected. The page then
   * stays open at the provider, but nobody receives its link.
   *
   * <p>Transaction: the opened payment is stored in the caller's transaction, or in a new one if
   * there is none. No lock or connection is held during the call.
   *
   * @throws ProblemException 502 {@code provider-failed}, 504 {@code provider-timeout}: the next
   *     request retries with the same key, or with a new key if the attempt has ended. A rejection
   *     by the provider is not retryable. 422 for a URL that the provider cannot take
   */
  public PaymentRequestState.Result open(
      String tenant, String orderId, PaymentProvider provider, RequestPayment command) {
    return switch (requests.findOrBeginAttempt(
        tenant, orderId, provider, command.encodedFor(provider))) {
      case PaymentRequestState.Result result -> result;
      case PaymentRequestState.NotYetOpened toOpen -> send(tenant, toOpen, provider, command);
    };
  }

  private PaymentRequestState.Result send(
      String tenant,
      PaymentRequestState.NotYetOpened toOpen,
      PaymentProvider provider,
      RequestPayment command) {
    PaymentAttempt attempt = toOpen.attempt();
    boolean isStale = attempt.begunAt().plus(STALE_AFTER).isBefore(StoredInstant.now());
    ProviderOutcome<ProviderPayment> outcome =
        provider.open(
            new CheckoutRequest(
                attempt.idempotencyKey(),
                attempt.body(),
                attempt.begunAt(),
                toOpen.due().reference(),
                toOpen.due().expiresAt(),
                accounts.findOrCreate(provider.name()).installationId()));
    return switch (outcome) {
      case ProviderOutcome.Done<ProviderPayment>(ProviderPayment payment) ->
          requests.recordOpened(tenant, attempt.orderId(), attempt, payment, provider.canBeAsked());
      case ProviderOutcome.NotDone<ProviderPayment>(String reason, String detail) -> {
        requests.endRejected(attempt, reason);
        if (!isStale) {
          throw new RejectedByProviderException(reason, detail);
        }
        yield open(tenant, attempt.orderId(), provider, command);
      }
      case ProviderOutcome.Unknown<ProviderPayment> unknown -> {
        if (unknown.cause() == ProviderOutcome.Cause.REPLAYED_FAILURE) {
          // This key will never yield a link, and nobody can pay without the page's link.
          requests.endAfterReplayedFailure(attempt);
        }
        throw unknown.toProblem();
      }
    };
  }
}
