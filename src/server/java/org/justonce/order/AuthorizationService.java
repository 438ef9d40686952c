package org.justonce.order;

import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.justonce.container.NodeSingleton;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.ProviderTenants;
import org.justonce.payment.ResolutionAction;
import org.justonce.payment.hold.AuthorizationFact;
import org.justonce.payment.hold.AuthorizationStatus;
import org.justonce.payment.hold.AuthorizationStore;
import org.justonce.payment.hold.PaymentAuthorization;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.sql.StoredInstant;

/**
 * Applies providers' reports about holds (money reserved on a card), once each and in any order. It
 * handles only orders with manual capture; the shop ends other holds itself. A "page" is the
 * provider's hosted checkout page on which the customer authorized the payment.
 *
 * <p>Transaction: the caller's. The order's row is locked first.
 */
@NodeSingleton
public record AuthorizationService(
    OrderStore orders,
    ReceiptLocks locks,
    AuthorizationStore store,
    AuthorizationLifecycle lifecycle,
    Allocations allocations,
    ReceiptBookkeeper bookkeeper,
    ProviderTenants providerTenants) {

  @Inject
  public AuthorizationService {}

  /** Whether the order has manual capture, allows the provider, and no other order has the hold. */
  public boolean acceptsHolds(PaymentFact money) {
    return lockEligibleOrder(money).isPresent();
  }

  private Optional<Order> lockEligibleOrder(PaymentFact money) {
    return orders
        .lock(money.orderId())
        .filter(
            order ->
                order.isManualCapture()
                    && providerTenants.rejectionFor(money.provider(), order.tenant()).isEmpty())
        .filter(order -> !isHoldOfOtherOrder(money, order));
  }

  /** A hold that no order tracks is stored with an empty order id. */
  private boolean isHoldOfOtherOrder(PaymentFact money, Order order) {
    return store.findOrderId(money).stream()
        .anyMatch(id -> !id.isEmpty() && !id.equals(order.id()));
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
   * @param likelyPageId the caller's guess at the checkout page, or null. It is stored if the
   *     report names no page and no other hold is on that one.
   */
  public void recordHold(AuthorizationFact fact, String likelyPageId, Arrival arrival) {
    Order order = lockEligibleOrder(fact.payment()).orElseThrow();
    List<PaymentAuthorization> holds = matchingHolds(order, fact);
    for (PaymentAuthorization hold : holds) {
      hold.updateFrom(fact);
      lifecycle.copyToOrder(order, hold);
    }
    if (holds.isEmpty()) {
      boolean takesLikelyPage =
          fact.pageId() == null && matchingHolds(order, fact.withPageId(likelyPageId)).isEmpty();
      PaymentAuthorization hold =
          store.add(takesLikelyPage ? fact.withPageId(likelyPageId) : fact, StoredInstant.now());
      // Only a provider's report proves a capture.
      Optional<Payment> reported =
          lifecycle.findPayment(hold).filter(payment -> !payment.lacksProviderReport());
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
      dismissUncaptured(order, endedHold, arrival);
      lifecycle.deleteReleaseRefund(endedHold);
    }
    for (PaymentAuthorization hold : holds) {
      if (hold.status().isActive()) {
        dismissUncaptured(order, hold, arrival);
        lifecycle.end(order, hold, isCancelled, arrival);
      }
    }
  }

  /** Dismisses the unconfirmed payment that was only this hold, which has ended uncaptured. */
  private void dismissUncaptured(Order order, PaymentAuthorization hold, Arrival arrival) {
    String paymentId = lifecycle.findUnconfirmedPayment(order, hold).map(Payment::id).orElse(null);
    if (paymentId != null) {
      LockedReceipt receipt = locks.lock(paymentId);
      Payment payment = receipt.payment(paymentId);
      receipt.markUnconfirmed(payment);
      allocations.takeFromOrder(receipt, payment, order, "not-captured", arrival);
      receipt.end(
          payment,
          ResolutionAction.DISMISS,
          Decision.byProvider(
              payment.provider(), "Its authorization has ended without a capture."));
      bookkeeper.book(receipt, arrival);
    }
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
      PaymentFact money, String pageId, Instant capturedAt, boolean isPageOfOrder) {
    Order order = lockEligibleOrder(money).orElseThrow();
    List<PaymentAuthorization> holds =
        matchingHolds(order, new AuthorizationFact(money, pageId, null));
    if (holds.isEmpty() && isPageOfOrder) {
      PaymentFact heldPayment =
          new PaymentFact(
              money.provider(),
              money.providerRef(),
              order.id(),
              order.totalMinor(),
              order.currency());
      holds =
          List.of(store.add(new AuthorizationFact(heldPayment, pageId, null), StoredInstant.now()));
    }
    for (PaymentAuthorization hold : holds) {
      if (!hold.is(AuthorizationStatus.CAPTURED)) {
        hold.setCaptureDetails(money.providerRef(), capturedAt);
        lifecycle
            .findPayment(hold)
            .filter(payment -> !payment.isUnconfirmed() || payment.hasAmountOf(money))
            .ifPresent(payment -> applyEarlyCapture(order, hold, payment));
      }
    }
  }

  /** Handles a capture that was booked before its hold was known, perhaps as an amount mismatch. */
  private void applyEarlyCapture(Order order, PaymentAuthorization hold, Payment found) {
    PaymentFact capture = found.factFor(order.id());
    // This may delete a refund that only released the uncaptured amount. So both branches below
    // book the receipt; writeOffUncaptured does that itself.
    lifecycle.markCaptured(order, hold, capture);
    LockedReceipt receipt = locks.lock(found.id());
    Payment payment = receipt.payment(found.id());
    boolean isPartial =
        payment.isFor(order.id()) && AuthorizationLifecycle.isPartialCapture(order, hold, capture);
    if (isPartial && payment.isAppliedTo(order.id())) {
      allocations.writeOffUncaptured(receipt, order, hold, capture.amountMinor());
    } else {
      receipt.updateStatuses();
      if (isPartial && wasRejectedOnlyForItsAmount(receipt.current(), payment, order)) {
        Decision decision =
            Decision.byProvider(
                capture.provider(), "It was captured from the order's authorization.");
        allocations.allocate(
            receipt,
            payment,
            0,
            order,
            AmountRule.ACCEPT_DIFFERENCE,
            decision,
            new Arrival(payment.channel(), null, null));
      }
      bookkeeper.book(receipt, Arrival.byNobody());
    }
    lifecycle.releaseUnneeded(order);
  }

  private boolean wasRejectedOnlyForItsAmount(Receipt receipt, Payment payment, Order order) {
    return order.isWaiting()
        && PaymentProblem.AMOUNT_MISMATCH.code().equals(payment.reason())
        && payment.rejectionOf(ResolutionAction.APPLY).isEmpty()
        && receipt.refusalToUse(payment.id()).isEmpty()
        && allocations
            .check(order, payment.factFor(order.id()), AmountRule.ACCEPT_DIFFERENCE)
            .isEmpty();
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
  public void endUntracked(PaymentFact money, AuthorizationStatus finalStatus) {
    store.addUntracked(money, finalStatus);
  }

  /** Whether the payment's reference belongs to a hold that is not known to have ended. */
  public boolean hasActiveHold(PaymentFact money) {
    return holdOf(money).filter(hold -> hold.status().isActive()).isPresent();
  }

  private Optional<PaymentAuthorization> holdOf(PaymentFact money) {
    return store.findOrderId(money).flatMap(orders::lock).stream()
        .flatMap(order -> lifecycle.holdsOf(order).stream())
        .filter(hold -> hold.matches(money))
        .findFirst();
  }
}
