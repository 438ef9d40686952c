package org.justonce.console;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.admin.DeadLetterFigures;
import org.justonce.admin.OpenMoney;
import org.justonce.console.messages.QueuesPage;
import org.justonce.console.page.Address;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.Concern;
import org.justonce.idempotency.FailFastCause;
import org.justonce.idempotency.FailFastSetting;
import org.justonce.idempotency.FailFastSwitch;
import org.justonce.idempotency.IdempotencyRecords;
import org.justonce.idempotency.RunningKey;
import org.justonce.inquiry.Backlog;
import org.justonce.inquiry.Backlogs;
import org.justonce.messaging.OutboxRelay;
import org.justonce.platform.Database;
import org.justonce.platform.Figures;
import org.justonce.platform.StoreFailure;
import org.justonce.platform.StoredInstant;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.reconcile.WorkItems;
import org.justonce.recovery.Recoveries;
import org.justonce.recovery.Recovery;

/** Finds what needs an operator, the most urgent first. */
@ApplicationScoped
class Concerns {

  /** Events and items that wait for longer are held up. */
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

  @EJB private OutboxRelay relay;
  @Inject private DeadLetterFigures deadLetters;
  @Inject private BusinessConcerns business;
  @Inject private FailFastSwitch failFast;
  @Inject private IdempotencyRecords records;
  @Inject private Figures figures;
  @Inject private OpenMoney money;
  @Inject private Backlogs backlogs;
  @Inject private PaymentProviders providers;
  @Inject private WorkItems work;
  @Inject private QueuesPage queues;
  @Inject private Recoveries recoveries;
  @Inject private Database database;

  /**
   * As it is now; what the broker has, as of some seconds ago. A database that fails is one more.
   */
  List<Concern> find() {
    List<Concern> found = new ArrayList<>();
    stop().ifPresent(found::add);
    heldUpEvents().ifPresent(found::add);
    found.addAll(queues.concerns());
    deadLetters.queues().stream().map(Concerns::dead).forEach(found::add);
    slowRequests().ifPresent(found::add);
    try {
      recoveries.list().stream()
          .filter(Recovery::isOpen)
          .map(RecoveriesPage::concern)
          .forEach(found::add);
      Stream.of(
              ofMoney(),
              Stream.of(business.approvals(), business.overdrawn(), business.lapsing()),
              ofProviders(),
              ofLanes(),
              ofTheRest())
          .flatMap(some -> some)
          .filter(concern -> concern.count() > 0)
          .forEach(found::add);
    } catch (RuntimeException e) {
      if (database.classify(e) == StoreFailure.OTHER) {
        throw e;
      }
      found.add(
          0,
          new Concern(
              "The database does not respond",
              0,
              null,
              "This list is not complete. Check the database and its disk.",
              "node.xhtml",
              true));
    }
    return found.stream().sorted(Comparator.comparing(concern -> !concern.isUrgent())).toList();
  }

  private Optional<Concern> stop() {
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

  private Optional<Concern> heldUpEvents() {
    long waiting = (long) figures.now("justonce_outbox_waiting");
    Duration oldest =
        Duration.ofSeconds((long) figures.now("justonce_outbox_oldest_waiting_seconds"));
    boolean isAway = !relay.reachesBroker().orElse(true);
    if (!isAway && oldest.compareTo(LONGEST_WAIT) < 0) {
      return Optional.empty();
    }
    return Optional.of(
        new Concern(
            (isAway ? "Broker unavailable: " : "Delayed: ") + Concern.some(waiting, "unsent event"),
            waiting,
            waiting == 0 ? null : StoredInstant.now().minus(oldest),
            "Check the broker and its disk. Events and payment results wait, and resume automatically.",
            "outbox.xhtml?state=WAITING&sort=OLDEST",
            true));
  }

  private static Concern dead(DeadLetterFigures.Dead dead) {
    return new Concern(
        "%s%s of %s"
            .formatted(
                dead.count() < DeadLetterFigures.MOST ? "" : "At least ",
                Concern.some(dead.count(), "dead letter"),
                dead.queue().consumer()),
        dead.count(),
        dead.since(),
        "Fix the cause and send them again, or discard them.",
        Address.of("dead-letters", "queue", dead.queue().queue()),
        true);
  }

  /** Those in a transaction have no record that anybody sees. */
  private Optional<Concern> slowRequests() {
    List<RunningKey> slow =
        records.running().stream()
            .filter(key -> !key.leased() && key.elapsed().compareTo(Backlogs.LONGEST_HOLD) > 0)
            .toList();
    return slow.stream()
        .findFirst()
        .map(
            longest ->
                new Concern(
                    Concern.some(slow.size(), "stuck request") + " on this node",
                    slow.size(),
                    StoredInstant.now().minus(longest.elapsed()),
                    "Look for locks in the database. Their retries get 409 until they end.",
                    "node.xhtml",
                    true));
  }

  private Stream<Concern> ofMoney() {
    Backlog unapplied = backlogs.unappliedPayments();
    List<Instant> refunds = money.refunds();
    return Stream.of(
        new Concern(
            Concern.some(unapplied.count(), "unapplied payment") + ": " + sums(money.unapplied()),
            unapplied.count(),
            unapplied.since(),
            "Apply the money to an order, or refund it.",
            "payments.xhtml?status=UNAPPLIED",
            true),
        new Concern(
            Concern.some(refunds.size(), "refund")
                + (refunds.size() == 1 ? " needs" : " need")
                + " manual action",
            refunds.size(),
            refunds.isEmpty() ? null : refunds.get(0),
            "Check the provider's dashboard, then record the result.",
            "refunds.xhtml?status=PENDING",
            true));
  }

  private Stream<Concern> ofProviders() {
    Instant now = StoredInstant.now();
    return Stream.of(
        note(
            backlogs.keptEvents("refund-doubled", now.minus(Duration.ofDays(7))),
            "duplicate refund",
            "A provider made two refunds for one request. Ask the customer to return one.",
            "provider-events.xhtml?reason=REFUND_DOUBLED"),
        note(
            backlogs.openDisputes(),
            "open dispute",
            "Respond at the provider before the evidence is due.",
            "disputes.xhtml"),
        note(
            backlogs.failingProviders(now.minus(Duration.ofMinutes(5))),
            "unreachable payment provider",
            "Missed webhooks go unnoticed meanwhile. Its page has the cause.",
            "providers.xhtml"),
        note(
            backlogs.keptEvents("webhook-missed", now.minus(Duration.ofDays(1))),
            "missed webhook",
            "Polling has booked the money. Check the webhook's URL, secret and event types at the provider.",
            "provider-events.xhtml?reason=WEBHOOK_MISSED"));
  }

  private Stream<Concern> ofLanes() {
    return providers.all().stream().map(PaymentProvider::name).flatMap(this::ofLane);
  }

  private Stream<Concern> ofLane(String provider) {
    WorkItems.Backlog lane = work.backlog(provider);
    String page = Address.of("provider", "id", provider);
    long late = lane.oldestWait().compareTo(LONGEST_WAIT) < 0 ? 0 : lane.due();
    return Stream.of(
        new Concern(
            Concern.some(lane.stuck(), "stuck item") + " at " + provider,
            lane.stuck(),
            lane.stuckSince(),
            "Lookups, captures or refunds keep failing, and are retried. The provider's page says why.",
            page,
            false),
        new Concern(
            Concern.some(late, "delayed item") + " at " + provider,
            late,
            StoredInstant.now().minus(lane.oldestWait()),
            "Lookups, captures and refunds wait, because the provider is slow or limits our requests.",
            page,
            false));
  }

  private static String sums(List<OpenMoney.Unapplied> unapplied) {
    return unapplied.stream()
        .map(
            one ->
                one.currency() == null
                    ? one.payments() + " with an unreadable amount"
                    : Amounts.written(one.sumMinor(), one.currency()))
        .collect(Collectors.joining(", "));
  }

  private Stream<Concern> ofTheRest() {
    return Stream.of(
        note(
            backlogs.stuckKeys(),
            "stuck key",
            "Their retries get 409. Release a key whose request hangs.",
            "records.xhtml?state=RUNNING"),
        note(
            backlogs.failedMessages(),
            "failed message",
            "They are being retried, or are dead letters. Acknowledge those that need no action.",
            "message-failures.xhtml"),
        note(
            backlogs.troubledEndpoints(),
            "failing webhook endpoint",
            "Show the tenant the last response. Enable an endpoint that works again.",
            "endpoints.xhtml?troubled=true"),
        note(
            backlogs.parkedEvents(),
            "parked event",
            "Later events of their orders wait. Retry them when subscribers are ready.",
            "outbox.xhtml?state=PARKED"),
        note(
            backlogs.providerEvents(StoredInstant.now().minus(Duration.ofDays(1))),
            "unusable provider event",
            "They came in the last 24 hours. Each says whether it took effect, and what to do.",
            "provider-events.xhtml"));
  }

  private static Concern note(Backlog backlog, String noun, String advice, String address) {
    return new Concern(
        Concern.some(backlog.count(), noun),
        backlog.count(),
        backlog.since(),
        advice,
        address,
        false);
  }
}
