package org.justonce.messaging;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/**
 * Sends events to a topic, those of one stream in their order, several streams at a time.
 *
 * <p>Each event is sent persistently and outside any transaction: inside one, a duplicate that the
 * broker recognises would take the whole batch with it.
 */
final class EventSender {

  private final ConnectionFactory broker;
  private final EventTopic topic;
  private final Optional<EventBurst> burst;
  private final RepeatGuard repeats;
  private final int senders;
  private final ExecutorService threads;

  /**
   * @param burst is tried first for several streams; empty where the broker has no such way
   * @param senders streams that are sent at once, above 0
   * @param threads at least as many
   */
  EventSender(
      ConnectionFactory broker,
      EventTopic topic,
      Optional<EventBurst> burst,
      RepeatGuard repeats,
      int senders,
      ExecutorService threads) {
    this.broker = broker;
    this.topic = topic;
    this.burst = burst;
    this.repeats = repeats;
    this.senders = senders;
    this.threads = threads;
  }

  /**
   * What has become of the streams.
   *
   * @param sent the events that the broker has
   * @param left the first unsent events of the streams that the broker has not refused
   * @param refused what the broker did not take though it could be reached; what follows in the
   *     same streams was not sent
   * @param failure why the broker cannot be reached; empty when it can
   */
  record Result(
      List<WaitingEvent> sent,
      List<WaitingEvent> left,
      List<Refusal> refused,
      Optional<RuntimeException> failure) {}

  /** An event that the broker does not take. */
  record Refusal(WaitingEvent event, RuntimeException reason) {}

  /**
   * Asks the broker for the topic, since a connection of the pool says nothing of the broker behind
   * it.
   *
   * @throws jakarta.jms.JMSRuntimeException when it does not answer
   */
  void ask() {
    try (BrokerSession jms = BrokerSession.open(broker)) {
      jms.session().createTopic(topic.name());
    } catch (JMSException e) {
      throw BrokerSession.unchecked(e);
    }
  }

  /** As {@link #ask}, but a broker whose disk stalls does not count as answering. */
  void askAfterFailure() {
    ask();
    repeats.pass();
  }

  /**
   * Sends the streams until the deadline; an event that is being sent then may still arrive.
   *
   * <p>Transaction: none may be active.
   *
   * @param streams the events of each in their order; none is empty
   * @param deadline by {@link System#nanoTime()}
   */
  Result send(List<List<WaitingEvent>> streams, long deadline) throws InterruptedException {
    List<WaitingEvent> confirmed = List.of();
    List<List<WaitingEvent>> rest = streams;
    try {
      repeats.before(streams, deadline);
      if (burst.isPresent() && streams.size() > 1) {
        // a lost confirmation leaves time to send one by one
        long halfway = deadline - (deadline - System.nanoTime()) / 2;
        confirmed = burst.get().send(streams, halfway);
        rest = without(confirmed, streams);
        if (!rest.isEmpty()) {
          repeats.pass();
        }
      }
    } catch (RuntimeException e) {
      List<WaitingEvent> heads = rest.stream().map(stream -> stream.get(0)).toList();
      return new Result(confirmed, heads, List.of(), Optional.of(e));
    }
    Result result = sendOneByOne(confirmed, rest, deadline);
    if (!result.refused().isEmpty() || result.failure().isPresent()) {
      repeats.noteUnconfirmed();
    }
    return result;
  }

  private Result sendOneByOne(
      List<WaitingEvent> confirmed, List<List<WaitingEvent>> rest, long deadline)
      throws InterruptedException {
    Run run = new Run(new ConcurrentLinkedQueue<>(rest), deadline);
    run.sent.addAll(confirmed);
    int atOnce = Math.min(senders, rest.size());
    if (atOnce == 1) {
      run.call();
    } else {
      for (Future<Void> done : threads.invokeAll(Collections.nCopies(atOnce, run))) {
        await(done);
      }
    }
    return run.result();
  }

  private static List<List<WaitingEvent>> without(
      List<WaitingEvent> sent, List<List<WaitingEvent>> streams) {
    Set<String> ids = sent.stream().map(WaitingEvent::id).collect(Collectors.toSet());
    return streams.stream()
        .map(stream -> stream.stream().dropWhile(event -> ids.contains(event.id())).toList())
        .filter(stream -> !stream.isEmpty())
        .toList();
  }

  private static void await(Future<Void> done) throws InterruptedException {
    try {
      done.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
  }

  /** What the senders of one call share. */
  private final class Run implements Callable<Void> {

    private final Queue<List<WaitingEvent>> streams;
    private final long deadline;
    private final Queue<WaitingEvent> sent = new ConcurrentLinkedQueue<>();
    private final Queue<Refusal> refused = new ConcurrentLinkedQueue<>();
    private final Queue<WaitingEvent> late = new ConcurrentLinkedQueue<>();
    private final Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();

    Run(Queue<List<WaitingEvent>> streams, long deadline) {
      this.streams = streams;
      this.deadline = deadline;
    }

    @Override
    public Void call() {
      Refusal last = null;
      while (failures.isEmpty() && (last != null || !streams.isEmpty())) {
        last = sendUntilOneFails(last);
      }
      if (last != null) {
        late.add(last.event());
      }
      return null;
    }

    /**
     * Sends streams until one fails.
     *
     * @param last what has failed before; it was refused if the broker answers now
     * @return what has failed; null when there is no more to send, or the broker does not answer
     */
    private Refusal sendUntilOneFails(Refusal last) {
      Refusal unsure = last;
      WaitingEvent current = null;
      try (BrokerSession jms = BrokerSession.open(broker);
          MessageProducer producer = jms.session().createProducer(null)) {
        Topic to = jms.session().createTopic(topic.name());
        if (unsure != null) {
          refused.add(unsure);
          unsure = null;
        }
        for (List<WaitingEvent> stream = streams.poll(); stream != null; stream = streams.poll()) {
          for (WaitingEvent event : stream) {
            if (System.nanoTime() - deadline >= 0 || Thread.currentThread().isInterrupted()) {
              late.add(event);
              break;
            }
            current = event;
            producer.send(to, topic.fill(jms.session().createTextMessage(), event));
            sent.add(event);
          }
          current = null;
        }
        return null;
      } catch (JMSException | RuntimeException e) {
        if (current != null && !sent.contains(current)) {
          return new Refusal(current, BrokerSession.unchecked(e));
        }
        failures.add(BrokerSession.unchecked(e));
        if (unsure != null) {
          late.add(unsure.event());
        }
        return null;
      }
    }

    Result result() {
      List<WaitingEvent> left = new ArrayList<>(late);
      streams.forEach(stream -> left.add(stream.get(0)));
      return new Result(
          List.copyOf(sent), left, List.copyOf(refused), Optional.ofNullable(failures.peek()));
    }
  }
}
