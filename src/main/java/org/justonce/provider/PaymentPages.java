package org.justonce.provider;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.justonce.application.ComposedText;
import org.justonce.order.OrderService;
import org.justonce.order.ProviderWait;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.MoneyNote;
import org.justonce.platform.Database;
import org.justonce.platform.SqlQuery;
import org.justonce.platform.StoredInstant;

/**
 * The payment pages that may still bring money. Whether one is still wanted follows from its order,
 * so no cancellation, expiry or payment has to remember to end it.
 */
@ApplicationScoped
class PaymentPages {

  /** A page that is unwanted and still open is tried again after this. */
  private static final Duration RETRY = Duration.ofSeconds(4);

  /** No page is watched for longer. */
  private static final Duration LONGEST = Duration.ofDays(90);

  private static final String UNWANTED =
      """
      (a.ended_at IS NOT NULL OR o.status <> 'INVENTORY_RESERVED' OR o.expires_at <= CURRENT_TIMESTAMP
        OR a.amount_minor <> o.total_minor - COALESCE(o.paid_minor, 0))""";

  private static final String PAGES =
      """
      SELECT a.order_id, a.provider, COALESCE(a.provider_payment_id, r.provider_payment_id),
        CASE WHEN %s THEN 0 ELSE 1 END
      FROM payment_attempt a JOIN customer_order o ON o.id = a.order_id
      LEFT JOIN payment_request r ON r.order_id = a.order_id AND r.provider = a.provider AND a.ended_at IS NULL
      WHERE COALESCE(a.provider_payment_id, r.provider_payment_id) IS NOT NULL AND\s"""
          .formatted(UNWANTED);

  private PaymentRequestStore store;
  private OrderService orders;
  private Database database;

  /** For the container. */
  PaymentPages() {}

  @Inject
  PaymentPages(PaymentRequestStore store, OrderService orders, Database database) {
    this.store = store;
    this.orders = orders;
    this.database = database;
  }

  /**
   * A page at a provider.
   *
   * @param isWanted whether its order would take its money
   */
  record Page(String orderId, String provider, String paymentId, boolean isWanted) {}

  /**
   * Those that are to be ended, or were not looked up within the interval; the longest ago first.
   *
   * <p>Transaction: a new one.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  List<Page> due(String provider, Duration interval, int limit) {
    return read(
        """
        a.provider = ? AND a.checked_at <= %s
        AND (a.checked_at <= %s OR a.processing = 0 AND %s)
        ORDER BY a.checked_at FETCH FIRST %d ROWS ONLY"""
            .formatted(
                database.nowPlus(RETRY.negated()),
                database.nowPlus(interval.negated()),
                UNWANTED,
                limit),
        provider);
  }

  /** All of an order, watched or not. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  List<Page> ofOrder(String orderId) {
    return read("a.order_id = ?", orderId);
  }

  private List<Page> read(String condition, String value) {
    return database.read(
        new SqlQuery<>(
            PAGES + condition + database.withoutWaiting(),
            row ->
                new Page(
                    row.getString(1),
                    row.getString(2),
                    ComposedText.of(row.getString(3)),
                    row.getInt(4) == 1)),
        value);
  }

  /** Notes how a page stands, after its event was taken. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void checked(Page page, ProviderLookups.PageState state) {
    lock(page.orderId(), page.provider(), page.paymentId())
        .ifPresent(
            attempt -> {
              if (state == ProviderLookups.PageState.PAID && !attempt.isEnded()) {
                store.end(attempt, page.paymentId(), "paid");
              }
              watch(
                  attempt,
                  state == ProviderLookups.PageState.OPEN
                      || state == ProviderLookups.PageState.PROCESSING);
            });
  }

  /**
   * Notes a lookup without a result. Transaction: a new one.
   *
   * @param isRetried false when the provider will never tell; a payment that is processing is still
   *     waited for
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void unanswered(Page page, boolean isRetried) {
    lock(page.orderId(), page.provider(), page.paymentId())
        .ifPresent(attempt -> watch(attempt, isRetried || attempt.isProcessing()));
  }

  private void watch(PaymentAttempt attempt, boolean goesOn) {
    Instant now = StoredInstant.now();
    if (goesOn && attempt.isWatched() && attempt.begunAt().plus(LONGEST).isAfter(now)) {
      attempt.watch(now);
    } else {
      attempt.stopWatching();
    }
    orders.awaitProvider(attempt.orderId(), store.providerWait(attempt.orderId()));
  }

  /**
   * Lets the order wait for a payment that is processing, unless its end is known already.
   *
   * <p>Transaction: mandatory.
   *
   * @return false when no attempt has opened it
   */
  @Transactional(Transactional.TxType.MANDATORY)
  boolean noteProcessing(PaymentEvent.Processing payment, Arrival arrival) {
    Optional<PaymentAttempt> opener =
        lock(payment.orderId(), payment.provider(), payment.providerRef());
    opener
        .filter(one -> !one.isProcessing() && (one.isWatched() || !one.isEnded()))
        .ifPresent(
            attempt -> {
              attempt.watch(StoredInstant.now());
              attempt.beginProcessing();
              orders.note(
                  payment.orderId(),
                  new MoneyNote(
                      "payment-processing",
                      payment.provider(),
                      payment.providerRef(),
                      null,
                      arrival));
              orders.awaitProvider(payment.orderId(), ProviderWait.PROCESSING);
            });
    return opener.isPresent();
  }

  private Optional<PaymentAttempt> lock(String orderId, String provider, String paymentId) {
    orders.lockDue(null, orderId);
    return store.attemptOf(orderId, provider, paymentId);
  }
}
