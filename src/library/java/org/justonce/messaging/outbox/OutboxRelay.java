package org.justonce.messaging.outbox;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.concurrent.ContextService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.background.PeriodicWork;
import org.justonce.messaging.jms.Destinations;
import org.justonce.messaging.jms.TransactedSender;
import org.justonce.messaging.maintenance.MessageEntities;
import org.justonce.metrics.Figures;
import org.justonce.platform.Database;
import org.justonce.platform.Log;
import org.justonce.sql.Identifiers;
import org.justonce.throttle.Pace;

/**
 * Sends what waits in the outbox, on every node: soon after a commit on this node, and at each
 * interval what other nodes have left. Without a topic, events that name no destination wait.
 * Without a connection factory too, it does nothing.
 *
 * <p>On the wire each event arrives at least once and those of one stream in their order. What is
 * sent again, because a relay was killed or paused between sending and marking, has the same
 * duplicate id, by which the broker drops it within the size of its id cache.
 */
@ApplicationScoped
@Singleton
@Startup
@DependsOn("PeriodicWork")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class OutboxRelay {

  private static final Log LOG = Log.of(OutboxRelay.class);
  private static final String WORK = "Event relay";
  private static final Duration STRANDED_AFTER = Duration.ofMinutes(1);

  @Resource private ContextService contexts;
  @Inject private OutboxBroker broker;
  @Inject private MessageEntities entities;
  @Inject private OutboxTable table;
  @Inject private PeriodicWork work;

  @Inject private RelayWakeUp wakeUp;
  @Inject private OutboxClaims claims;

  @Inject private Database database;
  @Inject private Pace pace;
  @Inject private Figures figures;

  @Inject
  @ConfigProperty(name = "justonce.outbox.poll-interval", defaultValue = "PT1S")
  private Duration interval;

  @Inject
  @ConfigProperty(name = "justonce.outbox.claim", defaultValue = "PT10S")
  private Duration claim;

  @Inject
  @ConfigProperty(name = "justonce.outbox.batch", defaultValue = "200")
  private int batch;

  private Optional<String> topic;
  private Runnable task;
  private volatile Relay relay;
  private Optional<String> stranded = Optional.empty();

  @PostConstruct
  void begin() {
    topic = Destinations.configured().topic();
    if (topic.isEmpty() && !broker.isConfigured()) {
      return;
    }
    if (interval.toMillis() < 1 || claim.toSeconds() < 1 || batch < 1) {
      throw new IllegalArgumentException(
          "justonce.outbox.poll-interval must be at least PT0.001S, .claim at least PT1S, .batch at least 1");
    }
    figures.show(
        "justonce_outbox_behind_seconds",
        "For how long events have come faster than this node sends them; 0 if they do not.",
        () -> pace.behind().toMillis() / 1000.0);

    work.every(interval, WORK, this::relayAsATask, wakeUp.wakeUp());
    if (table.mayBeShared()) {
      work.every(STRANDED_AFTER, "Search for stranded events", this::reportStranded);
    }
  }

  private void reportStranded() {
    if (relay == null) {
      return;
    }
    Optional<String> first =
        claims.firstOfOthers(Identifiers.before(Instant.now().minus(STRANDED_AFTER)));
    if (first.isPresent() && !first.equals(stranded)) {
      LOG.warn(
          "Event %s waits for another application, which does not send it. If that was this one under another name and topic, or another %s, set outbox.claimed_by to NULL in the rows that have the same value there"
              .formatted(first.get(), EventOwner.SETTING));
    }
    stranded = first;
  }

  /**
   * Whether the broker could be reached at the last look, some seconds ago; empty when nothing is
   * relayed.
   */
  public Optional<Boolean> reachesBroker() {
    return topic.map(any -> relay != null && relay.reachesBroker());
  }

  /** Why this node's relay keeps failing, as when the broker is down; empty while it works. */
  public Optional<String> failure() {
    return Optional.ofNullable(relay)
        .flatMap(Relay::stall)
        .or(() -> Optional.ofNullable(work.failing().get(WORK)));
  }

  /**
   * Open Liberty gives a thread the same shareable connection until its task ends, even a dead one.
   * So each run is a task of its own.
   */
  private void relayAsATask() {
    if (task == null) {
      task = contexts.contextualRunnable(this::relay);
    }
    task.run();
  }

  private void relay() {
    if (relay == null) {
      // An application may have a connection factory, but no outbox table.
      if (topic.isEmpty() && !entities.areInUse()) {
        return;
      }
      relay =
          new Relay(
              Identifiers.next(),
              claims,
              database,
              TransactedSender.configured(),
              topic,
              claim,
              batch,
              pace);
    }
    if (wakeUp.takeRetried()) {
      relay.lookFromTheFirst();
    }
    wakeUp.takeSmallestId().ifPresent(relay::lookBackTo);
    try {
      relay.run();
      wakeUp.gathering().await(relay.gathering());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
