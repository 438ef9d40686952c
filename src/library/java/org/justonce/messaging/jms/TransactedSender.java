package org.justonce.messaging.jms;

import static org.justonce.messaging.jms.ConnectionFactoryLookup.TRANSACTED_SETTING;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.TopicConnectionFactory;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Sends events and replies to the broker, each batch in one local JMS transaction. A message counts
 * as sent when its commit has returned, or when the broker reports it as a duplicate. After any
 * other outcome it is sent again, and may arrive twice.
 *
 * <p>Transaction: none may be active.
 */
public final class TransactedSender {

  private final ConnectionFactory broker;
  private final String duplicateIdProperty;
  private final boolean needsTransactions;

  /** Without local transactions, sends one by one, or fails if {@code needsTransactions} is set. */
  public TransactedSender(
      ConnectionFactory broker, String duplicateIdProperty, boolean needsTransactions) {
    this.broker = broker;
    this.duplicateIdProperty = duplicateIdProperty;
    this.needsTransactions = needsTransactions;
  }

  /**
   * Creates a sender on the factory that {@code justonce.outbox.transacted-factory} names, else on
   * the one of {@link ConnectionFactoryLookup}.
   *
   * @throws IllegalStateException when the server has no such factory
   */
  public static TransactedSender configured() {
    return on(
        ConnectionFactoryLookup.setting(TRANSACTED_SETTING),
        ConnectionFactoryLookup.setting("justonce.outbox.duplicate-id-property")
            .orElse("_AMQ_DUPL_ID"));
  }

  static TransactedSender on(Optional<String> factory, String duplicateIdProperty) {
    return new TransactedSender(
        factory
            .map(name -> ConnectionFactoryLookup.named(TRANSACTED_SETTING, name))
            .orElseGet(ConnectionFactoryLookup::lookUp),
        duplicateIdProperty,
        factory.isPresent());
  }

  /**
   * Returns the message, unless it names a topic and the factory is only for queues, or the
   * reverse.
   *
   * @throws IllegalStateException with the setting to change
   */
  public OutgoingMessage requireRoute(OutgoingMessage message) {
    requireSupported(message.destination());
    if (message.headers().replyTo() != null) {
      requireSupported(message.headers().replyTo());
    }
    return message;
  }

  private void requireSupported(Address address) {
    if (!supports(address)) {
      throw new IllegalStateException(
          "The outbox's connection factory is only for %s, and cannot reach %s. Set %s to a general ConnectionFactory."
              .formatted(
                  address.isTopic() ? "queues" : "topics",
                  address,
                  ConnectionFactoryLookup.SETTING));
    }
  }

  private boolean supports(Address address) {
    boolean isForQueues = broker instanceof QueueConnectionFactory;
    boolean isForTopics = broker instanceof TopicConnectionFactory;
    return isForQueues == isForTopics || isForTopics == address.isTopic();
  }

  /**
   * The outcome of sending streams, which are lists of items that must arrive in order.
   *
   * @param sent the items that the broker has stored
   * @param rejected the items that the broker rejected; later items of their streams were not sent
   * @param left the first unsent item of each unfinished stream that had no rejection
   * @param failure why the broker cannot be reached, or cannot write
   */
  public record Result<T>(
      List<T> sent, List<Rejection<T>> rejected, List<T> left, Optional<RuntimeException> failure) {

    /** Returns the reason why some items were not sent. */
    public RuntimeException cause() {
      return rejected.stream()
          .map(Rejection::reason)
          .findFirst()
          .or(() -> failure)
          .orElseGet(
              () -> new JMSRuntimeException("The broker had no room, or did not respond in time"));
    }
  }

  /** An item that the broker has rejected. */
  public record Rejection<T>(T item, RuntimeException reason) {}

  /**
   * Sends the items of each stream in their order. It waits indefinitely while a destination is
   * full, unless it is interrupted.
   *
   * @param deadlineNanos a {@link System#nanoTime()} value after which no transaction is begun
   */
  public <T> Result<T> send(
      List<List<T>> streams, Function<T, OutgoingMessage> toMessage, long deadlineNanos) {
    Batch<T> batch = new Batch<>(streams, toMessage.andThen(this::requireRoute), deadlineNanos);
    if (streams.isEmpty()) {
      return batch.result(null);
    }
    try (Connection connection = broker.createConnection()) {
      batch.send(session(connection));
      return batch.result(null);
    } catch (JMSException | RuntimeException e) {
      return batch.result(BrokerSession.unchecked(e));
    }
  }

  /** Sends one stream, and stops waiting for a full destination after the limit. */
  public <T> Result<T> sendWithin(
      Duration limit,
      ScheduledExecutorService timer,
      List<T> stream,
      Function<T, OutgoingMessage> toMessage) {
    long deadlineNanos = System.nanoTime() + limit.toNanos();
    AtomicReference<Result<T>> result = new AtomicReference<>();
    try {
      SendLimit.run(
          limit, timer, () -> result.set(send(List.of(stream), toMessage, deadlineNanos)));
    } catch (JMSException e) {
      throw BrokerSession.unchecked(e);
    }
    return result.get();
  }

  /**
   * Checks that the broker responds by looking up a topic; a pooled connection proves nothing.
   *
   * @param topic if there is none, this only finds out that no session can be opened
   * @param mustWrite whether a broker whose disk stalls counts as not responding
   * @return false if the topic is missing or out of the factory's reach. That only holds up the
   *     events for it, each of which is then rejected
   * @throws jakarta.jms.JMSRuntimeException when it does not respond
   */
  public boolean probe(Optional<String> topic, boolean mustWrite) {
    Optional<Address> address = topic.map(name -> new Address(true, name)).filter(this::supports);
    try (Connection connection = broker.createConnection()) {
      SendingSession session = session(connection);
      if (address.isPresent() && mustWrite) {
        session.awaitJournal(address.get());
      } else if (address.isPresent()) {
        session.destination(address.get());
      }
      return address.isPresent() == topic.isPresent();
    } catch (JMSException e) {
      if (topic.isPresent() && BrokerSession.isMissing(topic.get(), e)) {
        return false;
      }
      throw BrokerSession.unchecked(e);
    }
  }

  private SendingSession session(Connection connection) throws JMSException {
    SendingSession session = new SendingSession(connection, duplicateIdProperty);
    if (needsTransactions && !session.isTransacted()) {
      throw new IllegalStateException(
          TRANSACTED_SETTING + " must name a factory that allows local transactions");
    }
    return session;
  }

  private static boolean isDuplicate(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(cause -> cause.getClass().getSimpleName().equals("ActiveMQDuplicateIdException"));
  }

  private static final class Batch<T> {
    private final List<Deque<T>> unsent = new ArrayList<>();
    private final List<T> sent = new ArrayList<>();
    private final List<Rejection<T>> rejected = new ArrayList<>();
    private final Function<T, OutgoingMessage> toMessage;
    private final long deadlineNanos;

    Batch(List<List<T>> streams, Function<T, OutgoingMessage> toMessage, long deadlineNanos) {
      streams.forEach(stream -> unsent.add(new ArrayDeque<>(stream)));
      this.toMessage = toMessage;
      this.deadlineNanos = deadlineNanos;
    }

    /**
     * Tries one transaction for all items. A single duplicate or rejection fails it, and each item
     * is then sent in its own transaction.
     */
    void send(SendingSession session) throws JMSException {
      List<T> all = unsent.stream().flatMap(Deque::stream).toList();
      if (all.size() > 1 && session.isTransacted() && hasTime() && commit(session, all).isEmpty()) {
        sent.addAll(all);
        unsent.clear();
      }
      for (Deque<T> stream : unsent) {
        while (!stream.isEmpty() && hasTime()) {
          sendFirst(session, stream);
        }
      }
    }

    private void sendFirst(SendingSession session, Deque<T> stream) throws JMSException {
      T item = stream.element();
      Optional<RuntimeException> failure = commit(session, List.of(item));
      if (failure.isPresent()) {
        if (!isDuplicate(failure.get())) {
          rejected.add(new Rejection<>(item, failure.get()));
          stream.clear();
          return;
        }
        // A duplicate is on the primary broker's disk, but may not be on its replica yet.
        session.awaitJournal(toMessage.apply(item).destination());
      }
      sent.add(stream.remove());
    }

    /** Returns the failure, if any. Throws if the rollback fails too: the broker is down. */
    private Optional<RuntimeException> commit(SendingSession session, List<T> items)
        throws JMSException {
      try {
        session.sendAndCommit(items.stream().map(toMessage).toList());
        return Optional.empty();
      } catch (JMSException | RuntimeException e) {
        session.rollback();
        return Optional.of(BrokerSession.unchecked(e));
      }
    }

    private boolean hasTime() {
      return System.nanoTime() - deadlineNanos < 0 && !Thread.currentThread().isInterrupted();
    }

    Result<T> result(RuntimeException failure) {
      return new Result<>(
          sent,
          rejected,
          unsent.stream().map(Deque::peek).filter(Objects::nonNull).toList(),
          Optional.ofNullable(failure));
    }
  }
}
