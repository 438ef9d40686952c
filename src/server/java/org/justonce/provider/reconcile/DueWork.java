package org.justonce.provider.reconcile;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.justonce.platform.Database;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.ProviderAccountStore;
import org.justonce.provider.checkout.CheckoutSessionStore;

/**
 * Finds the work that is due at a provider, and stores it in {@link WorkItemStore}. The work is
 * derived from orders, hosted checkout pages, authorization holds and refunds, so code that changes
 * them need not schedule it.
 *
 * <p>Transaction: a new one.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.REQUIRES_NEW)
class DueWork {

  /** The work queue for refunds that operators must make by hand. No provider has this name. */
  static final String MANUAL_LANE = "(manual)";

  /** When events are polled, looking up single pages and refunds is only a fallback. */
  private static final Duration FALLBACK_LOOKUP_INTERVAL = Duration.ofHours(1);

  /** An idle provider's events are polled once in this many intervals, at most an hour late. */
  private static final int IDLE_INTERVALS = 8;

  private static final String REFUNDS_TO_SEND =
      "SELECT 'REFUND', id FROM refund WHERE due_at <= CURRENT_TIMESTAMP AND provider ";

  /** The placeholder is the condition on {@code due_at}. An untracked hold has no order. */
  private static final String HOLDS =
      "SELECT 'AUTHORIZATION', CASE WHEN order_id = '' THEN id ELSE order_id END FROM payment_authorization WHERE due_at %s AND provider = ?";

  /**
   * Format arguments: the time up to which a last lookup is stale, the same time for the event poll
   * of an idle provider, and the condition that an order no longer needs a payment page.
   */
  private static final String TO_LOOK_UP =
      """
      SELECT 'REFUND', id FROM refund
      WHERE status = 'PENDING' AND provider = ? AND due_at IS NULL AND COALESCE(checked_at, asked_at) <= %1$s
      UNION
      SELECT 'PAGE', a.order_id FROM payment_attempt a JOIN customer_order o ON o.id = a.order_id
      WHERE a.provider = ? AND a.checked_at IS NOT NULL AND (a.checked_at <= %1$s OR a.processing = 0 AND %3$s)
      UNION
      SELECT 'EVENTS', provider FROM provider_account p
      WHERE provider = ? AND events_due_at <= CURRENT_TIMESTAMP AND (events_due_at <= %2$s OR failure IS NOT NULL
        OR EXISTS (
          SELECT 1 FROM payment_attempt a WHERE a.provider = p.provider AND a.checked_at IS NOT NULL AND a.processing = 0)
        OR EXISTS (SELECT 1 FROM payment_authorization h WHERE h.due_at IS NOT NULL AND h.provider = p.provider))""";

  private WorkItemStore items;
  private ProviderAccountStore accounts;
  private Database database;

  /** For the container. */
  DueWork() {}

  @Inject
  DueWork(WorkItemStore items, ProviderAccountStore accounts, Database database) {
    this.items = items;
    this.accounts = accounts;
    this.database = database;
  }

  /** Stores a provider's due work. The flag skips the lookup interval unless events are polled. */
  void enqueue(PaymentProvider provider, boolean lookUpAllNow) {
    String name = provider.name();
    String due = "<= CURRENT_TIMESTAMP";
    boolean supportsLookups = provider.canBeAsked();
    if (!supportsLookups) {
      items.add(name, REFUNDS_TO_SEND + "= ? UNION " + HOLDS.formatted(due), name, name);
      return;
    }
    Duration interval = provider.pollInterval();
    boolean pollsEvents =
        accounts.findOrCreateInCallerTransaction(name).failure() == null && provider.showsEvents();
    Duration lookupInterval =
        pollsEvents ? FALLBACK_LOOKUP_INTERVAL : lookUpAllNow ? Duration.ZERO : interval;
    Duration idleDelay =
        Collections.min(
            List.of(interval.multipliedBy(IDLE_INTERVALS - 1), FALLBACK_LOOKUP_INTERVAL));
    String toLookUp =
        TO_LOOK_UP.formatted(
            database.nowPlus(lookupInterval.negated()),
            database.nowPlus(provider.listsEvents() ? idleDelay.negated() : Duration.ZERO),
            CheckoutSessionStore.PAGE_NOT_NEEDED_SQL);
    String holds = HOLDS.formatted(lookUpAllNow && !pollsEvents ? "IS NOT NULL" : due);
    String dueQuery = REFUNDS_TO_SEND + "= ? UNION " + holds + " UNION " + toLookUp;
    items.add(name, dueQuery, name, name, name, name, name);
  }

  /** Stores the due refunds of all providers except the given ones in the manual work queue. */
  void enqueueManual(List<String> providers) {
    String placeholders = providers.stream().map(name -> ", ?").collect(Collectors.joining());
    items.add(
        MANUAL_LANE, REFUNDS_TO_SEND + "NOT IN (''" + placeholders + ")", providers.toArray());
  }
}
