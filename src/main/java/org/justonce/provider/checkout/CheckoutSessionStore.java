package org.justonce.provider.checkout;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.justonce.application.TenantScope;
import org.justonce.application.json.Nfc;
import org.justonce.order.OrderService;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.MoneyNote;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.ProviderWait;
import org.justonce.platform.Database;
import org.justonce.platform.SqlQuery;
import org.justonce.platform.StoredInstant;
import org.justonce.provider.PaymentEvent;
import org.justonce.provider.ProviderLookups;
import org.justonce.provider.ProviderPayment;

/**
 * The payment pages that may still bring money. Whether one is still wanted follows from its order,
 * so no cancellation, expiry or payment has to remember to end it.
 */
@ApplicationScoped
public class CheckoutSessionStore {

  /** No page is watched for longer. */
  public static final Duration LONGEST = Duration.ofDays(90);

  /** SQL for an attempt {@code a} whose order {@code o} would not take its money. */
  public static final String UNWANTED =
      """
      (a.ended_at IS NOT NULL OR o.status <> 'INVENTORY_RESERVED' OR o.expires_at <= CURRENT_TIMESTAMP
        OR a.amount_minor <> o.total_minor - COALESCE(o.paid_minor, 0) OR o.authorization_status IN ('HELD', 'CAPTURING'))""";

  private static final String PAGES =
      """
      SELECT a.order_id, a.provider, COALESCE(a.provider_payment_id, r.provider_payment_id),
        CASE WHEN %s THEN 0 ELSE 1 END
      FROM payment_attempt a JOIN customer_order o ON o.id = a.order_id
      LEFT JOIN payment_request r ON r.order_id = a.order_id AND r.provider = a.provider AND a.ended_at IS NULL
      WHERE\s"""
          .formatted(UNWANTED);

  private PaymentRequestStore store;
  private OrderService orders;
  private Database database;

  /** For the container. */
  CheckoutSessionStore() {}

  @Inject
  public CheckoutSessionStore(PaymentRequestStore store, OrderService orders, Database database) {
    this.store = store;
    this.orders = orders;
    this.database = database;
  }

  /**
   * A page at a provider.
   *
   * @param isWanted whether its order would take its money
   */
  public record Page(String orderId, String provider, String paymentId, boolean isWanted) {}

  /** Those of an order at a provider that may still bring money. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public List<Page> watched(String orderId, String provider) {
    return read(
        "a.order_id = ? AND a.provider = ? AND a.checked_at IS NOT NULL", orderId, provider);
  }

  /** All of an order, watched or not. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public List<Page> ofOrder(String orderId) {
    return read("a.order_id = ?", orderId);
  }

  private List<Page> read(String condition, Object... values) {
    return database
        .read(
            new SqlQuery<>(
                PAGES + condition + database.withoutWaiting(),
                row ->
                    new Page(
                        row.getString(1),
                        row.getString(2),
                        Nfc.of(row.getString(3)),
                        row.getInt(4) == 1)),
            values)
        .stream()
        // not in SQL, where Derby would take the condition for a reason to join only open pages
        .filter(page -> page.paymentId() != null)
        .toList();
  }

  /** Notes how a page stands, after its event was taken. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void checked(Page page, ProviderLookups.PageState state) {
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
   * Leaves a page to webhooks; a payment that is processing is still waited for.
   *
   * <p>Transaction: a new one.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void giveUp(Page page) {
    lock(page.orderId(), page.provider(), page.paymentId())
        .ifPresent(attempt -> watch(attempt, attempt.isProcessing()));
  }

  /**
   * Ends the open page if it has surely brought this money, so that it needs no lookup.
   *
   * <p>Transaction: mandatory, in which the payment has settled its order.
   *
   * @param named the id of the page as the webhook gives it; empty when the money has our mark, and
   *     so comes from one of the order's pages
   */
  @Transactional(Transactional.TxType.MANDATORY)
  public void notePaid(PaymentFact money, Optional<String> named) {
    String orderId = money.orderId();
    List<PaymentAttempt> fitting =
        store.attempts(orderId, money.provider()).stream()
            .filter(
                attempt ->
                    named.isPresent() ? !attempt.isEnded() : attempt.asksFor(money.amountMinor()))
            .toList();
    if (fitting.size() == 1
        && fitting.get(0).isWatched()
        && !fitting.get(0).isEnded()
        && fitting.get(0).asksFor(money.amountMinor())) {
      store
          .open(orderId, money.provider())
          .map(ProviderPayment::id)
          .filter(page -> named.orElse(page).equals(page))
          .ifPresent(
              page -> {
                fitting.get(0).stopWatching();
                store.end(fitting.get(0), page, "paid");
              });
    }
  }

  /** The ids of all pages of an order at a provider. Transaction: mandatory. */
  @Transactional(Transactional.TxType.MANDATORY)
  public List<String> idsOf(String orderId, String provider) {
    return read("a.order_id = ? AND a.provider = ?", orderId, provider).stream()
        .map(Page::paymentId)
        .distinct()
        .toList();
  }

  /**
   * Ends the attempt of a page that has brought a hold, so that the customer gets a new page if the
   * hold ends. From now on the hold is looked up, and not its page. Transaction: mandatory.
   */
  @Transactional(Transactional.TxType.MANDATORY)
  public void noteAuthorized(String orderId, String provider, String page) {
    Optional<PaymentAttempt> opener = lock(orderId, provider, page);
    opener
        .filter(attempt -> !attempt.isEnded())
        .ifPresent(attempt -> store.end(attempt, page, "authorized"));
    opener.ifPresent(attempt -> watch(attempt, false));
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
  public boolean noteProcessing(PaymentEvent.Processing payment, Arrival arrival) {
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
    orders.lockDue(TenantScope.ALL, orderId);
    return store.attemptOf(orderId, provider, paymentId);
  }
}
