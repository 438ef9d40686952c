package org.justonce.console;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.admin.DeadLetterFigures;
import org.justonce.admin.ManualRefunds;
import org.justonce.console.messages.QueuesPage;
import org.justonce.console.page.Concern;
import org.justonce.console.page.PageUrls;
import org.justonce.dialect.StoreFailure;
import org.justonce.idempotency.FailFastCause;
import org.justonce.idempotency.FailFastSetting;
import org.justonce.idempotency.FailFastSwitch;
import org.justonce.idempotency.administration.IdempotencyRecords;
import org.justonce.idempotency.claim.RunningKey;
import org.justonce.inquiry.Backlog;
import org.justonce.inquiry.Backlogs;
import org.justonce.messaging.outbox.OutboxRelay;
import org.justonce.metrics.Figures;
import org.justonce.node.job.JobReadiness;
import org.justonce.outbound.OutboundSwitch;
import org.justonce.platform.Database;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.reconcile.WorkItemStore;
import org.justonce.recovery.Recoveries;
import org.justonce.recovery.Recovery;
import org.justonce.sql.StoredInstant;

/** Finds the technical and business problems that need an operator's attention. */
@ApplicationScoped
class ConcernFinder {

  /** An event or a queued provider call that waits longer than this is reported as delayed. */
  private static final Duration DELAY_THRESHOLD = Duration.ofMinutes(1);

  private static final int MAX_COUNTED_DEAD_LETTERS = DeadLetterFigures.MOST;

  @EJB private OutboxRelay outboxPublisher;
  @Inject @Any private JobReadiness jobs;
  @Inject private DeadLetterFigures deadLetters;
  @Inject private BusinessConcerns businessConcerns;
  @Inject private FailFastSwitch failFast;
  @Inject private IdempotencyRecords idempotencyRecords;
  @Inject private Figures gauges;
  @Inject private ManualRefunds manualRefunds;
  @Inject private Backlogs backlogs;
  @Inject private PaymentProviders providers;
  @Inject private WorkItemStore providerCalls;
  @Inject private OutboundSwitch outbound;
  @Inject private QueuesPage queues;
  @Inject private Recoveries recoveries;
  @Inject private Database database;

  /**
   * Returns the current concerns, most urgent first. Broker metrics may be a few seconds old. An
   * unavailable database is reported as a concern.
   */
  List<Concern> find() {
    List<Concern> allConcerns = new ArrayList<>();
    failFastConcern().ifPresent(allConcerns::add);
    delayedEventsConcern().ifPresent(allConcerns::add);
    allConcerns.addAll(queues.concerns());
    deadLetters.queues().stream().map(ConcernFinder::deadLetterConcern).forEach(allConcerns::add);
    stuckRequestsConcern().ifPresent(allConcerns::add);
    jobs.failing().forEach((job, cause) -> allConcerns.add(jobConcern(job, cause)));
    try {
      recoveries.list().stream()
          .filter(Recovery::isUnchecked)
          .map(RecoveriesPage::concern)
          .forEach(allConcerns::add);
      Stream.of(
              businessConcerns.find(manualRefunds.requestTimes()),
              providerConcerns(),
              workQueueConcerns(),
              keyAndMessageConcerns())
          .flatMap(concerns -> concerns)
          .filter(concern -> concern.count() > 0)
          .forEach(allConcerns::add);
    } catch (RuntimeException e) {
      if (database.classify(e) == StoreFailure.OTHER) {
        throw e;
      }
      allConcerns.add(
          0,
          new Concern(
              "The database does not respond",
              0,
              null,
              "This list is not complete. Check the database and its disk.",
              "node.xhtml",
              true));
    }
    return allConcerns.stream()
        .sorted(Comparator.comparing(concern -> !concern.isUrgent()))
        .toList();
  }

  private static Concern jobConcern(String job, String cause) {
    return new Concern("A background job fails: " + job, 0, null, cause, "node.xhtml", false);
  }

  private Optional<Concern> failFastConcern() {
    if (failFast.causes().isEmpty()) {
      return Optional.empty();
    }
    boolean isManual = failFast.causes().contains(FailFastCause.MANUAL);
    return Optional.of(
        new Concern(
            "Orders and payments are rejected",
            0,
            isManual ? failFast.setting().flatMap(FailFastSetting::changedAt).orElse(null) : null,
            isManual
                ? "An operator has stopped them. Resume when that is no longer needed."
                : "The database is failing. Check it and its disk; this node resumes automatically.",
            "fail-fast.xhtml",
            true));
  }

  private Optional<Concern> delayedEventsConcern() {
    long unsentCount = (long) gauges.now("justonce_outbox_waiting");
    Duration oldestAge =
        Duration.ofSeconds((long) gauges.now("justonce_outbox_oldest_waiting_seconds"));
    boolean isBrokerDown = !outboxPublisher.reachesBroker().orElse(true);
    if (!isBrokerDown && oldestAge.compareTo(DELAY_THRESHOLD) < 0) {
      return Optional.empty();
    }
    return Optional.of(
        new Concern(
            (isBrokerDown ? "Broker unavailable: " : "Delayed: ")
                + Concern.countWithNoun(unsentCount, "unsent event"),
            unsentCount,
            unsentCount == 0 ? null : StoredInstant.now().minus(oldestAge),
            "Check the broker and its disk. Events and payment results wait, and resume automatically.",
            "outbox.xhtml?state=WAITING&sort=OLDEST",
            true));
  }

  private static Concern deadLetterConcern(DeadLetterFigures.Dead backlog) {
    return new Concern(
        "%s%s of %s"
            .formatted(
                backlog.count() < MAX_COUNTED_DEAD_LETTERS ? "" : "At least ",
                Concern.countWithNoun(backlog.count(), "dead letter"),
                backlog.queue().consumer()),
        backlog.count(),
        backlog.since(),
        "Fix the cause and send them again, or discard them.",
        PageUrls.of("dead-letters", "queue", backlog.queue().queue()),
        true);
  }

  /** Reads this node's memory, because the record of an uncommitted request cannot be queried. */
  private Optional<Concern> stuckRequestsConcern() {
    List<RunningKey> stuckKeys =
        idempotencyRecords.running().stream()
            .filter(key -> !key.leased() && key.elapsed().compareTo(Backlogs.STUCK_KEY_AGE) > 0)
            .toList();
    return stuckKeys.stream()
        .findFirst()
        .map(
            longest ->
                new Concern(
                    Concern.countWithNoun(stuckKeys.size(), "stuck request") + " on this node",
                    stuckKeys.size(),
                    StoredInstant.now().minus(longest.elapsed()),
                    "Look for locks in the database. Their retries get 409 until they end.",
                    "node.xhtml",
                    true));
  }

  private Stream<Concern> providerConcerns() {
    Instant now = StoredInstant.now();
    return Stream.of(
        concern(
            backlogs.providerEventsWithReason("refund-doubled", now.minus(Duration.ofDays(7))),
            "duplicate refund",
            "A provider made two refunds for one request. Ask the customer to return one.",
            "provider-events.xhtml?reason=REFUND_DOUBLED"),
        concern(
            backlogs.failingProviders(now.minus(Duration.ofMinutes(5))),
            "unreachable payment provider",
            "Missed webhooks go unnoticed meanwhile. Its page has the cause.",
            "providers.xhtml"),
        concern(
            backlogs.providerEventsWithReason("webhook-missed", now.minus(Duration.ofDays(1))),
            "missed webhook",
            "Polling has booked the money. Check the webhook's URL, secret and event types at the provider.",
            "provider-events.xhtml?reason=WEBHOOK_MISSED"));
  }

  private Stream<Concern> workQueueConcerns() {
    return providers.all().stream().map(PaymentProvider::name).flatMap(this::workQueueConcernsOf);
  }

  private Stream<Concern> workQueueConcernsOf(String provider) {
    WorkItemStore.Backlog backlog = providerCalls.backlog(provider);
    String page = PageUrls.of("provider", "id", provider);
    long delayedCount = backlog.oldestWait().compareTo(DELAY_THRESHOLD) < 0 ? 0 : backlog.due();
    return Stream.of(
        new Concern(
            Concern.countWithNoun(backlog.stuck(), "stuck item") + " at " + provider,
            backlog.stuck(),
            backlog.stuckSince(),
            "Lookups, captures or refunds keep failing, and are retried. The provider's page says why.",
            page,
            false),
        new Concern(
            Concern.countWithNoun(delayedCount, "delayed item") + " at " + provider,
            delayedCount,
            StoredInstant.now().minus(backlog.oldestWait()),
            "Lookups, captures and refunds wait, because %s."
                .formatted(
                    outbound.isOff()
                        ? OutboundSwitch.REASON
                        : "the provider is slow or limits our requests"),
            page,
            false));
  }

  private Stream<Concern> keyAndMessageConcerns() {
    return Stream.of(
        concern(
            backlogs.stuckKeys(),
            "stuck key",
            "Their retries get 409. Release a key whose request hangs.",
            "records.xhtml?state=RUNNING"),
        concern(
            backlogs.failedMessages(),
            "failed message",
            "They are being retried, or are dead letters. Acknowledge those that need no action.",
            "message-failures.xhtml"),
        concern(
            backlogs.failingEndpoints(),
            "failing webhook endpoint",
            "Show the tenant the last response. Enable an endpoint that works again.",
            "endpoints.xhtml?troubled=true"),
        concern(
            backlogs.parkedEvents(), // An operator has suspended the sending of these events.
            "parked event",
            "Later events of their orders wait. Retry them when subscribers are ready.",
            "outbox.xhtml?state=PARKED"),
        concern(
            backlogs.ignoredProviderEvents(StoredInstant.now().minus(Duration.ofDays(1))),
            "unusable provider event",
            "They came in the last 24 hours. Each says whether it took effect, and what to do.",
            "provider-events.xhtml"));
  }

  private static Concern concern(Backlog backlog, String noun, String advice, String url) {
    return new Concern(
        Concern.countWithNoun(backlog.count(), noun),
        backlog.count(),
        backlog.since(),
        advice,
        url,
        false);
  }
}
