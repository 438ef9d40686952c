package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import org.justonce.business.AmountFormat;
import org.justonce.business.Refusal;
import org.justonce.business.TenantScope;
import org.justonce.metrics.Outcome;
import org.justonce.order.command.CapturePayment;
import org.justonce.order.plan.Plan;
import org.justonce.payment.Arrival;
import org.justonce.payment.hold.AuthorizationSnapshot;
import org.justonce.payment.hold.AuthorizationStatus;
import org.justonce.payment.hold.PaymentAuthorization;
import org.justonce.sql.StoredInstant;

/**
 * Records capture requests in the caller's transaction, and decides which capture or release is
 * sent to the provider of an authorization hold. Each method locks the order first. An order is
 * "waiting" while it is open and unpaid. {@code Arrival.byNobody()} marks an automatic change.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.REQUIRES_NEW)
public class CaptureService {

  private OrderStore orders;
  private AuthorizationLifecycle lifecycle;
  private Event<Outcome> outcomeMetrics;

  /** For the container. */
  public CaptureService() {}

  @Inject
  CaptureService(
      OrderStore orders, AuthorizationLifecycle lifecycle, Event<Outcome> outcomeMetrics) {
    this.orders = orders;
    this.lifecycle = lifecycle;
    this.outcomeMetrics = outcomeMetrics;
  }

  /**
   * Requests the order's only capture. A repeated request for the same amount changes nothing.
   *
   * <p>Rejected: 404 {@code order-not-found}; 409 {@code capture-conflict}; 422 {@code
   * capture-too-high}. Transaction: required.
   */
  @Transactional
  public ChangeResult capture(
      TenantScope tenant, String orderId, CapturePayment command, Arrival arrival) {
    return plan(tenant, orderId, command, arrival).execute();
  }

  /** Plans {@link #capture}. The held amount that is not captured is at risk. */
  @Transactional(Transactional.TxType.MANDATORY)
  public Plan<ChangeResult> plan(
      TenantScope tenant, String orderId, CapturePayment command, Arrival arrival) {
    Order order = orders.lock(tenant, orderId).orElse(null);
    if (order == null) {
      return Plan.rejected(OrderProblem.notFound(orderId), ChangeResult.Refused::new);
    }
    PaymentAuthorization hold =
        lifecycle.holdsOf(order).stream().filter(order::isCurrentHold).findFirst().orElse(null);
    if (hold == null) {
      return conflict("No payment of the order is authorized.");
    }
    long heldMinor = hold.asPayment().amountMinor();
    long captureMinor = command.amountToCapture(heldMinor);
    if (hold.hasCaptureAmount(captureMinor)) {
      return Plan.repeated(
          () -> {
            outcomeMetrics.fire(DuplicateRequest.CAPTURE_ALREADY_REQUESTED);
            return new ChangeResult.Changed(orders.view(order), true);
          });
    }
    if (captureMinor > heldMinor) {
      return Plan.rejected(
          new Refusal(
              OrderProblem.CAPTURE_TOO_HIGH,
              "At most %s can be captured."
                  .formatted(AmountFormat.of(heldMinor, order.currency()))),
          ChangeResult.Refused::new);
    }
    if (!hold.is(AuthorizationStatus.HELD) || !lifecycle.needs(order, hold)) {
      return conflict(
          hold.snapshot().captureMinor() > 0
              ? "The order already has a capture of %s."
                  .formatted(AmountFormat.of(hold.snapshot().captureMinor(), order.currency()))
              : "The order's authorization is " + hold.status() + ".");
    }
    if (hasExpired(hold)) {
      return conflict("The order's authorization has lapsed.");
    }
    long uncapturedMinor = heldMinor - captureMinor;
    return Plan.of(
        order.riskOf(order.effectOf(captureMinor, uncapturedMinor), captureMinor, uncapturedMinor),
        () -> {
          lifecycle.requestCapture(order, hold, captureMinor, arrival);
          orders.flush();
          return new ChangeResult.Changed(orders.view(order), false);
        });
  }

  private static Plan<ChangeResult> conflict(String detail) {
    return Plan.rejected(
        new Refusal(OrderProblem.CAPTURE_CONFLICT, detail), ChangeResult.Refused::new);
  }

  private static boolean hasExpired(PaymentAuthorization hold) {
    return !hold.expiresAt().isAfter(StoredInstant.now());
  }

  /** The holds of an order at a provider that have not ended, oldest first. */
  public List<AuthorizationSnapshot> activeHolds(String orderId, String provider) {
    return orders.lock(orderId).map(lifecycle::holdsOf).orElse(List.of()).stream()
        .filter(hold -> hold.status().isActive() && hold.asPayment().provider().equals(provider))
        .map(PaymentAuthorization::snapshot)
        .toList();
  }

  /**
   * Decides from the order's current state whether to capture or release a hold, and marks that
   * call as sent.
   *
   * @param isStillHeld whether a lookup at the provider has just shown that nothing was captured
   */
  public AuthorizationSnapshot prepareProviderCall(
      AuthorizationSnapshot snapshot, boolean isStillHeld) {
    Order order = lock(snapshot.orderId());
    PaymentAuthorization hold = find(order, snapshot);
    // An order that release 1.0.0 has ended still has its holds.
    lifecycle.releaseUnneeded(order);
    if (hold.isUnreleasedDuplicate() && order.isWaiting() && !order.isHeld()) {
      lifecycle.attachOrRelease(order, hold, Arrival.byNobody());
    }
    if (hold.is(AuthorizationStatus.HELD) && hasExpired(hold)) {
      lifecycle.requestRelease(order, hold, PaymentAuthorization.EXPIRED);
    } else if (hold.is(AuthorizationStatus.CAPTURING)
        && (isStillHeld || hasExpired(hold))
        && !lifecycle.needs(order, hold)) {
      lifecycle.requestRelease(order, hold, "order-ended");
    }
    if (hold.is(AuthorizationStatus.CAPTURING) || hold.is(AuthorizationStatus.RELEASING)) {
      hold.markSent(StoredInstant.now());
    }
    return hold.snapshot();
  }

  /** Schedules a status lookup at the provider, if status and idempotency key are unchanged. */
  public void scheduleLookup(AuthorizationSnapshot snapshot, Duration delay) {
    ifUnchanged(snapshot, (order, hold) -> hold.scheduleLookup(StoredInstant.now().plus(delay)));
  }

  /** Replaces a capture's idempotency key, once the provider shows that nothing was captured. */
  public void rotateIdempotencyKey(AuthorizationSnapshot snapshot) {
    ifUnchanged(snapshot, (order, hold) -> hold.rotateIdempotencyKey());
  }

  /** Records a declined capture and its code (up to 64 characters). The money stays held. */
  public void failCapture(AuthorizationSnapshot snapshot, String reason) {
    ifUnchanged(
        snapshot,
        (order, hold) -> {
          lifecycle.failCapture(order, hold, reason, Arrival.byNobody());
          if (!lifecycle.needs(order, hold)) {
            lifecycle.requestRelease(order, hold, "order-ended");
          }
        });
  }

  private void ifUnchanged(
      AuthorizationSnapshot snapshot, BiConsumer<Order, PaymentAuthorization> change) {
    Order order = lock(snapshot.orderId());
    PaymentAuthorization hold = find(order, snapshot);
    if (hold.isUnchangedSince(snapshot)) {
      change.accept(order, hold);
    }
  }

  private Order lock(String orderId) {
    return orders.lock(orderId).orElseThrow();
  }

  private PaymentAuthorization find(Order order, AuthorizationSnapshot snapshot) {
    return lifecycle.holdsOf(order).stream()
        .filter(hold -> hold.id().equals(snapshot.id()))
        .findFirst()
        .orElseThrow();
  }
}
