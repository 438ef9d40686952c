package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.justonce.application.TenantScope;
import org.justonce.order.authorization.AuthorizationStore;
import org.justonce.order.authorization.PaymentAuthorization;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.AuthorizationFact;
import org.justonce.order.value.AuthorizationStatus;
import org.justonce.order.value.Decision;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.ProviderTenants;
import org.justonce.platform.StoredInstant;

/**
 * Applies providers' reports about holds (money reserved on a card), once each and in any order. It
 * handles only orders with manual capture; the shop ends other holds itself. A "page" is the
 * provider's hosted checkout page on which the customer authorized the payment.
 *
 * <p>Transaction: mandatory. The order's row is locked first.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.MANDATORY)
public class AuthorizationService {

  private OrderStore orders;
  private AuthorizationStore store;
  private AuthorizationLifecycle lifecycle;
  private PaymentReversalStore reversals;
  private PaymentResolutionService resolutions;
  private ProviderTenants providerTenants;

  /** For the container. */
  public AuthorizationService() {}

  @Inject
  AuthorizationService(
      OrderStore orders,
      AuthorizationStore store,
      AuthorizationLifecycle lifecycle,
      PaymentReversalStore reversals,
      PaymentResolutionService resolutions,
      ProviderTenants providerTenants) {
    this.orders = orders;
    this.store = store;
    this.lifecycle = lifecycle;
    this.reversals = reversals;
    this.resolutions = resolutions;
    this.providerTenants = providerTenants;
  }

  /** Whether the order has manual capture, allows the provider, and no other order has the hold. */
  public boolean acceptsHolds(PaymentFact paymentFact) {
    return lockEligibleOrder(paymentFact).isPresent();
  }

  private Optional<Order> lockEligibleOrder(PaymentFact paymentFact) {
    return orders
        .lock(TenantScope.ALL, paymentFact.orderId())
        .filter(
            order ->
                order.isManualCapture()
                    && providerTenants
                        .rejectionFor(paymentFact.provider(), order.tenant())
                        .isEmpty())
        .filter(order -> store.findOrderId(paymentFact).orElse(order.id()).equals(order.id()));
  }

  /** Matches by reference, or else by page. A page may be paid again after a hold was released. */
  private List<PaymentAuthorization> matchingHolds(Order order, AuthorizationFact fact) {
    List<PaymentAuthorization> all = lifecycle.holdsOf(order);
    List<PaymentAuthorization> byReference =
        all.stream().filter(hold -> hold.matches(fact.payment())).toList();
    return !byReference.isEmpty()
        ? byReference
        : all.stream()
            .filter(hold -> hold.status().isActive() || hold.is(AuthorizationStatus.CAPTURED))
            .filter(hold -> hold.isFromCheckout(fact.payment().provider(), fact.pageId()))
            .toList();
  }

  /**
   * Records a hold, for an order that {@link #acceptsHolds}.
   *
   * @param fallbackPageId replaces a missing page id, unless a hold is on that page; may be null
   */
  public void recordHold(AuthorizationFact fact, String fallbackPageId, Arrival arrival) {
    Order order = lockEligibleOrder(fact.payment()).orElseThrow();
    List<PaymentAuthorization> holds = matchingHolds(order, fact);
    for (PaymentAuthorization hold : holds) {
      hold.updateFrom(fact);
      lifecycle.copyToOrder(order, hold);
    }
    if (holds.isEmpty()) {
      boolean usesFallback =
          fact.pageId() == null && matchingHolds(order, fact.withPageId(fallbackPageId)).isEmpty();
      PaymentAuthorization hold =
          store.add(usesFallback ? fact.withPageId(fallbackPageId) : fact, StoredInstant.now());
      // Only a provider's report proves a capture. keepsRefused() is true for its channels.
      Optional<Payment> reported =
          lifecycle.findPayment(hold).filter(payment -> payment.door().keepsRefused());
      reported.ifPresentOrElse(
          payment -> applyEarlyCapture(order, hold, payment),
          () -> lifecycle.attachOrRelease(order, hold, arrival));
    }
  }

  /**
   * Records that a hold ended without a capture, for an order that {@link #acceptsHolds}.
   *
   * @param isCancelled whether the provider reports the hold as cancelled rather than expired
   */
  public void end(AuthorizationFact fact, boolean isCancelled, Arrival arrival) {
    Order order = lockEligibleOrder(fact.payment()).orElseThrow();
    List<PaymentAuthorization> holds = matchingHolds(order, fact);
    if (holds.isEmpty()) {
      // Store the hold as ended, so that a late report of its authorization does not revive it.
      PaymentAuthorization endedHold = store.add(fact, StoredInstant.now());
      endedHold.end(isCancelled, StoredInstant.now());
      store.deleteReleaseRefund(endedHold);
    }
    holds.stream()
        .filter(hold -> hold.status().isActive())
        .forEach(hold -> lifecycle.end(order, hold, isCancelled, arrival));
  }

  /**
   * Links a payment to the hold on its page, even if the payment is already booked. Call it before
   * {@link OrderService#markPaid}. Requires {@link #acceptsHolds}.
   *
   * @param pageId null when the payment does not name its page
   * @param capturedAt null when the provider does not say
   * @param isPageOfOrder whether the page was opened for the order, which implies a hold of the
   *     order's total even if none was reported
   */
  public void linkCapture(
      PaymentFact paymentFact, String pageId, Instant capturedAt, boolean isPageOfOrder) {
    Order order = lockEligibleOrder(paymentFact).orElseThrow();
    List<PaymentAuthorization> holds =
        matchingHolds(order, new AuthorizationFact(paymentFact, pageId, null));
    if (holds.isEmpty() && isPageOfOrder) {
      PaymentFact heldPayment =
          new PaymentFact(
              paymentFact.provider(),
              paymentFact.providerRef(),
              order.id(),
              order.totalMinor(),
              order.currency());
      holds =
          List.of(store.add(new AuthorizationFact(heldPayment, pageId, null), StoredInstant.now()));
    }
    for (PaymentAuthorization hold : holds) {
      if (!hold.is(AuthorizationStatus.CAPTURED)) {
        hold.setCaptureDetails(paymentFact.providerRef(), capturedAt);
        lifecycle.findPayment(hold).ifPresent(payment -> applyEarlyCapture(order, hold, payment));
      }
    }
  }

  /** Handles a capture that was booked before its hold was known, perhaps as an amount mismatch. */
  private void applyEarlyCapture(Order order, PaymentAuthorization hold, Payment payment) {
    PaymentFact paymentFact = payment.factFor(order);
    lifecycle.markCaptured(order, hold, paymentFact);
    if (OrderProblem.AMOUNT_MISMATCH.code().equals(payment.reason())
        && payment.isFor(order.id())
        && order.canAccept(paymentFact)
        && AuthorizationLifecycle.isPartialCapture(order, hold, paymentFact)) {
      reversals.reopenUnlessRefunded(payment);
      orders.flush();
      resolutions.apply(
          payment.id(),
          order.id(),
          null,
          true,
          new Decision(
              PaymentReversalStore.PROVIDER_ACTOR_PREFIX + paymentFact.provider(),
              "It was captured from the order's authorization."));
    }
    lifecycle.releaseUnneeded(order);
  }

  /** Returns true, and records it, if the reported refund is really the release of a hold. */
  public boolean tryMatchRelease(PaymentReversalFact refund) {
    return !refund.change().isDispute()
        && refund.details().occurredAt() != null
        && holdOf(refund.payment()).filter(hold -> store.tryMatchRelease(hold, refund)).isPresent();
  }

  /** Whether the payment's reference belongs to a hold that is not known to have ended. */
  public boolean hasActiveHold(PaymentFact paymentFact) {
    return holdOf(paymentFact).filter(hold -> hold.status().isActive()).isPresent();
  }

  private Optional<PaymentAuthorization> holdOf(PaymentFact paymentFact) {
    return store
        .findOrderId(paymentFact)
        .flatMap(id -> orders.lock(TenantScope.ALL, id))
        .flatMap(
            order ->
                lifecycle.holdsOf(order).stream()
                    .filter(hold -> hold.matches(paymentFact))
                    .findFirst());
  }
}
