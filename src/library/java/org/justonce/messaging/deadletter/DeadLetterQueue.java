package org.justonce.messaging.deadletter;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageFormatException;
import jakarta.jms.QueueBrowser;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.ResourceAllocationRuntimeException;
import jakarta.jms.Session;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.DeadLetter;
import org.justonce.messaging.DeadLetterId;
import org.justonce.messaging.MessagingProblem;
import org.justonce.messaging.incoming.MessageIdentity;
import org.justonce.messaging.incoming.MessageOrigin;
import org.justonce.messaging.incoming.MessageText;
import org.justonce.messaging.jms.BrokerSession;
import org.justonce.messaging.jms.ConnectionFactoryLookup;
import org.justonce.messaging.jms.Destinations;
import org.justonce.platform.Log;
import org.justonce.platform.ProblemException;

/**
 * Browses, redrives and discards the messages in the broker's dead letter queue. By default all
 * destinations share one such queue, so each method takes the destination whose messages it wants,
 * and selects them by the properties in which the broker notes their origin.
 */
@ApplicationScoped
public class DeadLetterQueue {

  private static final Log LOG = Log.of(DeadLetterQueue.class);

  /** Where Artemis notes what a dead message was before. */
  private static final String ORIGINAL_QUEUE = "_AMQ_ORIG_QUEUE";

  /** The same of Open Liberty's own messaging. */
  private static final String PROBLEM_DESTINATION = "JMS_IBM_ExceptionProblemDestination";

  /** All that Artemis notes on a message that found no queue at its address. */
  private static final String ORIGINAL_ADDRESS = "_AMQ_ORIG_ADDRESS";

  private static final String ORIGINAL_NUMBER = "_AMQ_ORIG_MESSAGE_ID";
  private static final String EXPIRED_AT = "_AMQ_ACTUAL_EXPIRY";

  /** A message that was there a moment ago comes at once, or is a rival's. */
  private static final long TAKE_MS = 2_000;

  /** A list holds the headers of many messages, and a sender can make each megabytes long. */
  private static final int MAX_HEADER_LENGTH = 65_536;

  @Inject private DeadLetterSender sender;

  private final Map<ConsumedQueue, String> exclusions = new ConcurrentHashMap<>();
  private Supplier<ConnectionFactory> broker = ConnectionFactoryLookup::lookUp;
  private Supplier<Destinations> names = Destinations::configured;

  /** For the container. */
  public DeadLetterQueue() {}

  DeadLetterQueue(ConnectionFactory broker, Destinations names, DeadLetterSender sender) {
    this.broker = () -> broker;
    this.names = () -> names;
    this.sender = sender;
  }

  /**
   * Leaves the messages with these numbers out of all later selectors for this destination. The
   * broker cannot convert them for a JMS client, so a browser would stop at the first of them.
   */
  public void stepOver(ConsumedQueue from, Set<Long> numbers) {
    exclusions.put(
        from,
        numbers.stream()
            .map(number -> " AND (%1$s IS NULL OR %1$s <> %2$d)".formatted(ORIGINAL_NUMBER, number))
            .collect(Collectors.joining()));
  }

  /**
   * The dead messages behind one of them, or from the first one if that is no longer there: then
   * some are seen again, but none is left out.
   *
   * <p>Transaction: none; a transaction of the caller is left alone.
   *
   * @param messageId of those that are wanted; null for all
   * @param after null for the first ones
   * @param limit at most so many, above 0
   * @param textLength at most so many characters of a text
   * @throws ProblemException 503 {@code broker-unavailable}
   */
  @Transactional(Transactional.TxType.NOT_SUPPORTED)
  public List<DeadLetter.DeadMessage> browse(
      ConsumedQueue from, String messageId, DeadLetterId after, int limit, int textLength) {
    return look(selector(from), from, messageId, after, limit, textLength);
  }

  /** The dead message of that name, otherwise as {@link #browse}. */
  @Transactional(Transactional.TxType.NOT_SUPPORTED)
  public Optional<DeadLetter.DeadMessage> find(
      ConsumedQueue from, DeadLetterId id, int textLength) {
    return look(selector(from, id), from, null, null, 1, textLength).stream().findFirst();
  }

  /**
   * How many dead messages there are, including those without an id, which {@link #browse} omits.
   *
   * <p>Transaction: none; a transaction of the caller is left alone.
   *
   * @param most to count, above 0
   * @throws JMSException or a {@link JMSRuntimeException} when the broker does not answer
   */
  @Transactional(Transactional.TxType.NOT_SUPPORTED)
  public int count(ConsumedQueue from, int most) throws JMSException {
    try (BrokerSession jms = BrokerSession.open(broker.get());
        QueueBrowser browser = jms.browse(names.get().deadLetters(from), selector(from))) {
      Enumeration<?> messages = browser.getEnumeration();
      int dead = 0;
      while (dead < most && BrokerSession.hasMore(messages)) {
        messages.nextElement();
        dead++;
      }
      if (dead < most) {
        requireAnswer(jms, from, selector(from));
      }
      return dead;
    }
  }

  private List<DeadLetter.DeadMessage> look(
      String selector,
      ConsumedQueue from,
      String messageId,
      DeadLetterId after,
      int limit,
      int textLength) {
    List<DeadLetter.DeadMessage> front = new ArrayList<>();
    List<DeadLetter.DeadMessage> behind = new ArrayList<>();
    boolean passed = false;
    try (BrokerSession jms = BrokerSession.open(broker.get());
        QueueBrowser browser = jms.browse(names.get().deadLetters(from), selector)) {
      Enumeration<?> messages = browser.getEnumeration();
      boolean wantsMore = true;
      while (wantsMore && BrokerSession.hasMore(messages)) {
        Optional<DeadLetter.DeadMessage> letter =
            readable((Message) messages.nextElement(), from, textLength)
                .filter(found -> messageId == null || found.id().name().equals(messageId));
        if (letter.isPresent()) {
          List<DeadLetter.DeadMessage> page = passed ? behind : front;
          if (page.size() < limit) {
            page.add(letter.get());
          }
          passed |= letter.get().id().equals(after);
          wantsMore = after == null ? front.size() < limit : behind.size() < limit;
        }
      }
      if (wantsMore) {
        requireAnswer(jms, from, selector);
      }
    } catch (JMSException | JMSRuntimeException e) {
      throw problemOf(e, from);
    }
    return passed ? behind : front;
  }

  /**
   * What a sender has broken must not hide the others; the broker's browser shows null for what it
   * cannot read itself.
   */
  private static Optional<DeadLetter.DeadMessage> readable(
      Message message, ConsumedQueue from, int textLength) throws JMSException {
    try {
      Optional<DeadLetterId> id = message == null ? Optional.empty() : id(message, from);
      return id.isEmpty()
          ? Optional.empty()
          : Optional.of(read(message, id.get(), from.queue(), textLength));
    } catch (MessageFormatException | IndexOutOfBoundsException | IllegalArgumentException e) {
      LOG.warn("Cannot read a dead letter; leaving it out of the list", e);
      return Optional.empty();
    }
  }

  /** To a browser a broker that is gone looks like the end of the queue. */
  private void requireAnswer(BrokerSession jms, ConsumedQueue from, String selector)
      throws JMSException {
    try (QueueBrowser another = jms.browse(names.get().deadLetters(from), selector)) {
      another.getEnumeration();
    }
  }

  /**
   * Takes a message from the dead letters and sends it to where it died, both or neither.
   *
   * <p>Transaction: a new one, which holds the broker's session and nothing else. A crash before
   * its end leaves the message among the dead letters. With a connection factory that joins no
   * transactions, it may then also have been sent, under the same id.
   *
   * @return whether it was there to be taken
   * @throws ProblemException 503 {@code broker-unavailable}, or 413 if it is oversized; nothing was
   *     done
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public boolean redrive(ConsumedQueue from, DeadLetterId id) {
    try (BrokerSession jms = BrokerSession.openKeepingMessages(broker.get());
        MessageConsumer consumer = jms.consume(names.get().deadLetters(from), selector(from, id))) {
      Message message = consumer.receive(TAKE_MS);
      if (message == null) {
        return false;
      }
      sender.send(jms.session(), destination(jms.session(), from, message), message);
      jms.acknowledge(message);
      return true;
    } catch (ResourceAllocationRuntimeException | ResourceAllocationException e) {
      LOG.warn("The broker has no room for a dead letter that is sent again", e);
      throw new ProblemException(
          MessagingProblem.BROKER_UNAVAILABLE,
          "The broker takes no messages now: its disk or the queue is full. This message was not"
              + " sent and is still a dead letter. Make room, then send the same request again.");
    } catch (JMSException | JMSRuntimeException e) {
      throw problemOf(e, from);
    }
  }

  /** Takes a message from the dead letters for good; otherwise as {@link #redrive}. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public boolean discard(ConsumedQueue from, DeadLetterId id) {
    try (BrokerSession jms = BrokerSession.open(broker.get());
        MessageConsumer consumer = jms.consume(names.get().deadLetters(from), selector(from, id))) {
      return consumer.receive(TAKE_MS) != null;
    } catch (JMSException | JMSRuntimeException e) {
      throw problemOf(e, from);
    }
  }

  private static Destination destination(Session jms, ConsumedQueue from, Message message)
      throws JMSException {
    return switch (from.kind()) {
      case QUEUE -> jms.createQueue(from.queue());
      case TOPIC -> jms.createTopic(from.queue());
      case QUEUE_PREFIX -> jms.createQueue(message.getStringProperty(ORIGINAL_ADDRESS));
    };
  }

  private String selector(ConsumedQueue from) {
    return "(" + diedAt(from) + ")" + exclusions.getOrDefault(from, "");
  }

  /**
   * The selector for the messages that have died at this destination. Some brokers note no origin.
   * Such a message matches every queue, or operators could never see it. It matches the topic only
   * if the topic has a dead letter queue of its own, because a redrive would send it to all
   * subscribers.
   */
  private String diedAt(ConsumedQueue from) {
    String name = literal(from.queue());
    return switch (from.kind()) {
      case QUEUE ->
          "%1$s = %4$s OR %1$s IS NULL AND (%2$s = %4$s OR %3$s = %4$s OR %2$s IS NULL AND %3$s IS NULL)"
              .formatted(ORIGINAL_QUEUE, ORIGINAL_ADDRESS, PROBLEM_DESTINATION, name);
      case TOPIC ->
          ORIGINAL_ADDRESS
              + " = "
              + name
              + (names.get().hasOwnDeadLetterQueues()
                  ? " OR " + ORIGINAL_ADDRESS + " IS NULL"
                  : "");
      case QUEUE_PREFIX -> ORIGINAL_ADDRESS + " LIKE " + literal(from.queue() + ".%");
    };
  }

  private String selector(ConsumedQueue from, DeadLetterId id) {
    StringBuilder selector = new StringBuilder(selector(from));
    if (id.brokersId() != null) {
      selector.append(" AND JMSMessageID = ").append(literal(id.brokersId()));
    }
    if (id.number() != null) {
      selector.append(" AND " + ORIGINAL_NUMBER + " = ").append(id.number());
    }
    if (id.recipient() != null) {
      selector.append(" AND " + ORIGINAL_QUEUE + " = ").append(literal(id.recipient()));
    }
    return selector.toString();
  }

  private static String literal(String text) {
    return "'" + text.replace("'", "''") + "'";
  }

  /** Empty for a message without any id, such as one that was sent directly to this queue. */
  private static Optional<DeadLetterId> id(Message message, ConsumedQueue from)
      throws JMSException {
    Long number = message.getObjectProperty(ORIGINAL_NUMBER) instanceof Long given ? given : null;
    // Artemis gives an AMQP message another JMSMessageID at each look
    String brokersId =
        number != null && message.propertyExists(MessageOrigin.AMQP_ID_PROPERTY)
            ? null
            : message.getJMSMessageID();
    String recipient =
        from.kind() == ConsumedQueue.Kind.QUEUE ? null : message.getStringProperty(ORIGINAL_QUEUE);
    return brokersId == null && number == null
        ? Optional.empty()
        : Optional.of(
            new DeadLetterId(brokersId, number, MessageIdentity.of(message).name(), recipient));
  }

  private static DeadLetter.DeadMessage read(
      Message message, DeadLetterId id, String queue, int textLength) throws JMSException {
    String text = MessageText.tryRead(message).orElse(null);
    return new DeadLetter.DeadMessage(
        id,
        queue,
        id.brokersId(),
        MessageText.beginning(message.getJMSType(), MAX_HEADER_LENGTH),
        MessageText.beginning(message.getJMSCorrelationID(), MAX_HEADER_LENGTH),
        message.getJMSPriority(),
        message.getJMSDeliveryMode() == DeliveryMode.PERSISTENT,
        Instant.ofEpochMilli(message.getJMSTimestamp()),
        expiredAt(message),
        MessageText.beginning(text, textLength),
        text == null ? 0 : text.length(),
        MessageIdentity.of(message).bodyHash());
  }

  /** A sender may have set it to anything. */
  private static Instant expiredAt(Message message) throws JMSException {
    return message.getObjectProperty(EXPIRED_AT) instanceof Long expiredAt
        ? Instant.ofEpochMilli(expiredAt)
        : null;
  }

  private ProblemException problemOf(Exception cause, ConsumedQueue from) {
    LOG.warn("The broker failed while reading or sending dead letters", cause);
    String name = names.get().deadLetters(from);
    if (BrokerSession.isMissing(name, cause)) {
      return new ProblemException(
          MessagingProblem.DEAD_LETTER_QUEUE_MISSING,
          "The broker has no queue %s. Set justonce.messages.dead-letter-queue to the name of its dead letter queue."
              .formatted(name));
    }
    return new ProblemException(
        MessagingProblem.BROKER_UNAVAILABLE, "The broker did not answer, or refused the request.");
  }
}
