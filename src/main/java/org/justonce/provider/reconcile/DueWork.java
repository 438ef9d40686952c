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
import org.justonce.provider.ProviderAccounts;
import org.justonce.provider.checkout.CheckoutSessionStore;

/**
 * Finds what is to be done at a provider, and stores it as {@link WorkItems}. It follows from
 * orders, pages, holds and refunds, so nothing that changes these has to remember it.
 *
 * <p>Transaction: a new one.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.REQUIRES_NEW)
class DueWork {

  /** The lane of refunds whose providers take none from here. No provider can have this name. */
  static final String MANUAL = "(manual)";

  /** Where events are read, looking up single pages and refunds is only a safety net. */
  private static final Duration BESIDE_EVENTS = Duration.ofHours(1);

  /** While there is no payment page and no hold, events are read in every so many intervals. */
  private static final int IDLE_INTERVALS = 8;

  private static final String TO_SEND =
      "SELECT 'REFUND', id FROM refund WHERE due_at <= CURRENT_TIMESTAMP AND provider ";

  /** With the condition for their {@code due_at}. */
  private static final String HOLDS =
      "SELECT 'AUTHORIZATION', order_id FROM payment_authorization WHERE due_at %s AND provider = ?";

  /** With: for how long nothing has been looked up; since when an idle provider is due. */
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

  private WorkItems items;
  private ProviderAccounts accounts;
  private Database database;

  /** For the container. */
  DueWork() {}

  @Inject
  DueWork(WorkItems items, ProviderAccounts accounts, Database database) {
    this.items = items;
    this.accounts = accounts;
    this.database = database;
  }

  /**
   * Of a provider that opens payments.
   *
   * @param isUrgent whether an operator wants everything looked up now
   */
  void find(PaymentProvider provider, boolean isUrgent) {
    String name = provider.name();
    String due = "<= CURRENT_TIMESTAMP";
    if (!provider.canBeAsked()) {
      items.add(name, TO_SEND + "= ? UNION " + HOLDS.formatted(due), name, name);
      return;
    }
    Duration interval = provider.pollInterval();
    boolean eventsTellAll = accounts.read(name).failure() == null && provider.showsEvents();
    Duration unchecked = eventsTellAll ? BESIDE_EVENTS : isUrgent ? Duration.ZERO : interval;
    Duration idle =
        Collections.min(List.of(interval.multipliedBy(IDLE_INTERVALS - 1), BESIDE_EVENTS));
    String toLookUp =
        TO_LOOK_UP.formatted(
            database.nowPlus(unchecked.negated()),
            database.nowPlus(provider.listsEvents() ? idle.negated() : Duration.ZERO),
            CheckoutSessionStore.UNWANTED);
    String holds = HOLDS.formatted(isUrgent && !eventsTellAll ? "IS NOT NULL" : due);
    items.add(
        name, TO_SEND + "= ? UNION " + holds + " UNION " + toLookUp, name, name, name, name, name);
  }

  /** The refunds of all providers but these. */
  void findManual(List<String> providers) {
    String others = providers.stream().map(name -> ", ?").collect(Collectors.joining());
    items.add(MANUAL, TO_SEND + "NOT IN (''" + others + ")", providers.toArray());
  }
}
