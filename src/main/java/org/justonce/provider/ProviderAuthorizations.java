package org.justonce.provider;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.justonce.order.value.AuthorizationRequest;

/**
 * How one provider captures and releases the money that it holds. Failures are thrown as by {@link
 * ProviderProtocol#open}.
 */
public interface ProviderAuthorizations {

  /**
   * Captures, or returns what was captured before under its key, {@link ProviderKeys#ofCapture}.
   *
   * @return the event of the money, with the hold's {@code paymentId}; empty while it is pending
   */
  Optional<Callback.Genuine> capture(AuthorizationRequest hold)
      throws IOException, TimeoutException, InterruptedException;

  /** Returns when the provider holds nothing any more, also if the money was captured. */
  void release(AuthorizationRequest hold)
      throws IOException, TimeoutException, InterruptedException;
}
