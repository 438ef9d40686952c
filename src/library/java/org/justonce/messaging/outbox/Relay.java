package org.justonce.messaging.outbox;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.justonce.dialect.OutageSigns;
import org.justonce.dialect.StoreFailure;
import org.justonce.log.CallContext;
import org.justonce.messaging.WaitingEvent;
import org.justonce.messaging.jms.TransactedSender;
import org.justonce.platform.Database;
import org.justonce.platform.Log;
import org.justonce.sql.StoredInstant;
import org.justonce.throttle.Pace;

/** One relay of a node: claims streams of the outbox, sends them, and marks what was sent. */
final class Relay {

  /** The longest time, and the most batches, after which a pass of {@link #relayAll} ends. */
  private static final Duration PASS = Duration.ofMillis(500);

  private static final int BATCHES_OF_A_PASS = 50;

  private static final Duration GATHERING_FOR_AN_EVENT = Duration.ofMillis(5);
  private static final Duration LONGEST_GATHERING = Duration.ofMillis(100);

  private static final Duration REPORT_INTERVAL = Duration.ofMinutes(1);

  /** How long a broker that answered counts as reachable without another look. */
  private static final Duration LOOK_INTERVAL = Duration.ofSeconds(5);

  private static final Log LOG = Log.of(Relay.class);

  private final OutboxScanCursor cursor = new OutboxScanCursor();
  private final String owner;
  private final OutboxClaims claims;

  private final Database database;
  private final TransactedSender sender;
  private final Optional<String> topic;
  private final Duration claim;
  private final int batch;
  private final Pace pace;
  private volatile boolean brokerIsDoubtful = true;
  private volatile boolean hasTopicIfNeeded = true;
  private volatile boolean isSending;
  private volatile long sendingEndsAt;
  private int sentInRun;
  private long lookedAt;
  private boolean hasReported;
  private long reportedAt;

  /**
   * @param owner 1 to 36 characters, unlike any other
   * @param topic for the events that name no destination
   * @param claim how long no other relay sends what this one has claimed; whole seconds, 1 or more
   * @param batch events that are claimed at once, above 0
   * @param pace is told how late events are while more wait than are claimed at once
   */
  Relay(
      String owner,
      OutboxClaims claims,
      Database database,
      TransactedSender sender,
      Optional<String> topic,
      Duration claim,
      int batch,
      Pace pace) {
    this.owner = owner;
    this.claims = claims;

    this.database = database;
    this.sender = sender;
    this.topic = topic;
    this.claim = claim;
    this.batch = batch;
    this.pace = pace;
  }

  /**
   * Sends what waits.
   *
   * <p>What was sent but not marked, because the process has ended or the database has failed in
   * between, is sent again by whoever claims it next, under the same duplicate id.
   *
   * <p>An event that the broker refuses holds up its own stream only. It rests until the claim is
   * over or an operator retries it, so that it does not take the place of others; if nothing else
   * waits, it is tried again at the next run.
   *
   * <p>Transaction: none may be active; claims and marks have their own.
   *
   * @throws jakarta.jms.JMSRuntimeException when the broker cannot be reached; what it has taken is
   *     marked, and the rest is given back. As long as it cannot be reached, nothing is claimed
   * @throws jakarta.persistence.PersistenceException when the database fails
   */
  void run() {
    sentInRun = 0;
    boolean isDone = false;
    try {
      relayAll();
      isDone = true;

    } finally {
      pace.isLevel();
      if (!isDone) {

        cursor.requestFullScan();
      }
    }
  }

  /**
   * How long at most to let events gather before the next run. A run costs two commits and a write
   * of the broker, however few it sends. So the more the last one has sent the longer, up to 100
   * ms; after a single event not at all.
   */
  Duration gathering() {
    Duration pause = GATHERING_FOR_AN_EVENT.multipliedBy(Math.max(0, sentInRun - 1));
    return pause.compareTo(LONGEST_GATHERING) < 0 ? pause : LONGEST_GATHERING;
  }

  /** The next run finds also what has waited for long, as an event does that was parked. */
  void lookFromTheFirst() {
    cursor.requestFullScan();
  }

  /** The next runs find this event, however old its id is. */
  void lookBackTo(String eventId) {
    cursor.include(eventId);
  }

  /**
   * Sends batches in passes. Within a pass, each batch begins after the last id of the one before,
   * because scanning what was just sent gets slower and slower. That misses an event with an older
   * id whose transaction has committed meanwhile, so the next pass begins at the cursor again. The
   * run ends after a pass that has sent nothing, or whose first batch was not full.
   *
   * <p>Batches with rejections do not count towards the end of a pass. Otherwise a large backlog
   * for a missing queue would fill every pass, and the relay would never reach what is behind it.
   */
  private void relayAll() {
    if (brokerIsDoubtful || System.nanoTime() - lookedAt >= LOOK_INTERVAL.toNanos()) {
      lookForBroker();
    }
    String startOfPass = cursor.next();
    String startOfBatch = startOfPass;
    Pass pass = new Pass();
    while (!Thread.currentThread().isInterrupted()) {
      OutboxClaims.Claimed claimed = relayBatch(startOfBatch, pass);
      boolean isBatchFull = claimed.seen() == batch;
      if (isBatchFull && !pass.isOver()) {
        startOfBatch = claimed.last();
      } else if (pass.hasSent && (isBatchFull || !startOfBatch.equals(startOfPass))) {
        startOfBatch = startOfPass;
        pass = new Pass();
      } else {
        return;
      }
    }
  }

  /** What a pass has done so far. */
  private static final class Pass {
    private boolean hasSent;
    private int batches;
    private long nanos;

    boolean isOver() {
      return batches >= BATCHES_OF_A_PASS || nanos >= PASS.toNanos();
    }
  }

  /**
   * Whether the broker could be reached when it was needed or looked for last, has the topic, and
   * takes what it is sent: one whose disk is full lets its senders wait without end.
   */
  boolean reachesBroker() {
    return !brokerIsDoubtful && hasTopicIfNeeded && stall().isEmpty();
  }

  /** What operators are told while a send outlasts its claim. */
  Optional<String> stall() {
    return isSending && System.nanoTime() - sendingEndsAt > 0
        ? Optional.of("The broker lets the relay wait. Its disk or a destination may be full.")
        : Optional.empty();
  }

  private void lookForBroker() {
    try {
      hasTopicIfNeeded = sender.probe(topic, brokerIsDoubtful);
    } catch (RuntimeException e) {
      brokerIsDoubtful = true;
      throw e;
    }
    brokerIsDoubtful = false;
    lookedAt = System.nanoTime();
  }

  private OutboxClaims.Claimed relayBatch(String from, Pass pass) {
    long beganAt = System.nanoTime();
    OutboxClaims.Claimed claimed = claim(from);
    pace.isWorking(claimed.seen() == batch ? claimed.late() : Duration.ZERO);
    boolean hasRejections = false;
    if (!claimed.streams().isEmpty()) {
      ExpiredMessages expired = new ExpiredMessages(claimed.streams(), StoredInstant.now());
      TransactedSender.Result<WaitingEvent> result =
          send(expired.streamsWithout(), beganAt + claim.toNanos());
      List<WaitingEvent> skipped = expired.reachedBy(result.sent());
      mark(result.sent(), skipped);
      settle(result, claimed.seen() == batch);
      pass.hasSent |= !result.sent().isEmpty() || !skipped.isEmpty();
      hasRejections = !result.rejected().isEmpty();
    }
    if (!hasRejections) {
      pass.batches++;
      pass.nanos += System.nanoTime() - beganAt;
    }
    return claimed;
  }

  private void mark(List<WaitingEvent> sent, List<WaitingEvent> expired) {
    if (!expired.isEmpty()) {
      claims.markSentAndExpired(sent, expired);
      LOG.warn(
          "Messages have expired in the outbox, and were not sent: %d, such as %s"
              .formatted(expired.size(), expired.getFirst().id()));
    } else if (!sent.isEmpty()) {
      claims.markSent(sent);
    }
    sentInRun += sent.size();
  }

  /** Gives back what was not sent; what was refused rests if others may wait. */
  private void settle(TransactedSender.Result<WaitingEvent> result, boolean mayOthersWait) {
    recordFailures(result);
    List<WaitingEvent> back = new ArrayList<>(result.left());
    List<WaitingEvent> refused =
        result.rejected().stream().map(TransactedSender.Rejection::item).toList();
    if (result.sent().isEmpty() && !mayOthersWait) {
      back.addAll(refused);
    } else if (!refused.isEmpty()) {
      claims.rest(owner, refused);
    }
    if (!back.isEmpty()) {
      claims.release(owner, back);
    }
    report(result.rejected());
    if (result.failure().isPresent()) {
      brokerIsDoubtful = true;
      throw result.failure().get();
    }
  }

  private void recordFailures(TransactedSender.Result<WaitingEvent> result) {
    SortedMap<String, String> reasons = new TreeMap<>();
    result.rejected().forEach(one -> reasons.put(one.item().id(), describe(one.reason())));
    result
        .failure()
        .map(Relay::describe)
        .ifPresent(reason -> result.left().forEach(head -> reasons.put(head.id(), reason)));
    if (!reasons.isEmpty()) {
      claims.recordFailures(reasons);
    }
  }

  private static String describe(RuntimeException failure) {
    String first = String.valueOf(failure.getMessage());
    String cause = OutageSigns.describe(failure);
    return Log.line(cause.contains(first) ? cause : first + " " + cause);
  }

  private TransactedSender.Result<WaitingEvent> send(
      List<List<WaitingEvent>> streams, long deadline) {
    sendingEndsAt = deadline;
    isSending = true;
    try {
      return sender.send(streams, event -> event.to(topic.orElse(null), event.id()), deadline);
    } finally {
      isSending = false;
    }
  }

  /** Tried again and again, but told of now and then. */
  private void report(List<TransactedSender.Rejection<WaitingEvent>> refused) {
    if (!refused.isEmpty()
        && (!hasReported || System.nanoTime() - reportedAt >= REPORT_INTERVAL.toNanos())) {
      hasReported = true;
      reportedAt = System.nanoTime();
      TransactedSender.Rejection<WaitingEvent> first = refused.get(0);
      String text =
          "The broker refuses events, for example %s (%s): %s. Later events of the same streams wait"
              .formatted(first.item().id(), first.item().type(), describe(first.reason()));
      first
          .item()
          .trace()
          .map(CallContext::ofWork)
          .orElseGet(CallContext::ofWork)
          .run(() -> LOG.warn(text));
    }
  }

  /** Rows that a transaction has locked for long are left to the next run. */
  private OutboxClaims.Claimed claim(String from) {
    try {
      return claims.claim(owner, claim, from, batch);
    } catch (RuntimeException e) {
      if (database.classify(e) != StoreFailure.BUSY) {
        throw e;
      }
      return new OutboxClaims.Claimed(List.of(), 0, OutboxClaims.START);
    }
  }
}
