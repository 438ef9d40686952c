package org.justonce.provider;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.justonce.refund.RefundRequest;

/**
 * The adapter for one kind of payment provider. Only the adapter's package calls the provider.
 *
 * <p>To add a provider, copy the package {@code provider.stripe}, or {@code provider.generic} if
 * the provider needs no library. Implement this interface as an {@code ApplicationScoped} bean,
 * which {@link PaymentProviders} finds by itself, and extend {@code ProviderProtocolContract} in
 * the tests.
 *
 * <p>An adapter translates, and does nothing else: it stores nothing, does not retry, and sends
 * through {@link ProviderHttp}. Each call ends in one of three ways:
 *
 * <ul>
 *   <li><b>done</b>: it returns;
 *   <li><b>not done</b>, now or later under this key: {@link RejectedByProviderException};
 *   <li><b>unknown</b>: any other exception; {@link ProviderStatusException} for an HTTP status.
 *       When in doubt, report an unknown outcome. The call is then repeated under the same key.
 * </ul>
 *
 * <p>One bean serves all configured providers of its kind, from many threads. Transaction: none is
 * active during a call.
 */
public interface ProviderProtocol {

  /** The value of the setting {@code type} that selects this adapter. */
  String type();

  /**
   * Configures the adapter for its providers. It is called once, before the adapter is used.
   *
   * @throws IllegalArgumentException when a setting is wrong; the message names it, not its value
   */
  void configure(Collection<ProviderSettings> providers, Duration maxSignatureAge);

  /** Whether this provider's settings suffice to create checkout pages and make refunds. */
  boolean opensPayments(ProviderSettings provider);

  /** Whether a payment must have a URL to which the customer returns. */
  default boolean needsReturnUrl() {
    return false;
  }

  /**
   * Encodes a valid return or cancel URL for the provider; empty if the provider cannot take it.
   */
  default Optional<String> encodeReturnUrl(String url) {
    return Optional.of(url);
  }

  /** Opens a payment page, or returns the one that was opened before under the request's key. */
  ProviderPayment open(ProviderSettings provider, CheckoutRequest request)
      throws IOException, TimeoutException, InterruptedException;

  /** Makes a refund, or returns the earlier refund with the same idempotency key. */
  ProviderRefund refund(ProviderSettings provider, RefundRequest refund)
      throws IOException, TimeoutException, InterruptedException;

  /**
   * Checks a webhook's signature, and translates it into a provider-neutral JSON event, which
   * {@link PaymentEventReader} reads. Each delivery of one event must give the same id and text. A
   * webhook carries one event, and gets 200 with a JSON body: set the provider up to send no
   * batches.
   *
   * @param provider the name in the webhook's path
   * @param headers returns all values of the request header with a given name
   * @throws org.justonce.platform.ProblemException 400 when a header cannot be used
   */
  WebhookResult readWebhook(String provider, Function<String, List<String>> headers, byte[] body);

  /** The lookups that make up for lost webhooks; empty if the provider has none. */
  Optional<ProviderLookups> lookups(ProviderSettings provider);

  /** The calls that capture and release authorization holds; empty if they are unavailable. */
  default Optional<ProviderAuthorizations> authorizations(ProviderSettings provider) {
    return Optional.empty();
  }

  /**
   * Whether payments and their events are tagged with this deployment's id ({@link
   * PaymentEventReader#INSTALLATION}), because other applications may use the same account. Payment
   * references must then be unique across accounts.
   */
  default boolean marksPayments() {
    return false;
  }

  /** Whether the provider may report the release of a hold's uncaptured money as a refund. */
  default boolean reportsReleasesAsRefunds() {
    return false;
  }

  /** Returns {@code live} or {@code test}; empty when the settings do not show the mode. */
  default Optional<String> mode(ProviderSettings provider) {
    return Optional.empty();
  }

  /** Validates a payment reference that an operator entered; returns the error, if any. */
  default Optional<String> referenceError(String providerRef) {
    return Optional.empty();
  }
}
