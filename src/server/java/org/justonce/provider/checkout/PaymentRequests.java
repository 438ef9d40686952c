package org.justonce.provider.checkout;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Optional;
import org.justonce.business.Refusal;
import org.justonce.business.TenantScope;
import org.justonce.order.DueResult;
import org.justonce.order.HistoryNote;
import org.justonce.order.OrderProblem;
import org.justonce.order.OrderService;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentProblem;
import org.justonce.platform.ProblemException;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.ProviderPayment;
import org.justonce.provider.ProviderProblem;
import org.justonce.sql.StoredInstant;

/**
 * Begins and ends payment attempts. An order has at most one open payment (checkout session) per
 * provider, which ends with its attempt. Each change is made under the order's row lock.
 */
@ApplicationScoped
public class PaymentRequests {

  private static final String ATTEMPT_ENDED = "payment-attempt-ended";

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
   * Returns a rejection if the order is not payable, otherwise the open payment or the attempt to
   * send. Begins a new attempt unless an active one asks for the amount that is due now.
   *
   * <p>Transaction: a new one, so that no lock or connection is held during the provider call.
   *
   * @param command the options for a new attempt; an active attempt keeps its options
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  PaymentRequestState findOrBeginAttempt(
      String tenant, String orderId, PaymentProvider provider, RequestPayment command) {
    return switch (orders.lockDue(TenantScope.of(tenant), orderId)) {
      case DueResult.Due due -> findOrBeginAttemptFor(due, orderId, provider, command);
      case DueResult.Refused(Refusal refusal) -> new PaymentRequestState.Refused(refusal);
    };
  }

  private PaymentRequestState findOrBeginAttemptFor(
      DueResult.Due due, String orderId, PaymentProvider provider, RequestPayment command) {
    boolean supportsHolds = provider.holds();
    if (due.manualCapture() && !supportsHolds) {
      return new PaymentRequestState.Refused(
          new Refusal(
              PaymentProblem.PROVIDER_NOT_ALLOWED,
              "The provider " + provider.name() + " cannot hold a payment until it is captured."));
    }
    if (store.attempts(orderId).stream()
        .anyMatch(
            each ->
                each.isProcessing() && !each.isEnded() && each.isForAmount(due.amountMinor()))) {
      return new PaymentRequestState.Refused(
          new Refusal(OrderProblem.ORDER_STATE_CONFLICT, "A payment of the order is processing."));
    }
    Attempts current = loadAttempts(orderId, provider.name());
    if (current.hasActive() && !current.attempt().isForAmount(due.amountMinor())) {
      String reason = "amount-changed";
      orders.addNote(orderId, current.attemptEndedNote(provider.name(), reason));
      store.end(current.attempt(), current.openPaymentId(), reason);
      current = loadAttempts(orderId, provider.name());
    }
    if (current.open() != null) {
      return new PaymentRequestState.Opened(current.open());
    }
    if (current.hasActive()) {
      return new PaymentRequestState.NotYetOpened(current.attempt(), due);
    }
    int number = current.all().size() + 1;
    PaymentAttempt next =
        new PaymentAttempt(
            orderId,
            provider.name(),
            number,
            provider.key(orderId, number),
            command.body(orderId, due),
            due.amountMinor(),
            StoredInstant.now());
    store.add(next);
    return new PaymentRequestState.NotYetOpened(next, due);
  }

  /**
   * Records an opened payment, if the order still waits for one. Among concurrent requests for one
   * order and provider the first wins, and the others get its payment.
   *
   * <p>Transaction: required.
   *
   * @throws ProblemException 502 {@code provider-failed}, and the next request tries again: when
   *     the attempt has ended or another amount is due meanwhile, or when the provider has given
   *     the id to another order
   */
  @Transactional
  PaymentRequestState.Result recordOpened(
      String tenant,
      String orderId,
      PaymentAttempt attempt,
      ProviderPayment payment,
      boolean supportsLookups) {
    return switch (orders.lockDue(TenantScope.of(tenant), orderId)) {
      case DueResult.Due due -> recordOpenedFor(due, orderId, attempt, payment, supportsLookups);
      case DueResult.Refused(Refusal refusal) -> new PaymentRequestState.Refused(refusal);
    };
  }

  private PaymentRequestState.Opened recordOpenedFor(
      DueResult.Due due,
      String orderId,
      PaymentAttempt attempt,
      ProviderPayment payment,
      boolean supportsLookups) {
    Attempts current = loadAttempts(orderId, attempt.provider());
    if (!current.hasActive() || !current.attempt().isForAmount(due.amountMinor())) {
      throw concurrentChange();
    }
    if (current.open() != null) {
      return new PaymentRequestState.Opened(current.open());
    }
    if (current.attempt().number() != attempt.number()) {
      throw concurrentChange();
    }
    if (current.anyHasPaymentId(payment.id())) {
      // The provider deduplicates by order, not by key, and returned an ended attempt's payment.
      store.end(current.attempt(), payment.id(), "same-payment");
      return new PaymentRequestState.Opened(payment);
    }
    if (!store.tryAddOpen(orderId, attempt.provider(), payment)) {
      throw new ProblemException(
          ProviderProblem.FAILED, "The provider returned a payment that belongs to another order.");
    }
    if (supportsLookups) {
      current.attempt().keepPolling(StoredInstant.now());
      orders.awaitProvider(orderId, store.providerWait(orderId));
    }
    return new PaymentRequestState.Opened(payment);
  }

  private static ProblemException concurrentChange() {
    return new ProblemException(
        ProviderProblem.FAILED,
        "While the payment was opened, it was ended, or another amount became due.");
  }

  /**
   * Ends the attempt that has opened a payment, so that the next request opens a new one. Money
   * that still arrives for the old payment is booked as usual.
   *
   * <p>An unknown payment is attributed to an attempt whose response was lost.
   *
   * <p>Transaction: required.
   *
   * @param paymentId the provider's id of the payment that has ended
   * @param note the entry for the order's history, skipped if the attempt already ended this way
   * @return false when no attempt can have opened the payment
   */
  @Transactional
  public boolean endPayment(String orderId, String provider, String paymentId, HistoryNote note) {
    orders.lockDue(TenantScope.ALL, orderId);
    Optional<PaymentAttempt> matchingAttempt = store.attemptOf(orderId, provider, paymentId);
    if (matchingAttempt.filter(PaymentAttempt::isPolled).isPresent()) {
      matchingAttempt.get().stopPolling();
      orders.awaitProvider(orderId, store.providerWait(orderId));
    }
    if (matchingAttempt.filter(each -> each.hasEndReason(note.type())).isEmpty()
        && !orders.addNote(orderId, note)) {
      return false;
    }
    Attempts current = loadAttempts(orderId, provider);
    if (current.anyHasPaymentId(paymentId)) {
      return true;
    }
    if (paymentId.equals(current.openPaymentId())) {
      store.end(current.attempt(), paymentId, note.type());
      return true;
    }
    Optional<PaymentAttempt> unansweredAttempt =
        current.all().stream().filter(PaymentAttempt::endedWithUnknownOutcome).findFirst();
    unansweredAttempt.ifPresent(attempt -> attempt.setProviderPaymentId(paymentId));
    boolean isResponseLost = current.hasActive() && current.open() == null;
    if (isResponseLost) {
      // If an earlier attempt also lost its response, either one may have opened the payment.
      store.end(current.attempt(), unansweredAttempt.isPresent() ? null : paymentId, note.type());
    }
    return isResponseLost || unansweredAttempt.isPresent();
  }

  /**
   * Ends an attempt that the provider rejected, unless a concurrent request opened its payment.
   *
   * <p>Transaction: a new one, since the caller's is rolled back.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void endRejected(PaymentAttempt attempt, String reason) {
    endUnopened(attempt, PaymentAttempt.REJECTED, reason);
  }

  /**
   * Like {@link #endRejected}, for an idempotency key under which the provider replays an error.
   *
   * <p>Transaction: a new one, since the caller's is rolled back.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void endAfterReplayedFailure(PaymentAttempt attempt) {
    endUnopened(attempt, ATTEMPT_ENDED, "provider-failed");
  }

  private void endUnopened(PaymentAttempt attempt, String type, String reason) {
    orders.lockDue(TenantScope.ALL, attempt.orderId());
    Attempts current = loadAttempts(attempt.orderId(), attempt.provider());
    if (current.isActive(attempt.number()) && current.open() == null) {
      orders.addNote(
          attempt.orderId(),
          new HistoryNote(type, attempt.provider(), null, reason, Arrival.byApi()));
      store.end(current.attempt(), null, type);
    }
  }

  /**
   * Ends an attempt at an operator's request, whether or not it has opened a payment. Transaction:
   * required.
   *
   * @return false when the attempt is not active
   */
  @Transactional
  boolean endAttempt(String orderId, String provider, int number, Arrival arrival) {
    orders.lockDue(TenantScope.ALL, orderId);
    Attempts current = loadAttempts(orderId, provider);
    if (!current.isActive(number)) {
      return false;
    }
    orders.addNote(
        orderId, new HistoryNote(ATTEMPT_ENDED, provider, current.openPaymentId(), null, arrival));
    store.end(current.attempt(), current.openPaymentId(), ATTEMPT_ENDED);
    return true;
  }

  /**
   * An order's attempts at one provider.
   *
   * @param all every attempt, oldest first
   * @param attempt the active attempt; null for none
   * @param open the payment that the active attempt has opened; null for none
   */
  private record Attempts(List<PaymentAttempt> all, PaymentAttempt attempt, ProviderPayment open) {

    boolean hasActive() {
      return attempt != null;
    }

    boolean isActive(int number) {
      return attempt != null && attempt.number() == number;
    }

    String openPaymentId() {
      return open == null ? null : open.id();
    }

    boolean anyHasPaymentId(String paymentId) {
      return all.stream().anyMatch(each -> each.hasPaymentId(paymentId));
    }

    HistoryNote attemptEndedNote(String provider, String reason) {
      return new HistoryNote(ATTEMPT_ENDED, provider, openPaymentId(), reason, Arrival.byApi());
    }
  }

  private Attempts loadAttempts(String orderId, String provider) {
    List<PaymentAttempt> all = store.attempts(orderId, provider);
    PaymentAttempt active = all.isEmpty() || all.getLast().isEnded() ? null : all.getLast();
    return new Attempts(all, active, store.findOpen(orderId, provider).orElse(null));
  }
}
