package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.justonce.application.ComposedText;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.RefundStatus;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.Log;
import org.justonce.platform.StoredInstant;

/**
 * Hands out the refunds for which providers are to be asked, and takes the answers. A refund is
 * asked for again until there is one, or until an operator must look, since the provider may have
 * forgotten that it was asked before.
 */
@ApplicationScoped
public class RefundAnswers {

  private static final Log LOG = Log.of(RefundAnswers.class);

  private OrderStore orders;
  private PaymentLedger payments;
  private MoneyBackLedger ledger;
  private MoneyBackService moneyBack;
  private RefundStore refunds;
  private OrderHistory history;
  private Database database;

  /** For the container. */
  public RefundAnswers() {}

  @Inject
  RefundAnswers(
      OrderStore orders,
      PaymentLedger payments,
      MoneyBackLedger ledger,
      MoneyBackService moneyBack,
      RefundStore refunds,
      OrderHistory history,
      Database database) {
    this.orders = orders;
    this.payments = payments;
    this.ledger = ledger;
    this.moneyBack = moneyBack;
    this.refunds = refunds;
    this.history = history;
    this.database = database;
  }

  /**
   * Claims refunds for which a provider is to be asked now. Of nodes that want one, one gets it.
   *
   * <p>Transaction: a new one.
   *
   * @param duration after which another node may ask; whole seconds
   */
  public List<RefundRequest> claim(Duration duration, int limit) {
    return refunds.claim(duration, limit);
  }

  /** Has the provider asked again after the backoff, under the same key. Transaction: a new one. */
  public void postpone(RefundRequest request, Duration backoff) {
    refunds.postpone(request, backoff);
  }

  /**
   * A refund that is pending or unknown, is not sent any more, and was not looked up within the
   * interval. It counts as looked up now.
   *
   * <p>Transaction: a new one.
   */
  public Optional<RefundRequest> nextToFollow(String provider, Duration interval) {
    return refunds.nextToFollow(provider, interval);
  }

  /** The refund with this id, unless it has ended. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public Optional<RefundRequest> pending(String id) {
    database.connect();
    return refunds.find(id).filter(Refund::isPending).map(Refund::request);
  }

  /**
   * Whether its provider has an equal refund of ours that this database has lost by a restore.
   *
   * <p>Transaction: a new one.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public boolean mayRepeatALostOne(RefundRequest request) {
    return refunds.reported(request.provider(), request.providerRef()).stream()
        .filter(
            one ->
                Identifiers.isWellFormed(one.refundId()) && refunds.find(one.refundId()).isEmpty())
        .filter(one -> refunds.find(request.provider(), one.refundRef()).isEmpty())
        .anyMatch(lost -> refunds.find(request.id()).orElseThrow().mayRepeat(lost));
  }

  /** Leaves the refund to an operator, who asks the provider. Transaction: a new one. */
  public void leaveToOperator(RefundRequest request) {
    refunds.leaveToOperator(request.id());
  }

  /**
   * Takes what the provider has answered; what it has told otherwise meanwhile counts more. A name
   * that belongs to another refund tells nothing about this one, which is left to an operator.
   *
   * <p>Transaction: a new one.
   *
   * @param reference the provider's name of the refund
   * @param failure the provider's code, up to 64 characters; null for none
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void take(RefundRequest request, String reference, RefundStatus status, String failure) {
    Refund refund = lock(request.id());
    if (!refund.isPending()) {
      return;
    }
    Optional<MoneyBack> told = ledger.find(refund.provider(), reference);
    if (isAnothers(refund, reference) || told.filter(one -> !one.isLike(refund)).isPresent()) {
      LOG.warn(
          "The provider calls refund " + refund.id() + " as it calls another one: " + reference);
      refund.needsDecision();
      orders.flush();
      return;
    }
    refund.isKnownAs(reference);
    orders.flush();
    if (told.isPresent()) {
      refund.endAs(told.get().fact(), StoredInstant.now());
    } else if (status != RefundStatus.PENDING) {
      moneyBack.take(refund.fact(MoneyBackFact.Change.to(status), failure), Arrival.byNobody());
    }
  }

  /**
   * Ends a refund that the provider will not make. Transaction: a new one.
   *
   * @param why a code, up to 64 characters
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void refuse(RefundRequest request, String why) {
    Refund refund = lock(request.id());
    if (refund.isPending()) {
      fail(refund, why, Arrival.byNobody());
    }
  }

  private void fail(Refund refund, String why, Arrival arrival) {
    Instant now = StoredInstant.now();
    Optional<Order> found = orders.lock(null, refund.orderId());
    refund.end(RefundStatus.FAILED, why, now);
    found.ifPresent(
        order -> {
          history.noted(order.id(), refund.note("refund-failed", arrival), now);
          orders.tellMoneyBack(order, refund.fact(MoneyBackFact.Change.REFUND_FAILED, why), now);
        });
    orders.flush();
  }

  /**
   * Ends a refund by an operator's word: the provider takes no such orders from here, or nobody
   * knows whether it has made the refund.
   *
   * <p>Refused: 404 {@code refund-not-found}; 409 {@code refund-state-conflict} while the provider
   * is asked, and when it has ended otherwise.
   *
   * <p>Transaction: required.
   *
   * @param isMade whether the customer has the money back
   * @param reference the provider's name of the refund; null for none
   */
  @Transactional
  public RefundResult decide(String id, boolean isMade, String reference, Decision decision) {
    database.connect();
    Optional<Refund> found = refunds.find(id);
    if (found.isEmpty()) {
      return new RefundResult.Refused(
          new Refusal(OrderProblem.REFUND_NOT_FOUND, "No refund has the id '" + id + "'."));
    }
    Refund refund = lock(found.get().id());
    RefundStatus wanted = isMade ? RefundStatus.DONE : RefundStatus.FAILED;
    if (refund.is(wanted)) {
      return new RefundResult.DoneBefore(refund);
    }
    if (!refund.isPending() || refund.isToBeTried()) {
      return new RefundResult.Refused(refund.conflict());
    }
    if (!isMade) {
      refund.decide(decision);
      fail(refund, "operator", Arrival.byOperator(decision));
      return new RefundResult.Asked(refund);
    }
    return isMadeAs(refund, ComposedText.of(reference), decision)
        ? new RefundResult.Asked(refund)
        : new RefundResult.Refused(
            new Refusal(
                OrderProblem.REFUND_STATE_CONFLICT,
                "The provider's reference belongs to another refund, or to one that failed."));
  }

  /**
   * Ends a refund as made: as the one that the provider has told of, if it has, or as a new one.
   *
   * @param reference the provider's name of it; null when it is known, or there is none
   * @return false when the name belongs to something else, and nothing was changed
   */
  private boolean isMadeAs(Refund refund, String reference, Decision decision) {
    String name = reference == null ? refund.backRef() : reference;
    Optional<MoneyBack> told =
        name == null ? ledger.findUnclaimed(refund) : ledger.find(refund.provider(), name);
    if ((name != null && isAnothers(refund, name))
        || told.filter(one -> !one.isDoneFor(refund)).isPresent()) {
      return false;
    }
    Arrival arrival = Arrival.byOperator(decision);
    refund.decide(decision);
    refund.isKnownAs(told.map(MoneyBack::reference).orElse(name == null ? refund.id() : name));
    orders.flush();
    if (told.isPresent()) {
      Instant now = StoredInstant.now();
      refund.end(RefundStatus.DONE, null, now);
      if (refund.orderId() != null) {
        history.noted(refund.orderId(), refund.note("refunded", arrival), now);
      }
      orders.flush();
      return true;
    }
    moneyBack.take(refund.fact(MoneyBackFact.Change.REFUNDED, null), arrival);
    return refund.is(RefundStatus.DONE);
  }

  private boolean isAnothers(Refund refund, String name) {
    return refunds
        .find(refund.provider(), name)
        .filter(other -> !other.id().equals(refund.id()))
        .isPresent();
  }

  /** Locks its order or else its payment, and reads it as whoever was first has left it. */
  private Refund lock(String id) {
    database.connect();
    Refund refund = refunds.find(id).orElseThrow();
    orders.lock(null, refund.orderId());
    if (refund.orderId() == null) {
      payments
          .find(refund.provider(), refund.providerRef())
          .ifPresent(payment -> payments.lock(payment.id()));
    }
    refunds.refresh(refund);
    return refund;
  }
}
