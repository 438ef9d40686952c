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
import org.justonce.order.receipt.Receipt;
import org.justonce.order.value.AmountRule;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.AuthorizationFact;
import org.justonce.order.value.AuthorizationStatus;
import org.justonce.order.value.Decision;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.ProviderTenants;
import org.justonce.order.value.ResolutionAction;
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
  private PaymentStore payments;
  private AuthorizationStore store;
  private AuthorizationLifecycle lifecycle;
  private Allocations allocations;
  private Claims claims;
  private ReceiptBookkeeper bookkeeper;
  private ProviderTenants providerTenants;

  /** For the container. */
  public AuthorizationService() {}

  @Inject
  AuthorizationService(
      OrderStore orders,
      PaymentStore payments,
      AuthorizationStore store,
      AuthorizationLifecycle lifecycle,
      Allocations allocations,
      Claims claims,
      ReceiptBookkeeper bookkeeper,
      ProviderTenants providerTenants) {
    this.orders = orders;
    this.payments = payments;
    this.store = store;
    this.lifecycle = lifecycle;
    this.allocations = allocations;
    this.claims = claims;
    this.bookkeeper = bookkeeper;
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
        .filter(
            order ->
                store.findOrderId(paymentFact).stream()
                    .allMatch(id -> id.isEmpty() || id.equals(order.id())));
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
      // Only a provider's report proves a capture.
      Optional<Payment> reported =
          lifecycle.findPayment(hold).filter(payment -> !payment.mayBeUnconfirmedClaim());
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
      dismissClaim(order, endedHold, arrival);
      lifecycle.deleteReleaseRefund(endedHold);
    }
    for (PaymentAuthorization hold : holds) {
      if (hold.status().isActive()) {
        dismissClaim(order, hold, arrival);
        lifecycle.end(order, hold, isCancelled, arrival);
      }
    }
  }

  private void dismissClaim(Order order, PaymentAuthorization hold, Arrival arrival) {
    lifecycle
        .findClaim(order, hold)
        .ifPresent(claim -> claims.dismissUncaptured(claim, order, arrival));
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
        lifecycle
            .findPayment(hold)
            .filter(payment -> !payment.isUnconfirmedClaim() || payment.hasAmountOf(paymentFact))
            .ifPresent(payment -> applyEarlyCapture(order, hold, payment));
      }
    }
  }

  /** Handles a capture that was booked before its hold was known, perhaps as an amount mismatch. */
  private void applyEarlyCapture(Order order, PaymentAuthorization hold, Payment payment) {
    PaymentFact capture = payment.factFor(order);
    lifecycle.markCaptured(order, hold, capture);
    // That may have deleted a refund, which was really the release of the uncaptured amount.
    bookkeeper.book(payment.id(), Arrival.byNobody());
    Receipt receipt = payments.receipts().of(payment.id());
    boolean isPartial =
        payment.isFor(order.id()) && AuthorizationLifecycle.isPartialCapture(order, hold, capture);
    if (isPartial && payment.isAppliedTo(order)) {
      bookkeeper.removeRelease(hold);
      allocations.writeOffUncaptured(order, capture.amountMinor());
    } else if (isPartial
        && order.isWaiting()
        && OrderProblem.AMOUNT_MISMATCH.code().equals(payment.reason())
        && payment
            .refusalTo(ResolutionAction.APPLY)
            .or(() -> receipt.refusalToUse(payment.id()))
            .or(() -> allocations.check(order, capture, AmountRule.ACCEPT_DIFFERENCE))
            .isEmpty()) {
      Decision decision =
          Decision.byProvider(
              capture.provider(), "It was captured from the order's authorization.");
      allocations.allocate(
          receipt,
          payment,
          order,
          AmountRule.ACCEPT_DIFFERENCE,
          decision,
          Arrival.byOperator(decision.operator()));
      bookkeeper.rebook(receipt, Arrival.byNobody());
    }
    lifecycle.releaseUnneeded(order);
  }

  /** Returns true, and records it, if the reported refund is really the release of a hold. */
  public boolean tryMatchRelease(PaymentReversalFact refund) {
    return refund.mayBeRelease()
        && store
            .lockUntracked(refund.payment())
            .or(() -> holdOf(refund.payment()))
            .filter(hold -> store.tryMatchRelease(hold, refund))
            .isPresent();
  }

  /** Records how a hold has ended that no order here tracks, and does nothing for a known hold. */
  public void endUntracked(PaymentFact paymentFact, AuthorizationStatus finalStatus) {
    store.addUntracked(paymentFact, finalStatus);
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
