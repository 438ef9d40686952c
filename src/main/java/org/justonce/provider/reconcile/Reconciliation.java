package org.justonce.provider.reconcile;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Optional;
import org.justonce.platform.CallContext;
import org.justonce.platform.Log;
import org.justonce.platform.StoredInstant;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.ProviderAccounts;
import org.justonce.provider.ProviderLookups;
import org.justonce.provider.ProviderOutcome;
import org.justonce.provider.ProviderOutcome.Cause;
import org.justonce.provider.inbound.PaymentDeliveries;

/**
 * Does the work of a lane: sends refunds, captures and releases, and asks the provider for what its
 * webhooks may not have brought. A failure delays only its item; a rate limit pauses the lane.
 *
 * <p>Transaction: none.
 */
@ApplicationScoped
class Reconciliation implements Lane.Work {

  private static final Log LOG = Log.of(Reconciliation.class);

  private static final int MOST_PAGES_OF_EVENTS = 10;

  private PaymentProviders providers;
  private ProviderAccounts accounts;
  private DueWork due;
  private WorkItems items;
  private ProviderChecks checks;
  private PaymentDeliveries deliveries;
  private RefundSender refunds;
  private AuthorizationSender holds;

  /** For the container. */
  Reconciliation() {}

  @Inject
  Reconciliation(
      PaymentProviders providers,
      ProviderAccounts accounts,
      DueWork due,
      WorkItems items,
      ProviderChecks checks,
      PaymentDeliveries deliveries,
      RefundSender refunds,
      AuthorizationSender holds) {
    this.holds = holds;
    this.providers = providers;
    this.accounts = accounts;
    this.due = due;
    this.items = items;
    this.checks = checks;
    this.deliveries = deliveries;
    this.refunds = refunds;
  }

  @Override
  public WorkItems.Backlog findDue(String lane) {
    providers
        .find(lane)
        .ifPresentOrElse(
            provider -> due.find(provider, false),
            () ->
                due.findManual(
                    providers.all().stream()
                        .filter(PaymentProvider::opensPayments)
                        .map(PaymentProvider::name)
                        .toList()));
    return items.backlog(lane);
  }

  /** Has everything looked up and retried within seconds. */
  void hurry(PaymentProvider provider) {
    accounts.pollNow(provider.name());
    items.retryNow(provider.name());
    due.find(provider, true);
  }

  @Override
  public Optional<WorkItem> claim(String lane, boolean mayRetry) {
    return items.claim(lane, mayRetry);
  }

  @Override
  public void attempt(WorkItem item) {
    Optional<PaymentProvider> provider = providers.find(item.lane());
    if (item.kind() == WorkItem.Kind.PAGE || item.kind() == WorkItem.Kind.AUTHORIZATION) {
      CallContext.current().order(item.subject());
    }
    ProviderOutcome<?> outcome;
    try {
      outcome =
          provider.isEmpty() ? refunds.leaveToOperator(item.subject()) : work(provider.get(), item);
    } catch (RuntimeException e) {
      LOG.trace("An attempt has failed", e);
      outcome =
          new ProviderOutcome.Unknown<>(Cause.OF_ITEM, "reported what could not be stored: " + e);
    }
    if (Thread.currentThread().isInterrupted()) {
      // the application stops, and the claim runs out
      return;
    }
    Optional<String> failure = outcome.failure(item.lane());
    if (failure.isPresent() && item.failure() == null) {
      LOG.warn("%s %s will be retried. %s".formatted(nounOf(item), item.subject(), failure.get()));
    }
    failure.ifPresentOrElse(why -> items.fail(item, why), () -> items.complete(item));
    if (provider.isPresent()) {
      noteHealth(provider.get(), item, outcome);
    }
  }

  private static String nounOf(WorkItem item) {
    return switch (item.kind()) {
      case EVENTS -> "Reconciliation with payment provider";
      case PAGE -> "The lookup of the payment page of order";
      case REFUND -> "Refund";
      case AUTHORIZATION -> "The work on the authorization of order";
    };
  }

  private ProviderOutcome<?> work(PaymentProvider provider, WorkItem item) {
    return switch (item.kind()) {
      case EVENTS -> poll(provider);
      case PAGE ->
          checks.pages(
              provider,
              item.subject(),
              item.failingFor(),
              item.failure() != null && accounts.of(provider.name()).failure() == null);
      case AUTHORIZATION -> holds.attempt(provider, item.subject());
      case REFUND -> refunds.attempt(provider, item.subject());
    };
  }

  /** Where events are read, the poll tells whether the provider works; elsewhere each lookup. */
  private void noteHealth(PaymentProvider provider, WorkItem item, ProviderOutcome<?> outcome) {
    boolean isPoll = item.kind() == WorkItem.Kind.EVENTS;
    boolean tells = provider.canBeAsked() && isPoll == provider.showsEvents();
    if (outcome instanceof ProviderOutcome.Unknown<?> unknown) {
      boolean isLimited = unknown.cause() == Cause.RATE_LIMITED;
      if (isLimited || isPoll || (tells && unknown.cause() != Cause.OF_ITEM)) {
        accounts.noteFailure(provider.name(), unknown.detail(), isLimited);
      }
    } else if (outcome.done().isPresent()
        && (tells || ((isPoll || !provider.canBeAsked()) && !items.hasFailures(item.lane())))) {
      accounts.noteWorking(provider.name());
    }
  }

  /** The cursor moves after a page is taken, so a crash repeats events and loses none. */
  private ProviderOutcome<?> poll(PaymentProvider provider) {
    Instant until = StoredInstant.now().minus(provider.pollInterval().dividedBy(2));
    String cursor = accounts.of(provider.name()).eventCursor();
    boolean hasMore = provider.listsEvents();
    for (int i = 0; i < MOST_PAGES_OF_EVENTS && hasMore; i++) {
      ProviderOutcome<ProviderLookups.Events> read = provider.events(cursor, until);
      if (read instanceof ProviderOutcome.Done<ProviderLookups.Events> done) {
        done.result().events().forEach(one -> deliveries.receiveFound(provider.name(), one, true));
        cursor = done.result().cursor();
        accounts.advance(provider.name(), cursor);
        hasMore = done.result().hasMore();
      } else if (read instanceof ProviderOutcome.NotDone<?> rejected) {
        if (provider.showsEvents()) {
          return new ProviderOutcome.Unknown<>(
              Cause.FAILURE, "does not list its events: " + rejected.detail());
        }
        // the key may not read them, so pages and refunds are looked up instead
        hasMore = false;
      } else {
        return read;
      }
    }
    if (!hasMore) {
      accounts.polled(provider.name(), provider.pollInterval(), provider.denied());
    }
    return ProviderOutcome.finished();
  }
}
