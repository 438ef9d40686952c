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
 * Applies providers' reports about authorization holds, once each and in any order of arrival. It
 * handles only orders with manual capture: a shop that places its own holds also ends them.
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

  /** Whether the order uses manual capture, allows the provider, and may use this reference. */
  public boolean acceptsHolds(PaymentFact money) {
    return lock(money).isPresent();
  }

  private Optional<Order> lock(PaymentFact money) {
    return orders
        .lock(TenantScope.ALL, money.orderId())
        .filter(
            order ->
                order.isManualCapture()
                    && providerTenants.refusal(money.provider(), order.tenant()).isEmpty())
        .filter(order -> store.orderOf(money).orElse(order.id()).equals(order.id()));
  }

  /** Matches by reference, or else by page. A page may be paid again after a hold was released. */
  private List<PaymentAuthorization> matchingHolds(Order order, AuthorizationFact fact) {
    List<PaymentAuthorization> all = lifecycle.of(order);
    List<PaymentAuthorization> byReference =
        all.stream().filter(hold -> hold.matches(fact.money())).toList();
    return !byReference.isEmpty()
        ? byReference
        : all.stream()
            .filter(hold -> hold.status().isLive() || hold.is(AuthorizationStatus.CAPTURED))
            .filter(hold -> hold.isOnPage(fact.money().provider(), fact.pageId()))
            .toList();
  }

  /**
   * Records a hold, for an order that {@link #acceptsHolds}.
   *
   * @param likelyPage the page to assume if the fact names none and no other hold has it; may be
   *     null
   */
  public void recordHold(AuthorizationFact fact, String likelyPage, Arrival arrival) {
    Order order = lock(fact.money()).orElseThrow();
    List<PaymentAuthorization> known = matchingHolds(order, fact);
    for (PaymentAuthorization hold : known) {
      hold.updateFrom(fact);
      lifecycle.copyToOrder(order, hold);
    }
    if (known.isEmpty()) {
      boolean isLikely =
          fact.pageId() == null && matchingHolds(order, fact.withPageId(likelyPage)).isEmpty();
      PaymentAuthorization hold =
          store.add(isLikely ? fact.withPageId(likelyPage) : fact, StoredInstant.now());
      Optional<Payment> reported =
          lifecycle.payment(hold).filter(payment -> payment.door().keepsRefused());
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
    Order order = lock(fact.money()).orElseThrow();
    List<PaymentAuthorization> known = matchingHolds(order, fact);
    if (known.isEmpty()) {
      // Store the hold as ended, so that a late report of its authorization does not revive it.
      PaymentAuthorization endedHold = store.add(fact, StoredInstant.now());
      endedHold.end(isCancelled, StoredInstant.now());
      store.deleteReleaseRefund(endedHold);
    }
    known.stream()
        .filter(hold -> hold.status().isLive())
        .forEach(hold -> lifecycle.end(order, hold, isCancelled, arrival));
  }

  /**
   * Links a payment to the hold on its page, before it goes to {@link OrderService#markPaid} or is
   * found to be booked. The order must be one that {@link #acceptsHolds}.
   *
   * @param pageId null when the payment does not name its page
   * @param capturedAt null when the provider does not say
   * @param isOwnPage whether the page was opened for the order, which implies a hold of the order's
   *     total even if none was reported
   */
  public void linkCapture(PaymentFact money, String pageId, Instant capturedAt, boolean isOwnPage) {
    Order order = lock(money).orElseThrow();
    List<PaymentAuthorization> holds =
        matchingHolds(order, new AuthorizationFact(money, pageId, null));
    if (holds.isEmpty() && isOwnPage) {
      PaymentFact held =
          new PaymentFact(
              money.provider(),
              money.providerRef(),
              order.id(),
              order.totalMinor(),
              order.currency());
      holds = List.of(store.add(new AuthorizationFact(held, pageId, null), StoredInstant.now()));
    }
    for (PaymentAuthorization hold : holds) {
      if (!hold.is(AuthorizationStatus.CAPTURED)) {
        hold.setCaptureDetails(money.providerRef(), capturedAt);
        lifecycle.payment(hold).ifPresent(payment -> applyEarlyCapture(order, hold, payment));
      }
    }
  }

  /** Handles a capture that was booked before its hold was known, perhaps as an amount mismatch. */
  private void applyEarlyCapture(Order order, PaymentAuthorization hold, Payment payment) {
    PaymentFact money = payment.factFor(order);
    lifecycle.markCaptured(order, hold, money);
    if (OrderProblem.AMOUNT_MISMATCH.code().equals(payment.reason())
        && payment.isFor(order.id())
        && order.canAccept(money)
        && AuthorizationLifecycle.isPartialCapture(order, hold, money)) {
      reversals.reopenUnlessRefunded(payment);
      orders.flush();
      resolutions.apply(
          payment.id(),
          order.id(),
          null,
          true,
          new Decision(
              PaymentReversalStore.BY_PROVIDER + money.provider(),
              "It was captured from the order's authorization."));
    }
    lifecycle.releaseUnneeded(order);
  }

  /** Matches a refund to the release of a hold; see {@link AuthorizationStore#tryMatchRelease}. */
  public boolean tryMatchRelease(PaymentReversalFact refund) {
    return !refund.change().isDispute()
        && refund.details().occurredAt() != null
        && holdOf(refund.payment()).filter(hold -> store.tryMatchRelease(hold, refund)).isPresent();
  }

  /** Whether the payment's reference belongs to a hold that is not known to have ended. */
  public boolean isLive(PaymentFact money) {
    return holdOf(money).filter(hold -> hold.status().isLive()).isPresent();
  }

  private Optional<PaymentAuthorization> holdOf(PaymentFact money) {
    return store
        .orderOf(money)
        .flatMap(id -> orders.lock(TenantScope.ALL, id))
        .flatMap(
            order -> lifecycle.of(order).stream().filter(hold -> hold.matches(money)).findFirst());
  }
}
