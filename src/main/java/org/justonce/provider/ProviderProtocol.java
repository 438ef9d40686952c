package org.justonce.provider;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.justonce.order.DueResult;
import org.justonce.order.RefundRequest;

/**
 * How payment providers of one kind are spoken to: a bean for each kind, named by the setting
 * {@code type}. What a provider tells is handed on in the words of our own events.
 */
interface ProviderProtocol {

  /** The value of the setting {@code type}. */
  String type();

  /**
   * Takes the settings of its providers; called once, before anything else.
   *
   * @param tolerance how old a callback may be
   * @throws IllegalArgumentException when a setting is wrong; the message names it, not its value
   */
  void begin(Collection<ProviderSettings> providers, Duration tolerance);

  /** Whether this provider opens payments, and makes refunds. */
  boolean opensPayments(ProviderSettings provider);

  /** Whether a payment must have an address to which the customer returns. */
  default boolean needsReturnUrl() {
    return false;
  }

  /**
   * Opens the payment of an attempt, or learns which one was opened before under its key.
   *
   * @param attempt says what is asked for
   * @param due the order as it is now. But for the amount it is so at each try
   * @param installation the mark by which this installation knows its payments again
   * @throws RefusedByProviderException when it surely opens none under this key
   * @throws IOException when nobody knows whether it has
   * @throws TimeoutException likewise
   */
  ProviderPayment open(
      ProviderSettings provider, PaymentAttempt attempt, DueResult.Due due, String installation)
      throws IOException, TimeoutException, InterruptedException;

  /**
   * Whether others may use the same account, so that our payments carry a mark. Its references are
   * then unique across accounts.
   */
  default boolean marksPayments() {
    return false;
  }

  /** What the provider can be asked; empty for nothing. */
  Optional<ProviderLookups> lookups(ProviderSettings provider);

  /** {@code live} or {@code test}; empty when nothing tells. */
  default Optional<String> mode(ProviderSettings provider) {
    return Optional.empty();
  }

  /** Why the provider's events will never call a payment so; empty when they may. */
  default Optional<String> faultOfReference(String providerRef) {
    return Optional.empty();
  }

  /** Sends a refund under its key, which never changes. Failures are thrown as by {@link #open}. */
  ProviderRefund refund(ProviderSettings provider, RefundRequest refund)
      throws IOException, TimeoutException, InterruptedException;

  /**
   * Tells whether a callback comes from its provider, and what it says.
   *
   * @param provider the name in its path, whoever has that
   * @param headers all values that the request has for a name
   * @throws org.justonce.platform.ProblemException 400 when a header cannot be used
   */
  Callback read(String provider, Function<String, List<String>> headers, byte[] body);
}
