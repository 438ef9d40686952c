package org.justonce.provider.checkout;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Optional;
import org.justonce.application.TenantScope;
import org.justonce.order.OrderService;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.DueResult;
import org.justonce.order.value.MoneyNote;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.Refusal;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoredInstant;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.ProviderPayment;
import org.justonce.provider.ProviderProblem;

/**
 * The payments that are opened at providers: at most one of an order at each. An attempt opens it
 * and ends with it. Each change is made under the lock of the order's row.
 */
@ApplicationScoped
public class PaymentRequests {

  private static final String ENDED = "payment-attempt-ended";

  private PaymentRequestStore store;
  private OrderService orders;

  /** For the container. */
  PaymentRequests() {}

  @Inject
  public PaymentRequests(PaymentRequestStore store, OrderService orders) {
    this.store = store;
    this.orders = orders;
  }

  /**
   * How far the payment is, at this moment. The state of the order decides first. When no attempt
   * is under way that asks for what is due now, a new one begins.
   *
   * <p>Transaction: a new one, so that neither a lock nor a connection is kept for what comes next.
   *
   * @param wishes what the caller wants beside it; those of an attempt that is under way count
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  PaymentRequestState look(
      String tenant, String orderId, PaymentProvider provider, RequestPayment wishes) {
    DueResult found = orders.lockDue(TenantScope.of(tenant), orderId);
    if (!(found instanceof DueResult.Due due)) {
      return new PaymentRequestState.Refused(((DueResult.Refused) found).refusal());
    }
    if (due.manualCapture() && !provider.holds()) {
      return new PaymentRequestState.Refused(
          new Refusal(
              OrderProblem.PROVIDER_NOT_ALLOWED,
              "The provider " + provider.name() + " cannot hold a payment until it is captured."));
    }
    if (store.attempts(orderId).stream()
        .anyMatch(one -> one.isProcessing() && !one.isEnded() && one.asksFor(due.amountMinor()))) {
      return new PaymentRequestState.Refused(
          new Refusal(OrderProblem.ORDER_STATE_CONFLICT, "A payment of the order is processing."));
    }
    Current current = current(orderId, provider.name());
    if (current.isUnderWay() && !current.attempt().asksFor(due.amountMinor())) {
      String reason = "amount-changed";
      orders.note(orderId, current.note(provider.name(), reason));
      store.end(current.attempt(), current.openId(), reason);
      current = current(orderId, provider.name());
    }
    if (current.open() != null) {
      return new PaymentRequestState.Opened(current.open());
    }
    if (current.isUnderWay()) {
      return new PaymentRequestState.ToOpen(current.attempt(), due);
    }
    int number = current.all().size() + 1;
    PaymentAttempt next =
        new PaymentAttempt(
            orderId,
            provider.name(),
            number,
            provider.key(orderId, number),
            wishes.body(orderId, due),
            due.amountMinor(),
            StoredInstant.now());
    store.add(next);
    return new PaymentRequestState.ToOpen(next, due);
  }

  /**
   * Records an opened payment, if the order still waits for one. Of rivals for one order and
   * provider the first is recorded, and the others get what it has recorded.
   *
   * <p>Transaction: required.
   *
   * @param attempt that has opened it
   * @param isWatched whether its page can be looked up
   * @throws ProblemException 502 {@code provider-failed}, and the next request asks anew: when the
   *     attempt has ended or another amount is due meanwhile, or when the provider has given the id
   *     to another order
   */
  @Transactional
  PaymentRequestState record(
      String tenant,
      String orderId,
      PaymentAttempt attempt,
      ProviderPayment payment,
      boolean isWatched) {
    DueResult found = orders.lockDue(TenantScope.of(tenant), orderId);
    if (!(found instanceof DueResult.Due due)) {
      return new PaymentRequestState.Refused(((DueResult.Refused) found).refusal());
    }
    Current current = current(orderId, attempt.provider());
    if (!current.isUnderWay() || !current.attempt().asksFor(due.amountMinor())) {
      throw changed();
    }
    if (current.open() != null) {
      return new PaymentRequestState.Opened(current.open());
    }
    if (current.attempt().number() != attempt.number()) {
      throw changed();
    }
    if (current.hasEnded(payment.id())) {
      // it recognises the order and not our key, and lets the customer try again
      store.end(current.attempt(), payment.id(), "same-payment");
      return new PaymentRequestState.Opened(payment);
    }
    if (!store.record(orderId, attempt.provider(), payment)) {
      throw new ProblemException(
          ProviderProblem.FAILED, "The provider returned a payment that belongs to another order.");
    }
    if (isWatched) {
      current.attempt().watch(StoredInstant.now());
      orders.awaitProvider(orderId, store.providerWait(orderId));
    }
    return new PaymentRequestState.Opened(payment);
  }

  private static ProblemException changed() {
    return new ProblemException(
        ProviderProblem.FAILED,
        "While the payment was opened, it was ended, or another amount became due.");
  }

  /**
   * Ends the attempt that has opened a payment, so that the next request opens a new one. Money
   * that comes for the old one all the same counts like any other.
   *
   * <p>An unknown payment is that of an attempt whose answer was lost.
   *
   * <p>Transaction: required.
   *
   * @param paymentId the provider's, of the payment that has ended
   * @param note for the order's history, unless it has ended so before
   * @return false when no attempt can have opened it
   */
  @Transactional
  public boolean endPayment(String orderId, String provider, String paymentId, MoneyNote note) {
    orders.lockDue(TenantScope.ALL, orderId);
    Optional<PaymentAttempt> opener = store.attemptOf(orderId, provider, paymentId);
    if (opener.filter(PaymentAttempt::isWatched).isPresent()) {
      opener.get().stopWatching();
      orders.awaitProvider(orderId, store.providerWait(orderId));
    }
    if (opener.filter(one -> one.hasEndedBy(note.type())).isEmpty()
        && !orders.note(orderId, note)) {
      return false;
    }
    Current current = current(orderId, provider);
    if (current.hasEnded(paymentId)) {
      return true;
    }
    if (paymentId.equals(current.openId())) {
      store.end(current.attempt(), paymentId, note.type());
      return true;
    }
    Optional<PaymentAttempt> uncertain =
        current.all().stream().filter(PaymentAttempt::isUncertain).findFirst();
    uncertain.ifPresent(attempt -> attempt.remember(paymentId));
    boolean isItsAnswerLost = current.isUnderWay() && current.open() == null;
    if (isItsAnswerLost) {
      // which of the two has opened it, nobody knows
      store.end(current.attempt(), uncertain.isPresent() ? null : paymentId, note.type());
    }
    return isItsAnswerLost || uncertain.isPresent();
  }

  /**
   * Ends an attempt that the provider has refused, unless a rival was given a payment by it.
   *
   * <p>Transaction: a new one, since the caller's is rolled back.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void endRefused(PaymentAttempt attempt, String reason) {
    endUnopened(attempt, PaymentAttempt.REFUSED, reason);
  }

  /**
   * Ends an attempt whose payment nobody can pay, if there is one, unless a rival was given it.
   *
   * <p>Transaction: a new one, since the caller's is rolled back.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void endSpent(PaymentAttempt attempt) {
    endUnopened(attempt, ENDED, "provider-failed");
  }

  private void endUnopened(PaymentAttempt attempt, String type, String reason) {
    orders.lockDue(TenantScope.ALL, attempt.orderId());
    Current current = current(attempt.orderId(), attempt.provider());
    if (current.is(attempt.number()) && current.open() == null) {
      orders.note(
          attempt.orderId(),
          new MoneyNote(type, attempt.provider(), null, reason, Arrival.byApi()));
      store.end(current.attempt(), null, type);
    }
  }

  /**
   * Ends an attempt by an operator's word, whether or not it has opened a payment.
   *
   * <p>Transaction: required.
   *
   * @return false when it is not, or no longer, under way
   */
  @Transactional
  boolean endAttempt(String orderId, String provider, int number, Arrival arrival) {
    orders.lockDue(TenantScope.ALL, orderId);
    Current current = current(orderId, provider);
    if (!current.is(number)) {
      return false;
    }
    orders.note(orderId, new MoneyNote(ENDED, provider, current.openId(), null, arrival));
    store.end(current.attempt(), current.openId(), ENDED);
    return true;
  }

  /**
   * How it stands at one provider.
   *
   * @param all attempts, the first ones first
   * @param attempt the one that is under way; null for none
   * @param open the payment that it has opened; null when it has not
   */
  private record Current(List<PaymentAttempt> all, PaymentAttempt attempt, ProviderPayment open) {

    boolean isUnderWay() {
      return attempt != null;
    }

    boolean is(int number) {
      return attempt != null && attempt.number() == number;
    }

    String openId() {
      return open == null ? null : open.id();
    }

    boolean hasEnded(String paymentId) {
      return all.stream().anyMatch(one -> one.isOf(paymentId));
    }

    MoneyNote note(String provider, String reason) {
      return new MoneyNote(ENDED, provider, openId(), reason, Arrival.byApi());
    }
  }

  /**
   * Nodes of the release before this one know no attempts. A payment that they have opened gets an
   * attempt here; one that had ended, and that the provider gave them once more, is forgotten.
   */
  private Current current(String orderId, String provider) {
    List<PaymentAttempt> all = store.attempts(orderId, provider);
    PaymentAttempt last = all.isEmpty() ? null : all.get(all.size() - 1);
    PaymentAttempt underWay = last == null || last.isEnded() ? null : last;
    ProviderPayment open = store.open(orderId, provider).orElse(null);
    if (open != null && all.stream().anyMatch(one -> one.isOf(open.id()))) {
      store.close(orderId, provider);
      return new Current(all, underWay, null);
    }
    if (open != null && underWay == null) {
      underWay = PaymentAttempt.ofOldRelease(orderId, provider, all.size() + 1);
      store.add(underWay);
    }
    return new Current(all, underWay, open);
  }
}
