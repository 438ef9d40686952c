package org.justonce.provider;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.justonce.payment.hold.AuthorizationSnapshot;

/**
 * The calls that look up payments, refunds and events at one provider. Each result comes with the
 * event that a webhook would have delivered. Failures are thrown as by {@link
 * ProviderProtocol#open}.
 */
public interface ProviderLookups {

  /** The state of a checkout session or authorization hold. ENDED means ended without payment. */
  enum PaymentState {
    OPEN,
    PROCESSING,
    AUTHORIZED,
    PAID,
    ENDED
  }

  /** The state that a lookup found, and the event that reports this state if there is one. */
  record PaymentLookup(PaymentState state, Optional<WebhookResult.Verified> event) {
    public static final PaymentLookup OPEN = new PaymentLookup(PaymentState.OPEN, Optional.empty());
    public static final PaymentLookup PROCESSING =
        new PaymentLookup(PaymentState.PROCESSING, Optional.empty());

    public PaymentLookup(PaymentState state, WebhookResult.Verified event) {
      this(state, Optional.of(event));
    }
  }

  /**
   * A batch of the provider's events, oldest first.
   *
   * @param cursor where to continue after this batch is processed, up to 512 characters
   * @param hasMore whether another batch can be read immediately
   */
  record Events(List<WebhookResult.Verified> events, String cursor, boolean hasMore) {}

  /**
   * The refunds that have the uncaptured amount of a partial capture.
   *
   * @param releaseRef the id of the one that only released that amount; null for none
   * @param realRefunds an event for each other one
   */
  record ReleaseLookup(String releaseRef, List<WebhookResult.Verified> realRefunds) {}

  /** Looks up the checkout session (the provider's hosted payment page) with this id. */
  PaymentLookup lookUpCheckout(String orderId, String paymentId)
      throws IOException, TimeoutException, InterruptedException;

  /**
   * Looks up an authorization. The event has the hold's {@code paymentId}. An ended hold yields
   * {@link PaymentEventReader#AUTHORIZATION_ENDED}, and a pending capture yields no event.
   */
  PaymentLookup lookUpHold(AuthorizationSnapshot hold)
      throws IOException, TimeoutException, InterruptedException;

  /** Tells a captured hold's release from its refunds; empty if the provider does not say. */
  default Optional<ReleaseLookup> lookUpRelease(AuthorizationSnapshot hold)
      throws IOException, TimeoutException, InterruptedException {
    return Optional.empty();
  }

  /** Looks up a {@link MovementTime#lookupRef}; empty if the provider has booked no money yet. */
  default Optional<Instant> timeOfMovement(String lookupRef)
      throws IOException, TimeoutException, InterruptedException {
    return Optional.empty();
  }

  /** Makes an open checkout session unpayable; false when the provider cannot do that. */
  boolean cancel(String paymentId) throws IOException, TimeoutException, InterruptedException;

  /** Returns an event with the current status of each refund of a payment. */
  List<WebhookResult.Verified> refunds(String providerRef)
      throws IOException, TimeoutException, InterruptedException;

  /** Whether the provider has an event list that {@link #events} can poll. */
  boolean listsEvents();

  /**
   * Reads the next batch of events. Requires {@link #listsEvents}.
   *
   * @param cursor the previous batch's cursor, or for the first batch the epoch second to start at
   * @param until the cut-off; later events are left to their webhooks for now
   */
  Events events(String cursor, Instant until)
      throws IOException, TimeoutException, InterruptedException;
}
