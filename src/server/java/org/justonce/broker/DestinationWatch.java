package org.justonce.broker;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.metrics.Tag;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.incoming.ConsumerActivity;
import org.justonce.messaging.jms.Destinations;
import org.justonce.metrics.Figures;
import org.justonce.node.job.JobSchedule;
import org.justonce.platform.Log;
import org.justonce.reply.QueueReader;

/** Watches whether this node consumes its queues, and whether the broker may drop messages. */
@ApplicationScoped
public class DestinationWatch {

  private static final Log LOG = Log.of(DestinationWatch.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);
  private static final Duration QUERY_INTERVAL = Duration.ofSeconds(15);

  private static final int MAX_BACKOFF_DOUBLINGS = 8;

  @Inject private QueuePoller queuePoller;
  @Inject @Any private Instance<QueueReader> readers;
  @Inject private ConsumerActivity activity;
  @Inject private Figures gauges;
  @Inject private UnreadableDeadLetters unreadableLetters;

  @Inject
  @ConfigProperty(name = "justonce.broker.kind", defaultValue = "remote")
  private String brokerKind;

  private final List<Supplier<QueueState>> states = new CopyOnWriteArrayList<>();
  private volatile List<String> lossyDestinations = List.of();
  private Instant nextQueryAt = Instant.MIN;
  private int failedQueries;

  void schedule(@Observes JobSchedule jobs) {
    List<WatchedQueue> queues =
        readers.stream()
            .map(QueueReader::queue)
            .sorted(Comparator.comparing(ConsumedQueue::consumer))
            .map(WatchedQueue::new)
            .toList();
    for (WatchedQueue queue : queues) {
      String name = queue.state().queue().queue();
      gauges.show(
          "justonce_queue_consumers",
          "Open consumers of a queue on this node.",
          () ->
              Optional.ofNullable(queue.state().consumers())
                  .map(Integer::doubleValue)
                  .orElse(Double.NaN),
          new Tag("queue", name));
      jobs.every(INTERVAL, "Watch of " + name, () -> checkConsumers(queue));
      watchProgress(jobs, queue, name);
    }
    gauges.show(
        "justonce_destinations_dropping",
        "Destinations for which the broker says that it drops messages when they are full.",
        () -> lossyDestinations.size());
    if (brokerKind.equals("remote")) {
      jobs.every(QUERY_INTERVAL, "Questions to the broker", this::queryBroker);
    }
  }

  private void watchProgress(JobSchedule jobs, WatchedQueue queue, String name) {
    QueueProgress progress =
        new QueueProgress(queue.state().queue(), activity, InstantSource.system());
    Supplier<QueueState> state = () -> progress.withStall(queue.state());
    states.add(state);
    gauges.show(
        "justonce_queue_stalled",
        "1 while this node does not consume a queue.",
        () -> state.get().fault() == null ? 0 : 1,
        new Tag("queue", name));
    jobs.every(
        PROGRESS_INTERVAL,
        "Watch of the progress of " + name,
        () -> progress.check(queue.state(), BrokerQueries.ofApplication()));
  }

  /** The state of each consumed queue, as of the last check a few seconds ago. */
  public List<QueueState> queues() {
    return states.stream().map(Supplier::get).toList();
  }

  /** Counts the messages that wait in a queue, up to the limit; empty if browsing fails. */
  public OptionalInt depth(ConsumedQueue queue, int limit) {
    return BrokerQueries.ofApplication().countWaiting(queue.queue(), limit);
  }

  /** The destinations for which the broker has reported the policy {@code DROP}. */
  public List<String> lossyDestinations() {
    return lossyDestinations;
  }

  private void checkConsumers(WatchedQueue queue) {
    OptionalInt pollers = queuePoller.consumerCount(queue.state().queue());
    try {
      if (pollers.isPresent()) {
        queue.checkPollers(pollers.getAsInt());
      } else {
        queue.checkListener(BrokerQueries.ofApplication());
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "This version of Artemis' resource adapter does not show its consumers", e);
    }
  }

  private void queryBroker() {
    if (Instant.now().isBefore(nextQueryAt)
        || queues().stream().allMatch(queue -> queue.since() != null)) {
      return;
    }
    BrokerQueries broker = BrokerQueries.ofApplication();
    boolean gotPolicies = tryRefreshLossyDestinations(broker);
    boolean gotDeadLetters =
        queues().stream().allMatch(state -> unreadableLetters.tryRefresh(state.queue(), broker));
    // Back off, because a broker that forbids management queries may log each one.
    failedQueries =
        gotPolicies || gotDeadLetters ? 0 : Math.min(failedQueries + 1, MAX_BACKOFF_DOUBLINGS);
    nextQueryAt = Instant.now().plus(QUERY_INTERVAL.multipliedBy((1L << failedQueries) - 1));
  }

  private boolean tryRefreshLossyDestinations(BrokerQueries broker) {
    Destinations names = Destinations.configured();
    Set<String> all = new TreeSet<>(Set.of("answers.any")); // This stands for any reply queue.
    names.topic().ifPresent(all::add);
    queues()
        .forEach(
            state -> all.addAll(List.of(state.queue().queue(), names.deadLetters(state.queue()))));
    List<String> droppingDestinations = new ArrayList<>();
    for (String name : all) {
      Optional<Boolean> drops = broker.dropsWhenFull(name);
      if (drops.isEmpty()) {
        return false;
      }
      if (drops.get()) {
        droppingDestinations.add(name);
      }
    }
    if (!droppingDestinations.isEmpty() && !droppingDestinations.equals(lossyDestinations)) {
      LOG.warn(
          "The broker confirms and drops messages to "
              + droppingDestinations
              + " when they are full. Replace its policy DROP by PAGE, BLOCK or FAIL");
    }
    lossyDestinations = List.copyOf(droppingDestinations);
    return true;
  }
}
