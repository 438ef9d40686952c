package org.justonce.provider.checkout;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.justonce.business.TenantScope;
import org.justonce.node.json.Nfc;
import org.justonce.order.HistoryNote;
import org.justonce.order.OrderService;
import org.justonce.order.ProviderWait;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.receipt.OrderBalance;
import org.justonce.platform.Database;
import org.justonce.provider.PaymentEvent;
import org.justonce.provider.ProviderLookups.PaymentState;
import org.justonce.provider.ProviderPayment;
import org.justonce.sql.StoredInstant;

/**
 * Tracks checkout sessions, which are the payment pages that providers host. A page is polled while
 * it may still be paid. Whether it is still needed is derived from its order, so the code that
 * cancels, expires or pays an order need not update the page.
 */
@ApplicationScoped
public class CheckoutSessionStore {

  public static final Duration MAX_POLLING_TIME = Duration.ofDays(90);

  /** An SQL condition: order {@code o} would no longer accept the payment of attempt {@code a}. */
  public static final String PAGE_NOT_NEEDED_SQL =
      """
      (a.ended_at IS NOT NULL OR o.status <> 'INVENTORY_RESERVED' OR o.expires_at <= CURRENT_TIMESTAMP
        OR a.amount_minor <> %s OR o.authorization_status IN ('HELD', 'CAPTURING'))"""
          .formatted(OrderBalance.DUE_SQL);

  private static final String SELECT_PAGES =
      """
      SELECT a.order_id, a.provider, COALESCE(a.provider_payment_id, r.provider_payment_id),
        CASE WHEN %s THEN 0 ELSE 1 END
      FROM payment_attempt a JOIN customer_order o ON o.id = a.order_id
      LEFT JOIN payment_request r ON r.order_id = a.order_id AND r.provider = a.provider AND a.ended_at IS NULL
      WHERE\s"""
          .formatted(PAGE_NOT_NEEDED_SQL);

  private PaymentRequestStore attemptStore;
  private OrderService orders;
  private Database database;

  /** For the container. */
  CheckoutSessionStore() {}

  @Inject
  public CheckoutSessionStore(
      PaymentRequestStore attemptStore, OrderService orders, Database database) {
    this.attemptStore = attemptStore;
    this.orders = orders;
    this.database = database;
  }

  /** A page and the provider's id of it. It is needed while its order would accept the payment. */
  public record PaymentPage(String orderId, String provider, String paymentId, boolean isNeeded) {}

  /** The pages of an order at a provider that may still be paid. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public List<PaymentPage> polledPages(String orderId, String provider) {
    return read(
        "a.order_id = ? AND a.provider = ? AND a.checked_at IS NOT NULL", orderId, provider);
  }

  /** All pages of an order, polled or not. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public List<PaymentPage> pagesOfOrder(String orderId) {
    return read("a.order_id = ?", orderId);
  }

  private List<PaymentPage> read(String condition, Object... values) {
    return database
        .readWithoutWaiting(
            SELECT_PAGES + condition,
            row ->
                new PaymentPage(
                    row.getString(1),
                    row.getString(2),
                    Nfc.normalize(row.getString(3)),
                    row.getInt(4) == 1),
            values)
        .stream()
        // In SQL, this condition would make Derby join only the open pages.
        .filter(page -> page.paymentId() != null)
        .toList();
  }

  /** Records a page's state, after its event was processed. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void recordState(PaymentPage page, PaymentState state) {
    lockOrderAndFindAttempt(page.orderId(), page.provider(), page.paymentId())
        .ifPresent(
            attempt -> {
              if (state == PaymentState.PAID && !attempt.isEnded()) {
                attemptStore.end(attempt, page.paymentId(), "paid");
              }
              updatePolling(
                  attempt, state == PaymentState.OPEN || state == PaymentState.PROCESSING);
            });
  }

  /** Stops polling a page, unless its payment is processing. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void stopPolling(PaymentPage page) {
    lockOrderAndFindAttempt(page.orderId(), page.provider(), page.paymentId())
        .ifPresent(attempt -> updatePolling(attempt, attempt.isProcessing()));
  }

  /**
   * Ends the open page's attempt and its polling, if this payment certainly came from that page.
   *
   * <p>Transaction: mandatory, the one in which the payment settled its order.
   *
   * @param pageId the page that the webhook names; empty when the payment is tagged as opened by
   *     this deployment, and so comes from one of the order's pages
   */
  @Transactional(Transactional.TxType.MANDATORY)
  public void recordPaid(PaymentFact payment, Optional<String> pageId) {
    String orderId = payment.orderId();
    List<PaymentAttempt> matches =
        attemptStore.attempts(orderId, payment.provider()).stream()
            .filter(
                attempt ->
                    pageId.isPresent()
                        ? !attempt.isEnded()
                        : attempt.isForAmount(payment.amountMinor()))
            .toList();
    if (matches.size() == 1
        && matches.get(0).isPolled()
        && !matches.get(0).isEnded()
        && matches.get(0).isForAmount(payment.amountMinor())) {
      attemptStore
          .findOpen(orderId, payment.provider())
          .map(ProviderPayment::id)
          .filter(page -> pageId.orElse(page).equals(page))
          .ifPresent(
              page -> {
                matches.get(0).stopPolling();
                attemptStore.end(matches.get(0), page, "paid");
              });
    }
  }

  /** The ids of all pages of an order at a provider. Transaction: mandatory. */
  @Transactional(Transactional.TxType.MANDATORY)
  public List<String> pageIdsOf(String orderId, String provider) {
    return read("a.order_id = ? AND a.provider = ?", orderId, provider).stream()
        .map(PaymentPage::paymentId)
        .distinct()
        .toList();
  }

  /**
   * Ends the attempt of a page that has produced an authorization hold, so that the customer gets a
   * new page if the hold ends. From now on the hold is looked up, and not its page. Transaction:
   * mandatory.
   */
  @Transactional(Transactional.TxType.MANDATORY)
  public void recordAuthorized(String orderId, String provider, String page) {
    Optional<PaymentAttempt> checkoutAttempt = lockOrderAndFindAttempt(orderId, provider, page);
    checkoutAttempt
        .filter(attempt -> !attempt.isEnded())
        .ifPresent(attempt -> attemptStore.end(attempt, page, "authorized"));
    checkoutAttempt.ifPresent(attempt -> updatePolling(attempt, false));
  }

  private void updatePolling(PaymentAttempt attempt, boolean isStillPayable) {
    Instant now = StoredInstant.now();
    if (isStillPayable
        && attempt.isPolled()
        && attempt.begunAt().plus(MAX_POLLING_TIME).isAfter(now)) {
      attempt.keepPolling(now);
    } else {
      attempt.stopPolling();
    }
    orders.awaitProvider(attempt.orderId(), attemptStore.providerWait(attempt.orderId()));
  }

  /**
   * Lets the order wait for a payment that is processing, unless its result is already known.
   * Transaction: mandatory.
   *
   * @return false when no attempt has opened the payment
   */
  @Transactional(Transactional.TxType.MANDATORY)
  public boolean recordProcessing(PaymentEvent.Processing payment, Arrival arrival) {
    Optional<PaymentAttempt> checkoutAttempt =
        lockOrderAndFindAttempt(payment.orderId(), payment.provider(), payment.providerRef());
    checkoutAttempt
        .filter(attempt -> !attempt.isProcessing() && (attempt.isPolled() || !attempt.isEnded()))
        .ifPresent(
            attempt -> {
              attempt.keepPolling(StoredInstant.now());
              attempt.beginProcessing();
              orders.addNote(
                  payment.orderId(),
                  new HistoryNote(
                      "payment-processing",
                      payment.provider(),
                      payment.providerRef(),
                      null,
                      arrival));
              orders.awaitProvider(payment.orderId(), ProviderWait.PROCESSING);
            });
    return checkoutAttempt.isPresent();
  }

  private Optional<PaymentAttempt> lockOrderAndFindAttempt(
      String orderId, String provider, String paymentId) {
    orders.lockDue(TenantScope.ALL, orderId);
    return attemptStore.attemptOf(orderId, provider, paymentId);
  }
}
