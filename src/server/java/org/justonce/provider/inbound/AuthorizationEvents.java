package org.justonce.provider.inbound;

import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.justonce.container.NodeSingleton;
import org.justonce.order.AuthorizationService;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.hold.AuthorizationFact;
import org.justonce.payment.hold.AuthorizationStatus;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.platform.Database;
import org.justonce.provider.PaymentEvent;
import org.justonce.provider.PaymentEventReader;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.checkout.CheckoutSessionStore;

/** Applies providers' events to card authorization holds, in the caller's transaction. */
@NodeSingleton
public record AuthorizationEvents(
    AuthorizationService authorizations,
    CheckoutSessionStore checkouts,
    PaymentProviders providers,
    Database database) {

  @Inject
  public AuthorizationEvents {}

  /** Whether the order uses manual capture, and the provider supports authorization holds. */
  private boolean usesManualCapture(PaymentFact payment) {
    return providers.find(payment.provider()).filter(PaymentProvider::holds).isPresent()
        && authorizations.acceptsHolds(payment);
  }

  /** Applies the event. Returns false, and changes nothing, unless manual capture is used. */
  boolean tryApply(PaymentEvent.OfHold event, Arrival arrival) {
    if (!usesManualCapture(event.fact().payment())) {
      return false;
    }
    switch (event) {
      case PaymentEvent.Authorized(AuthorizationFact fact) -> {
        recordHold(fact, arrival);
        linkEarlierCaptures(fact.payment());
      }
      case PaymentEvent.AuthorizationEnded(AuthorizationFact fact, boolean isCancelled) ->
          authorizations.end(fact, isCancelled, arrival);
    }
    return true;
  }

  private void recordHold(AuthorizationFact fact, Arrival arrival) {
    PaymentFact payment = fact.payment();
    List<String> checkoutIds = checkouts.pageIdsOf(payment.orderId(), payment.provider());
    String likelyCheckoutId =
        checkoutIds.contains(payment.providerRef())
            ? payment.providerRef()
            : checkoutIds.size() == 1 ? checkoutIds.get(0) : null;
    authorizations.recordHold(fact, likelyCheckoutId, arrival);
    Optional.ofNullable(fact.pageId() == null ? likelyCheckoutId : fact.pageId())
        .ifPresent(
            pageId -> checkouts.recordAuthorized(payment.orderId(), payment.provider(), pageId));
  }

  /**
   * The hold's capture may have been reported first, and under another reference. If a restore has
   * lost the order's checkout page, only the hold tells that this payment is a capture.
   */
  private void linkEarlierCaptures(PaymentFact hold) {
    String sql =
        """
        SELECT raw_event FROM payment WHERE claimed_order_id = ? AND provider = ?
        AND door = 'CALLBACK' AND amount_minor IS NOT NULL AND raw_event IS NOT NULL""";
    for (String body :
        database.read(sql, row -> row.getString(1), hold.orderId(), hold.provider())) {
      linkCapture(PaymentEventReader.ofCallback(hold.provider(), body), body, () -> false);
    }
  }

  /**
   * Links a payment to the hold that it captures, before the payment is booked. Only an event with
   * a hosted checkout page's id or a capture time is considered, so other payments cost no query.
   */
  void linkCapture(PaymentEvent event, String body, BooleanSupplier isTaggedByThisDeployment) {
    if (event instanceof PaymentEvent.Settled settled
        && (body.contains("paymentId") || body.contains(PaymentEventReader.MADE_AT))
        && usesManualCapture(settled.fact())) {
      PaymentFact payment = settled.fact();
      String pageId = PaymentEventReader.page(body).orElse(null);
      boolean isOurCheckout =
          pageId == null
              ? isTaggedByThisDeployment.getAsBoolean()
              : checkouts.pageIdsOf(payment.orderId(), payment.provider()).contains(pageId);
      authorizations.linkCapture(
          payment, pageId, PaymentEventReader.madeAt(body).orElse(null), isOurCheckout);
    }
  }

  /**
   * Records the end of a hold that no order here tracks, so that its release does not count as a
   * refund. Call it after the event was offered to its order. Other events cost no query.
   */
  void recordUntrackedEnd(PaymentEvent event, String body) {
    switch (event) {
      case PaymentEvent.AuthorizationEnded(AuthorizationFact fact, boolean isCancelled) ->
          endUntracked(
              fact.payment(),
              isCancelled ? AuthorizationStatus.RELEASED : AuthorizationStatus.LAPSED);
      case PaymentEvent.Settled(PaymentFact fact) when body.contains(PaymentEventReader.MADE_AT) ->
          endUntracked(fact, AuthorizationStatus.CAPTURED);
      case PaymentEvent.Settled _,
          PaymentEvent.Authorized _,
          PaymentEvent.Processing _,
          PaymentEvent.Incomplete _,
          PaymentEvent.Ended _,
          PaymentEvent.GivenBack _,
          PaymentEvent.Unknown _ -> {}
    }
  }

  private void endUntracked(PaymentFact payment, AuthorizationStatus finalStatus) {
    if (providers
        .find(payment.provider())
        .filter(PaymentProvider::reportsReleasesAsRefunds)
        .isPresent()) {
      authorizations.endUntracked(payment, finalStatus);
    }
  }

  /** Tries to match a reported refund to the release of uncaptured money; false for a real one. */
  boolean tryMatchRelease(PaymentReversalFact refund) {
    return authorizations.tryMatchRelease(refund);
  }

  /** Whether the payment's reference belongs to a hold that is not known to have ended. */
  boolean hasActiveHold(PaymentFact payment) {
    return authorizations.hasActiveHold(payment);
  }
}
