package org.justonce.provider;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.justonce.payment.hold.AuthorizationSnapshot;

/**
 * The calls that capture and release authorization holds at one provider. Failures are thrown as by
 * {@link ProviderProtocol#open}.
 */
public interface ProviderAuthorizations {

  /**
   * Captures the hold, or returns the earlier capture with the same idempotency key, {@link
   * ProviderKeyFormat#ofCapture}.
   *
   * @return the payment event, with the hold's {@code paymentId}; empty for a pending capture
   */
  Optional<WebhookResult.Verified> capture(AuthorizationSnapshot hold)
      throws IOException, TimeoutException, InterruptedException;

  /** Releases the hold. Also returns normally if the hold was already released or captured. */
  void release(AuthorizationSnapshot hold)
      throws IOException, TimeoutException, InterruptedException;
}
