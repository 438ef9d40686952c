package org.justonce.messaging;

import jakarta.jms.Destination;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.justonce.messaging.jms.Address;
import org.justonce.messaging.jms.DestinationNames;
import org.justonce.messaging.jms.OutgoingMessage;
import org.justonce.messaging.jms.OutgoingMessage.Headers;
import org.justonce.text.StoredText;

/**
 * A JMS message of your own, for {@link Outbox#send}. It is persistent. Each method changes this
 * message and returns it, or throws an {@link IllegalArgumentException} for what cannot be sent.
 *
 * {@snippet :
 * OutboxMessage.to(queue).text(body).property("command", "ship").orderedBy(orderId)
 * }
 */
public final class OutboxMessage {

  private static final int MAX_KEY_LENGTH = 255;
  private static final int MAX_PRIORITY = 9;
  private static final Duration MAX_TIME_TO_LIVE = Duration.ofDays(36_500);

  private static final Pattern PROPERTY_NAME =
      Pattern.compile(
          "(?!JMS[^X_])\\p{javaJavaIdentifierStart}[\\p{javaJavaIdentifierPart}&&\\P{Cc}]*");

  private static final Set<String> SELECTOR_WORDS =
      Set.of("NULL", "TRUE", "FALSE", "NOT", "AND", "OR", "BETWEEN", "LIKE", "IN", "IS", "ESCAPE");

  private final Address destination;
  private final Map<String, Object> properties = new LinkedHashMap<>();
  private String text;
  private ByteBuffer bytes;
  private String correlationId;
  private Address replyTo;
  private String type;
  private int priority = Headers.DEFAULT_PRIORITY;
  private Duration timeToLive = Duration.ZERO;
  private String orderKey;

  private OutboxMessage(Address destination) {
    this.destination = destination;
  }

  /** Begins a message to a queue or topic that you have injected or looked up. */
  public static OutboxMessage to(Destination destination) {
    return new OutboxMessage(DestinationNames.of(destination));
  }

  /**
   * Begins a message to a destination that you know by its name at the broker.
   *
   * @param destination {@code queue:} or {@code topic:}, and the name that you would pass to {@code
   *     createQueue} or {@code createTopic}
   */
  public static OutboxMessage to(String destination) {
    return new OutboxMessage(Address.parse(destination));
  }

  /**
   * Makes it a {@code TextMessage} with this body. Without a body, it is one whose text is null.
   */
  public OutboxMessage text(String body) {
    text = body;
    bytes = null;
    return this;
  }

  /** Makes it a {@code BytesMessage} with this body. */
  public OutboxMessage bytes(byte[] body) {
    text = null;
    bytes = ByteBuffer.wrap(body.clone());
    return this;
  }

  /**
   * Sets a property, which arrives with the same type.
   *
   * @param name a Java identifier, as JMS demands
   * @param value a string, a boolean, or a primitive number; null leaves the property out
   */
  public OutboxMessage property(String name, Object value) {
    require(
        PROPERTY_NAME.matcher(name).matches()
            && !SELECTOR_WORDS.contains(name.toUpperCase(Locale.ROOT)),
        "JMS does not allow the property name " + name + ".");
    switch (value) {
      case null -> properties.remove(name);
      case String _, Boolean _, Byte _, Short _, Integer _, Long _, Float _, Double _ ->
          properties.put(name, value);
      default ->
          throw new IllegalArgumentException(
              "The property %s is a %s. JMS allows strings, booleans and primitive numbers."
                  .formatted(name, value.getClass().getName()));
    }
    return this;
  }

  /** Sets the {@code JMSCorrelationID}; null for none. */
  public OutboxMessage correlationId(String id) {
    correlationId = id;
    return this;
  }

  /** Sets the {@code JMSReplyTo}. */
  public OutboxMessage replyTo(Destination address) {
    replyTo = DestinationNames.of(address);
    return this;
  }

  /** Sets the {@code JMSReplyTo}, in the form of {@link #to(String)}. */
  public OutboxMessage replyTo(String address) {
    replyTo = Address.parse(address);
    return this;
  }

  /** Sets the {@code JMSType}; null for none. */
  public OutboxMessage type(String jmsType) {
    type = jmsType;
    return this;
  }

  /** Sets the {@code JMSPriority}, 0 to 9. The broker may let a higher one overtake its key. */
  public OutboxMessage priority(int jmsPriority) {
    require(jmsPriority >= 0 && jmsPriority <= MAX_PRIORITY, "A priority is from 0 to 9.");
    priority = jmsPriority;
    return this;
  }

  /**
   * Lets the message expire, counted from the call of {@link Outbox#send}. If it has expired when
   * the relay comes to it, it is not sent.
   *
   * @param duration from a millisecond to 100 years; zero for never, as in JMS
   */
  public OutboxMessage timeToLive(Duration duration) {
    require(
        duration.isZero()
            || (duration.compareTo(MAX_TIME_TO_LIVE) <= 0 && duration.toMillis() >= 1),
        "A time to live is zero, or from a millisecond to 100 years.");
    timeToLive = duration;
    return this;
  }

  /**
   * Sends the message after all earlier ones with this key, in the order of their commits. The key
   * is also its {@code JMSXGroupID}, unless you set that property. A transaction that sends with a
   * key waits until every other that has sent with it has ended.
   *
   * @param key such as an order's id: 1 to 255 characters, without control characters, and without
   *     a space at either end
   */
  public OutboxMessage orderedBy(String key) {
    require(
        key.length() <= MAX_KEY_LENGTH && StoredText.FORM.matcher(key).matches(),
        "An order key has 1 to 255 characters, no control characters, and no space at either end.");
    orderKey = key;
    return this;
  }

  /** Null if the message needs no order. */
  String orderKey() {
    return orderKey;
  }

  /** Returns the message as it is to arrive, with the given id unless the sender has set one. */
  OutgoingMessage withId(String id) {
    Map<String, Object> all = new LinkedHashMap<>(properties);
    all.putIfAbsent(IdempotentReceiver.MESSAGE_ID, id);
    if (orderKey != null) {
      all.putIfAbsent(WaitingEvent.GROUP_PROPERTY, WaitingEvent.groupOf(orderKey));
    }
    Headers headers = new Headers(correlationId, null, replyTo, type, priority, timeToLive);
    return new OutgoingMessage(destination, id, headers, all, text, bytes);
  }

  private static void require(boolean isValid, String rule) {
    if (!isValid) {
      throw new IllegalArgumentException(rule);
    }
  }
}
