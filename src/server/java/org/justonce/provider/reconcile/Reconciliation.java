package org.justonce.provider.reconcile;

import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Optional;
import org.justonce.container.NodeSingleton;
import org.justonce.log.CallContext;
import org.justonce.platform.Log;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.ProviderAccountStore;
import org.justonce.provider.ProviderLookups;
import org.justonce.provider.ProviderOutcome;
import org.justonce.provider.ProviderOutcome.Cause;
import org.justonce.provider.inbound.ProviderEventReceiver;
import org.justonce.sql.StoredInstant;

/**
 * Processes the work items of a provider's queue, its {@link Lane}: sends refunds, captures and
 * releases, and polls for events that webhooks missed. A failure delays only its item; a rate limit
 * pauses the lane.
 *
 * <p>Transaction: none.
 */
@NodeSingleton
record Reconciliation(
    PaymentProviders providers,
    ProviderAccountStore accounts,
    DueWork dueWork,
    WorkItemStore items,
    PaymentReconciler paymentReconciler,
    ProviderEventReceiver eventReceiver,
    RefundSender refundSender,
    HoldProcessor holdProcessor)
    implements Lane.Work {

  private static final Log LOG = Log.of(Reconciliation.class);

  private static final int MAX_EVENT_BATCHES = 10;

  @Inject
  Reconciliation {}

  @Override
  public WorkItemStore.Backlog enqueueDue(String lane) {
    providers
        .find(lane)
        .ifPresentOrElse(
            provider -> dueWork.enqueue(provider, false),
            () ->
                dueWork.enqueueManual(
                    providers.all().stream()
                        .filter(PaymentProvider::opensPayments)
                        .map(PaymentProvider::name)
                        .toList()));
    return items.backlog(lane);
  }

  /** Makes the provider's poll, lookups and retries due immediately. */
  void scheduleNow(PaymentProvider provider) {
    accounts.schedulePollNow(provider.name());
    items.retryNow(provider.name());
    dueWork.enqueue(provider, true);
  }

  @Override
  public Optional<WorkItem> claim(String lane, boolean mayRetry) {
    return items.claim(lane, mayRetry);
  }

  @Override
  public void attempt(WorkItem item) {
    Optional<PaymentProvider> provider = providers.find(item.lane());
    if (item.kind() == WorkItem.Kind.PAGE || item.kind() == WorkItem.Kind.AUTHORIZATION) {
      CallContext.current().order(item.targetId());
    }
    ProviderOutcome<?> outcome;
    try {
      outcome =
          provider.isEmpty()
              ? refundSender.leaveToOperator(item.targetId())
              : process(provider.get(), item);
    } catch (RuntimeException | Error e) {
      LOG.trace("An attempt has failed", e);
      outcome =
          new ProviderOutcome.Unknown<>(
              Cause.ITEM_FAILURE, "reported what could not be stored: " + e);
    }
    if (Thread.currentThread().isInterrupted()) {
      // The application is stopping. The item's claim will expire.
      return;
    }
    Optional<String> failure = outcome.failureMessage(item.lane());
    if (failure.isPresent() && item.failure() == null) {
      LOG.warn(
          "%s %s will be retried. %s".formatted(labelOf(item), item.targetId(), failure.get()));
    }
    failure.ifPresentOrElse(reason -> items.fail(item, reason), () -> items.complete(item));
    if (provider.isPresent()) {
      recordHealth(provider.get(), item, outcome);
    }
  }

  private static String labelOf(WorkItem item) {
    return switch (item.kind()) {
      case EVENTS -> "Reconciliation with payment provider";
      case PAGE -> "The lookup of the payment page of order";
      case REFUND -> "Refund";
      case AUTHORIZATION -> "The work on the authorization of order";
    };
  }

  private ProviderOutcome<?> process(PaymentProvider provider, WorkItem item) {
    return switch (item.kind()) {
      case EVENTS -> poll(provider);
      case PAGE ->
          paymentReconciler.reconcilePages(
              provider,
              item.targetId(),
              item.failingFor(),
              item.failure() != null && accounts.findOrCreate(provider.name()).failure() == null);
      case AUTHORIZATION -> holdProcessor.attempt(provider, item.targetId());
      case REFUND -> refundSender.attempt(provider, item.targetId());
    };
  }

  /** A provider's health is judged by the event poll if it has one, otherwise by each lookup. */
  private void recordHealth(PaymentProvider provider, WorkItem item, ProviderOutcome<?> outcome) {
    boolean isPoll = item.kind() == WorkItem.Kind.EVENTS;
    // canBeAsked() means that lookups are supported; showsEvents(), that events can be polled.
    boolean indicatesHealth = provider.canBeAsked() && isPoll == provider.showsEvents();
    switch (outcome) {
      case ProviderOutcome.Done<?> _ -> {
        if (indicatesHealth
            || ((isPoll || !provider.canBeAsked()) && !items.hasFailures(item.lane()))) {
          accounts.clearFailure(provider.name());
        }
      }
      case ProviderOutcome.NotDone<?> _ -> {}
      case ProviderOutcome.Unknown<?>(Cause cause, String detail) -> {
        boolean isRateLimited = cause == Cause.RATE_LIMITED;
        if (isRateLimited || isPoll || (indicatesHealth && cause != Cause.ITEM_FAILURE)) {
          accounts.recordFailure(provider.name(), detail, isRateLimited);
        }
      }
    }
  }

  /** The cursor moves after a batch is applied, so a crash repeats events and loses none. */
  private ProviderOutcome<?> poll(PaymentProvider provider) {
    Instant until = StoredInstant.now().minus(provider.pollInterval().dividedBy(2));
    String cursor = accounts.findOrCreate(provider.name()).eventCursor();
    boolean hasMore = provider.listsEvents();
    for (int i = 0; i < MAX_EVENT_BATCHES && hasMore; i++) {
      switch (provider.events(cursor, until)) {
        case ProviderOutcome.Done(ProviderLookups.Events batch) -> {
          batch.events().forEach(event -> eventReceiver.receivePolledEvent(provider, event, true));
          cursor = batch.cursor();
          accounts.advanceCursor(provider.name(), cursor);
          hasMore = batch.hasMore();
        }
        case ProviderOutcome.NotDone<?> rejected -> {
          if (provider.showsEvents()) {
            return new ProviderOutcome.Unknown<>(
                Cause.FAILURE, "does not list its events: " + rejected.detail());
          }
          // The API key may not read events, so checkout sessions and refunds are looked up
          // instead.
          hasMore = false;
        }
        case ProviderOutcome.Unknown<?> unknown -> {
          return unknown;
        }
      }
    }
    if (!hasMore) {
      accounts.recordPoll(provider.name(), provider.pollInterval(), provider.denied());
    }
    return ProviderOutcome.success();
  }
}
