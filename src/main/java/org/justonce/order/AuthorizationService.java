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
 * Takes what providers report of the money that they hold, once, however often and in whichever
 * order it comes. It counts only for orders that are captured manually: a shop that holds money by
 * its own means also captures and releases it.
 *
 * <p>Transaction: mandatory. The order's row is locked first.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.MANDATORY)
public class AuthorizationService {

  private OrderStore orders;
  private AuthorizationStore store;
  private AuthorizationLedger ledger;
  private PaymentReversalLedger reversals;
  private PaymentResolutionService resolutions;
  private ProviderTenants accounts;

  /** For the container. */
  public AuthorizationService() {}

  @Inject
  AuthorizationService(
      OrderStore orders,
      AuthorizationStore store,
      AuthorizationLedger ledger,
      PaymentReversalLedger reversals,
      PaymentResolutionService resolutions,
      ProviderTenants accounts) {
    this.orders = orders;
    this.store = store;
    this.ledger = ledger;
    this.reversals = reversals;
    this.resolutions = resolutions;
    this.accounts = accounts;
  }

  /** Whether the order that the money names takes holds of its provider under this reference. */
  public boolean takesHolds(PaymentFact money) {
    return lock(money).isPresent();
  }

  private Optional<Order> lock(PaymentFact money) {
    return orders
        .lock(TenantScope.ALL, money.orderId())
        .filter(
            order ->
                order.isManualCapture()
                    && accounts.refusal(money.provider(), order.tenant()).isEmpty())
        .filter(order -> store.orderOf(money).orElse(order.id()).equals(order.id()));
  }

  /**
   * By its reference, else by its page, on which a customer may pay again after a hold has ended.
   */
  private List<PaymentAuthorization> meant(Order order, AuthorizationFact fact) {
    List<PaymentAuthorization> all = ledger.of(order);
    List<PaymentAuthorization> named =
        all.stream().filter(hold -> hold.isOf(fact.money())).toList();
    return !named.isEmpty()
        ? named
        : all.stream()
            .filter(hold -> hold.status().isLive() || hold.is(AuthorizationStatus.CAPTURED))
            .filter(hold -> hold.isOnPage(fact.money().provider(), fact.pageId()))
            .toList();
  }

  /**
   * Takes a hold, for an order that {@link #takesHolds}.
   *
   * @param likelyPage counts if the fact names no page and no other hold has this one; null for
   *     none
   */
  public void take(AuthorizationFact fact, String likelyPage, Arrival arrival) {
    Order order = lock(fact.money()).orElseThrow();
    List<PaymentAuthorization> known = meant(order, fact);
    for (PaymentAuthorization hold : known) {
      hold.learn(fact);
      ledger.show(order, hold);
    }
    if (known.isEmpty()) {
      boolean isLikely = fact.pageId() == null && meant(order, fact.on(likelyPage)).isEmpty();
      PaymentAuthorization hold =
          store.add(isLikely ? fact.on(likelyPage) : fact, StoredInstant.now());
      Optional<Payment> reported =
          ledger.payment(hold).filter(payment -> payment.door().keepsRefused());
      reported.ifPresentOrElse(
          payment -> collect(order, hold, payment), () -> ledger.admit(order, hold, arrival));
    }
  }

  /**
   * Takes the end of a hold without money, for an order that {@link #takesHolds}.
   *
   * @param isCancelled whether the provider says that somebody has cancelled it
   */
  public void end(AuthorizationFact fact, boolean isCancelled, Arrival arrival) {
    Order order = lock(fact.money()).orElseThrow();
    List<PaymentAuthorization> known = meant(order, fact);
    if (known.isEmpty()) {
      // so that the report of its beginning, which may still come, holds nothing
      PaymentAuthorization unseen = store.add(fact, StoredInstant.now());
      unseen.end(isCancelled, StoredInstant.now());
      store.forgetRelease(unseen);
    }
    known.stream()
        .filter(hold -> hold.status().isLive())
        .forEach(hold -> ledger.end(order, hold, isCancelled, arrival));
  }

  /**
   * Ties a payment to the hold on its page, before it goes to {@link OrderService#markPaid} or is
   * found to be booked. For an order that {@link #takesHolds}.
   *
   * @param pageId null when the payment does not name it
   * @param capturedAt null when the provider does not say
   * @param isOwnPage whether the page was opened for the order, and so has held its total even if
   *     nobody has reported that
   */
  public void noteCapture(PaymentFact money, String pageId, Instant capturedAt, boolean isOwnPage) {
    Order order = lock(money).orElseThrow();
    List<PaymentAuthorization> holds = meant(order, new AuthorizationFact(money, pageId, null));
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
        hold.isPaidAs(money.providerRef(), capturedAt);
        ledger.payment(hold).ifPresent(payment -> collect(order, hold, payment));
      }
    }
  }

  /** Of a capture that was booked before its hold was known: a part then fitted no order. */
  private void collect(Order order, PaymentAuthorization hold, Payment payment) {
    PaymentFact money = payment.factFor(order);
    ledger.captured(order, hold, money);
    if (OrderProblem.AMOUNT_MISMATCH.code().equals(payment.reason())
        && payment.isFor(order.id())
        && order.canAccept(money)
        && AuthorizationLedger.settles(order, hold, money)) {
      reversals.reopenUnlessRefunded(payment);
      orders.flush();
      resolutions.apply(
          payment.id(),
          order.id(),
          null,
          true,
          new Decision(
              PaymentReversalLedger.BY_PROVIDER + money.provider(),
              "It was captured from the order's authorization."));
    }
    ledger.follow(order);
  }

  /** As {@link AuthorizationStore#isRelease}; such a refund moves no money. */
  public boolean isRelease(PaymentReversalFact refund) {
    return !refund.change().isOfDispute()
        && refund.details().occurredAt() != null
        && holdOf(refund.payment()).filter(hold -> store.isRelease(hold, refund)).isPresent();
  }

  /** Whether this money is an authorization whose end is not known yet. */
  public boolean isLive(PaymentFact money) {
    return holdOf(money).filter(hold -> hold.status().isLive()).isPresent();
  }

  private Optional<PaymentAuthorization> holdOf(PaymentFact money) {
    return store
        .orderOf(money)
        .flatMap(id -> orders.lock(TenantScope.ALL, id))
        .flatMap(order -> ledger.of(order).stream().filter(hold -> hold.isOf(money)).findFirst());
  }
}
