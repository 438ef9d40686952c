package org.justonce.provider;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.justonce.order.value.AuthorizationRequest;

/**
 * What one provider can be asked about its payments. Each result comes with the event that a
 * webhook would have brought. Failures are thrown as by {@link ProviderProtocol#open}.
 */
public interface ProviderLookups {

  /** How a payment page stands. */
  enum PageState {
    OPEN,
    PROCESSING,
    AUTHORIZED,
    PAID,
    ENDED
  }

  /** A payment page, and unless it is open the event that says so. */
  record Page(PageState state, Optional<Callback.Genuine> event) {
    public static final Page OPEN = new Page(PageState.OPEN, Optional.empty());
    public static final Page PENDING = new Page(PageState.PROCESSING, Optional.empty());

    public Page(PageState state, Callback.Genuine event) {
      this(state, Optional.of(event));
    }
  }

  /**
   * Some of the provider's events, the oldest first.
   *
   * @param cursor where to go on when they are taken, up to 512 characters
   * @param hasMore whether to go on at once
   */
  record Events(List<Callback.Genuine> events, String cursor, boolean hasMore) {}

  /** Looks up the payment that was opened under this id. */
  Page page(String orderId, String paymentId)
      throws IOException, TimeoutException, InterruptedException;

  /**
   * Looks up a hold. Its events name its {@code paymentId}, and its end is {@link
   * PaymentEventReader#AUTHORIZATION_ENDED}. While its capture is pending it has no event.
   */
  Page authorization(AuthorizationRequest hold)
      throws IOException, TimeoutException, InterruptedException;

  /** Makes a page unpayable if it is still open; false when the provider cannot do that. */
  boolean cancel(String paymentId) throws IOException, TimeoutException, InterruptedException;

  /** An event for each refund of a payment, as it stands now. */
  List<Callback.Genuine> refunds(String providerRef)
      throws IOException, TimeoutException, InterruptedException;

  /** Whether the provider lists its events. */
  boolean listsEvents();

  /**
   * The next events; only if it {@link #listsEvents}.
   *
   * @param cursor of the call before; at first the epoch second at which to begin
   * @param until later events are left to their webhooks for now
   */
  Events events(String cursor, Instant until)
      throws IOException, TimeoutException, InterruptedException;
}
