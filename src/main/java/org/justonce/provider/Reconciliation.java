package org.justonce.provider;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.justonce.order.RefundAnswers;
import org.justonce.order.RefundRequest;
import org.justonce.platform.Log;
import org.justonce.platform.StoredInstant;

/**
 * Asks a provider for what its webhooks may not have brought: about payment pages, for its events,
 * and about refunds that have not ended. One node at a time does so, and holds no lock meanwhile.
 */
@ApplicationScoped
class Reconciliation {

  private static final Log LOG = Log.of(Reconciliation.class);

  /** Where events are read, looking up single pages and refunds is only a safety net. */
  private static final Duration BESIDE_EVENTS = Duration.ofHours(1);

  /** Of each kind in a turn, so that a backlog of one kind does not hold up the others. */
  private static final int MOST_LOOKUPS = 100;

  private static final int MOST_PAGES_OF_EVENTS = 10;

  private ProviderAccounts accounts;
  private PaymentPages pages;
  private ProviderChecks checks;
  private PaymentDeliveries deliveries;
  private RefundAnswers refunds;

  /** For the container. */
  Reconciliation() {}

  @Inject
  Reconciliation(
      ProviderAccounts accounts,
      PaymentPages pages,
      ProviderChecks checks,
      PaymentDeliveries deliveries,
      RefundAnswers refunds) {
    this.accounts = accounts;
    this.pages = pages;
    this.checks = checks;
    this.deliveries = deliveries;
    this.refunds = refunds;
  }

  /** Does what is due, unless another node does or a backoff lasts. Transaction: none. */
  void run(PaymentProvider provider) {
    accounts.claim(provider.name()).ifPresent(lease -> new Turn(provider, lease).run());
  }

  /** A failure ends its step; a rate limit or a lost lease ends the turn. */
  private final class Turn {

    private final PaymentProvider provider;
    private final ProviderAccounts.Lease lease;
    private final ProviderAccount account;
    private String failure;
    private boolean isOver;
    private boolean hasPolled;

    Turn(PaymentProvider provider, ProviderAccounts.Lease lease) {
      this.provider = provider;
      this.lease = lease;
      this.account = lease.account();
    }

    void run() {
      for (Runnable step :
          List.<Runnable>of(this::readEvents, this::checkPages, this::followRefunds)) {
        try {
          step.run();
        } catch (RuntimeException e) {
          LOG.trace("A step of reconciliation failed", e);
          failure = "reported something that could not be stored: " + e;
        }
      }
      if (failure == null) {
        accounts.release(lease, hasPolled);
        return;
      }
      if (account.failure() == null) {
        LOG.warn(
            "Reconciliation will be retried: payment provider " + provider.name() + " " + failure);
      }
      accounts.backOff(lease, failure, Backoff.after(account.failingFor()));
    }

    private void readEvents() {
      if (account.isPollDue() && (!provider.listsEvents() || readAllEvents())) {
        accounts.polled(lease, provider.pollInterval(), provider.denied());
        hasPolled = true;
      }
    }

    /** The cursor moves after a page is taken, so a crash repeats events and loses none. */
    private boolean readAllEvents() {
      Instant until = StoredInstant.now().minus(provider.pollInterval().dividedBy(2));
      String cursor = account.eventCursor();
      for (int i = 0; i < MOST_PAGES_OF_EVENTS && mayCall(); i++) {
        ProviderOutcome<ProviderLookups.Events> read = provider.events(cursor, until);
        if (read instanceof ProviderOutcome.NotDone<?> rejected && provider.showsEvents()) {
          failure = "does not list its events: " + rejected.detail();
        }
        if (read.done().isEmpty()) {
          return isAnswered(read) && !provider.showsEvents();
        }
        ProviderLookups.Events page = read.done().orElseThrow();
        page.events().forEach(event -> deliveries.receiveFound(provider.name(), event, true));
        cursor = page.cursor();
        accounts.advance(lease, cursor);
        if (!page.hasMore()) {
          return true;
        }
      }
      return false;
    }

    private void checkPages() {
      List<PaymentPages.Page> due = pages.due(provider.name(), lookupInterval(), MOST_LOOKUPS);
      if (due.isEmpty() && account.failure() != null) {
        // only a call can show that a failure is over
        due = pages.due(provider.name(), Duration.ZERO, 1);
      }
      for (PaymentPages.Page page : due) {
        if (!mayCall() || !isAnswered(checks.page(provider, page))) {
          return;
        }
      }
    }

    private void followRefunds() {
      Set<String> followed = new HashSet<>();
      while (!isOver && followed.size() < MOST_LOOKUPS) {
        Optional<RefundRequest> next = refunds.nextToFollow(provider.name(), lookupInterval());
        if (next.isEmpty()
            || !followed.add(next.get().id())
            || !mayCall()
            || !isAnswered(checks.refunds(provider, next.get().providerRef()))) {
          return;
        }
      }
    }

    /** Without events, each poll looks everything up. */
    private Duration lookupInterval() {
      if (provider.showsEvents()) {
        return failure == null ? BESIDE_EVENTS : provider.pollInterval();
      }
      return hasPolled ? Duration.ZERO : provider.pollInterval();
    }

    private boolean mayCall() {
      isOver = isOver || Thread.currentThread().isInterrupted() || !accounts.renew(lease);
      return !isOver;
    }

    private boolean isAnswered(ProviderOutcome<?> outcome) {
      if (outcome instanceof ProviderOutcome.Unknown<?> unknown) {
        failure = unknown.detail();
        isOver |= unknown.cause() == ProviderOutcome.Cause.RATE_LIMITED;
        return false;
      }
      return true;
    }
  }
}
