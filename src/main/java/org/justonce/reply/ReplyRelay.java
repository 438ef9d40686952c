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
import org.justonce.application.Configured;
import org.justonce.application.job.JobSchedule;
import org.justonce.messaging.OutgoingMessage;
import org.justonce.messaging.TransactedSender;
import org.justonce.platform.Figures;
import org.justonce.platform.Log;
import org.justonce.platform.WakeUp;
import org.justonce.setting.Setting;

/**
 * Sends answers to where they are waited for, on every node: soon after a commit, and each second
 * what other nodes have left. Each arrives at least once; what is sent again after a crash has the
 * same duplicate id.
 *
 * <p>An address that takes nothing, as the temporary queue of a sender that has gone, holds up no
 * other: it is tried again after pauses that grow up to five minutes, and given up in the end. The
 * other nodes have their turn first, since each may have a broker of its own.
 */
@ApplicationScoped
public class ReplyRelay {

  private static final Log LOG = Log.of(ReplyRelay.class);

  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration CLAIM = Duration.ofSeconds(30);
  private static final int BATCH = 100;

  /** Until then another node, with a broker of its own, may find the destination. */
  private static final Duration UNREPORTED = Duration.ofSeconds(5);

  private static final Duration COUNT_INTERVAL = Duration.ofSeconds(10);

  /** For an address that is full. */
  static final Duration LONGEST_SEND = Duration.ofSeconds(5);

  private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

  @Resource private ManagedScheduledExecutorService timer;
  @Inject private Replies replies;
  @Inject private UnreadReplies unread;

  @Inject private Figures figures;

  @Inject
  @Configured(Setting.REPLY_GIVE_UP_AFTER)
  private Duration giveUpAfter;

  private volatile List<UndeliverableReplies> undeliverable = List.of();

  private final WakeUp wakeUp = new WakeUp();
  private final BlockingQueue<ReplyAppended> asked = new LinkedBlockingQueue<>();
  private final LeftToOthers leftToOthers = new LeftToOthers();

  void schedule(@Observes JobSchedule jobs) {
    jobs.every(INTERVAL, "Answers to messages", this::relay, wakeUp);
    jobs.every(UnreadReplies.FIRST_BACKOFF, "Offers of unread replies", unread::offer);
    jobs.every(
        COUNT_INTERVAL,
        "Count of undeliverable replies",
        () -> undeliverable = replies.undeliverable());
    figures.show(
        "justonce_replies_undeliverable",
        "Replies that are retried because their destination takes nothing.",
        () -> undeliverable.stream().mapToLong(UndeliverableReplies::count).sum());
  }

  /** Of all nodes, as of some seconds ago; the oldest first. */
  public List<UndeliverableReplies> undeliverable() {
    return undeliverable;
  }

  void committed(@Observes(during = TransactionPhase.AFTER_SUCCESS) ReplyAppended reply) {
    asked.add(reply);
    wakeUp.now();
  }

  private void relay() {
    List<Reply> claimed;
    do {
      List<ReplyAppended> own = new ArrayList<>();
      asked.drainTo(own, BATCH);
      claimed = replies.claim(CLAIM, BATCH, leftToOthers.now(), own);
      send(claimed);
    } while ((claimed.size() == BATCH || !asked.isEmpty())
        && !Thread.currentThread().isInterrupted());
  }

  /** One transaction for each destination. When the broker is away, the rest is given back. */
  private void send(List<Reply> claimed) {
    Deque<List<Reply>> waiting =
        new ArrayDeque<>(
            claimed.stream()
                .collect(
                    Collectors.groupingBy(
                        reply -> reply.to().destination(), LinkedHashMap::new, Collectors.toList()))
                .values());
    try {
      while (!waiting.isEmpty()) {
        sendToOne(waiting.element());
        waiting.remove();
      }
    } finally {
      waiting.forEach(same -> replies.postpone(same, SHORTEST_PAUSE));
    }
  }

  /** A reply is sent when all its messages are. */
  private record Part(Reply reply, OutgoingMessage message) {}

  private void sendToOne(List<Reply> same) {
    if (same.get(0).age().compareTo(UNREPORTED) >= 0) {
      requireBroker();
    }
    long begin = System.nanoTime();
    List<Part> parts =
        same.stream()
            .flatMap(reply -> reply.messages().stream().map(message -> new Part(reply, message)))
            .toList();
    TransactedSender.Result<Part> result =
        unread.watch(
            same.stream().map(Reply::to).toList(),
            () ->
                TransactedSender.configured()
                    .sendWithin(LONGEST_SEND, timer, parts, Part::message));
    int sent =
        result.sent().size() == parts.size()
            ? same.size()
            : same.indexOf(parts.get(result.sent().size()).reply());
    replies.end(same.subList(0, sent));
    // a send that was interrupted may have waited for its destination alone
    if (result.failure().isPresent() && System.nanoTime() - begin < LONGEST_SEND.toNanos()) {
      throw result.failure().get();
    }
    if (sent < same.size()) {
      fail(
          same.subList(sent, same.size()),
          Log.line(String.valueOf(result.cause().getMessage())),
          result.failure().isEmpty());
    }
  }

  /**
   * A send to a broker that hangs looks like one to a full destination. The backoff of a reply must
   * not grow for that, so an empty send comes first.
   */
  private void requireBroker() {
    Optional<RuntimeException> failure =
        TransactedSender.configured()
            .sendWithin(LONGEST_SEND, timer, List.of(), Part::message)
            .failure();
    if (failure.isPresent()) {
      throw failure.get();
    }
  }

  private void fail(List<Reply> same, String failure, boolean mayGiveUp) {
    String destination = same.get(0).to().destination();
    List<Reply> fresh =
        same.stream()
            .filter(one -> !one.hasFailed() && one.age().compareTo(UNREPORTED) >= 0)
            .toList();
    if (!fresh.isEmpty()) {
      LOG.warn(
          "Cannot send the reply to %s to %s; retrying: %s"
              .formatted(fresh.get(0).subject(), destination, failure));
      replies.noteFailure(fresh, failure);
    }
    List<Reply> over =
        same.stream()
            .filter(one -> mayGiveUp && one.hasFailed() && one.age().compareTo(giveUpAfter) >= 0)
            .toList();
    replies.end(over);
    over.forEach(
        one ->
            LOG.warn(
                "Gave up the reply to %s: %s takes nothing. Its sender gets it by repeating the request"
                    .formatted(one.subject(), destination)));
    Duration pause = pause(same.get(0));
    leftToOthers.add(destination, pause.multipliedBy(2).plus(INTERVAL));
    replies.postpone(same, pause);
  }

  /** As long as it has been waited for already. */
  private static Duration pause(Reply reply) {
    Duration age = reply.age();
    if (age.compareTo(SHORTEST_PAUSE) < 0) {
      return SHORTEST_PAUSE;
    }
    return age.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : Duration.ofSeconds(age.toSeconds());
  }
}
