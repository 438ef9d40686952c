package org.justonce.reply;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import org.justonce.background.WakeUp;
import org.justonce.messaging.jms.TransactedSender;
import org.justonce.metrics.Figures;
import org.justonce.node.Configured;
import org.justonce.node.job.JobSchedule;
import org.justonce.platform.Log;
import org.justonce.setting.Setting;

/**
 * Sends stored replies. Every node sends its own replies soon after their commit, and checks each
 * second for replies that other nodes have left. A reply arrives at least once, and keeps its
 * deduplication id when it is resent after a crash.
 *
 * <p>A failing destination, such as a deleted temporary queue, delays no other. It is retried with
 * a backoff of up to five minutes, and eventually given up. The other nodes retry first, since each
 * may have its own broker.
 */
@ApplicationScoped
public class ReplyRelay {

  private static final Log LOG = Log.of(ReplyRelay.class);

  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration CLAIM_DURATION = Duration.ofSeconds(30);
  private static final int BATCH_SIZE = 100;

  /** Failures are not reported this early, as another node's broker may have the destination. */
  private static final Duration FAILURE_GRACE_PERIOD = Duration.ofSeconds(5);

  private static final Duration COUNT_INTERVAL = Duration.ofSeconds(10);

  /** How long a send waits for a full destination. */
  static final Duration SEND_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration MIN_BACKOFF = Duration.ofSeconds(1);
  private static final Duration MAX_BACKOFF = Duration.ofMinutes(5);

  @Resource private ManagedScheduledExecutorService timer;
  @Inject private Replies replies;
  @Inject private Figures gauges;

  @Inject
  @Configured(Setting.REPLY_GIVE_UP_AFTER)
  private Duration giveUpAfter;

  private volatile List<UndeliverableReplies> undeliverable = List.of();

  private final WakeUp wakeUp = new WakeUp();
  private final BlockingQueue<ReplyAppended> localReplies = new LinkedBlockingQueue<>();
  private final SkippedDestinations skippedDestinations = new SkippedDestinations();

  void schedule(@Observes JobSchedule jobs) {
    jobs.every(INTERVAL, "Answers to messages", this::sendDueReplies, wakeUp);
    jobs.every(
        COUNT_INTERVAL,
        "Count of undeliverable replies",
        () -> undeliverable = replies.undeliverable());
    gauges.show(
        "justonce_replies_undeliverable",
        "Replies that are retried because their destination takes nothing.",
        () -> undeliverable.stream().mapToLong(UndeliverableReplies::count).sum());
  }

  /** Returns the undeliverable replies of all nodes, oldest first, as of a few seconds ago. */
  public List<UndeliverableReplies> undeliverable() {
    return undeliverable;
  }

  void onCommit(@Observes(during = TransactionPhase.AFTER_SUCCESS) ReplyAppended reply) {
    localReplies.add(reply);
    wakeUp.now();
  }

  private void sendDueReplies() {
    List<Reply> claimed;
    do {
      List<ReplyAppended> localBatch = new ArrayList<>();
      localReplies.drainTo(localBatch, BATCH_SIZE);
      claimed =
          replies.claim(CLAIM_DURATION, BATCH_SIZE, skippedDestinations.current(), localBatch);
      send(claimed);
    } while ((claimed.size() == BATCH_SIZE || !localReplies.isEmpty())
        && !Thread.currentThread().isInterrupted());
  }

  /** Uses one transaction per destination. If the broker is down, unsent replies are released. */
  private void send(List<Reply> claimed) {
    Deque<List<Reply>> unsentGroups =
        new ArrayDeque<>(
            claimed.stream()
                .collect(
                    Collectors.groupingBy(
                        reply -> reply.address().destination(),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values());
    try {
      while (!unsentGroups.isEmpty()) {
        sendToDestination(unsentGroups.element());
        unsentGroups.remove();
      }
    } finally {
      unsentGroups.forEach(group -> replies.postpone(group, MIN_BACKOFF));
    }
  }

  private void sendToDestination(List<Reply> group) {
    if (group.getFirst().age().compareTo(FAILURE_GRACE_PERIOD) >= 0) {
      requireBroker();
    }
    long startNanos = System.nanoTime();
    TransactedSender.Result<Reply> result =
        TransactedSender.configured().sendWithin(SEND_TIMEOUT, timer, group, Reply::message);
    int sentCount = result.sent().size();
    replies.stopSending(group.subList(0, sentCount));
    // A send that timed out may mean a full destination rather than a broker failure.
    if (result.failure().isPresent() && System.nanoTime() - startNanos < SEND_TIMEOUT.toNanos()) {
      throw result.failure().get();
    }
    if (sentCount < group.size()) {
      handleFailure(
          group.subList(sentCount, group.size()),
          Log.line(String.valueOf(result.cause().getMessage())),
          result.failure().isEmpty());
    }
  }

  /**
   * Probes the broker with an empty send. Otherwise a hanging broker would be mistaken for a full
   * destination, and would increase the backoff of the replies.
   */
  private void requireBroker() {
    Optional<RuntimeException> failure =
        TransactedSender.configured()
            .sendWithin(SEND_TIMEOUT, timer, List.of(), Reply::message)
            .failure();
    if (failure.isPresent()) {
      throw failure.get();
    }
  }

  private void handleFailure(List<Reply> group, String failure, boolean mayGiveUp) {
    String destination = group.getFirst().address().destination();
    List<Reply> newFailures =
        group.stream()
            .filter(reply -> !reply.hasFailed() && reply.age().compareTo(FAILURE_GRACE_PERIOD) >= 0)
            .toList();
    if (!newFailures.isEmpty()) {
      LOG.warn(
          "Cannot send the reply to %s to %s; retrying: %s"
              .formatted(newFailures.getFirst().requestDescription(), destination, failure));
      replies.recordFailure(newFailures, failure);
    }
    List<Reply> expiredReplies =
        group.stream()
            .filter(
                reply -> mayGiveUp && reply.hasFailed() && reply.age().compareTo(giveUpAfter) >= 0)
            .toList();
    replies.stopSending(expiredReplies);
    expiredReplies.forEach(
        reply ->
            LOG.warn(
                "Gave up the reply to %s: %s takes nothing. Its sender gets it by repeating the request"
                    .formatted(reply.requestDescription(), destination)));
    Duration backoff = backoff(group.getFirst());
    skippedDestinations.add(destination, backoff.multipliedBy(2).plus(INTERVAL));
    replies.postpone(group, backoff);
  }

  /** The backoff equals the reply's age, within the bounds. */
  private static Duration backoff(Reply reply) {
    Duration age = reply.age();
    if (age.compareTo(MIN_BACKOFF) < 0) {
      return MIN_BACKOFF;
    }
    return age.compareTo(MAX_BACKOFF) > 0 ? MAX_BACKOFF : Duration.ofSeconds(age.toSeconds());
  }
}
