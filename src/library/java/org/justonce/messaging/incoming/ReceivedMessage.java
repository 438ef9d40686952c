package org.justonce.messaging.incoming;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.justonce.log.CallContext;
import org.justonce.log.TraceContext;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.IdempotentReceiver.Reader;
import org.justonce.messaging.UnusableMessageException;

/**
 * What the inbox needs to know about a JMS message.
 *
 * @param identity the key of the row that says why the message has failed
 * @param earlierIds other ids under which the inbox may have the message
 * @param comparesBodies false if a known id is a duplicate with any body
 */
public record ReceivedMessage(
    Delivery delivery, MessageIdentity identity, List<String> earlierIds, boolean comparesBodies) {

  /**
   * Reads a text message or a bytes message.
   *
   * @throws UnusableMessageException if it has no usable id or no text
   */
  public static ReceivedMessage readText(
      String consumer, Message message, ExpectedMessages expected, UnreadableMessageHint hint)
      throws JMSException {
    Delivery delivery;
    try {
      delivery =
          new Delivery(
              consumer, MessageValidator.messageId(message), MessageValidator.text(message));
    } catch (UnusableMessageException e) {
      throw MessageText.isOversized(message) ? e : hint.addTo(e);
    }
    return new ReceivedMessage(
        delivery,
        MessageIdentity.of(delivery),
        MessageOrigin.earlierInboxIds(message),
        !(mayRepeatWithAnotherBody(message) && expected.includeEventsAndReplies()));
  }

  /**
   * Reads a message of any type with the caller's functions.
   *
   * @throws UnusableMessageException if the id is not usable, or the body was dropped for its size
   */
  public static ReceivedMessage read(
      String consumer, Message message, Reader id, Reader fingerprint) throws JMSException {
    MessageText.requireWhole(message);
    Delivery delivery =
        new Delivery(
            consumer,
            MessageValidator.requireValidId(id.read(message)),
            Objects.requireNonNull(fingerprint.read(message), "The fingerprint is null."));
    MessageIdentity identity = identityOf(message);
    // All messages without id and timestamp would share one failure row.
    if (identity.name().equals(MessageIdentity.NAMELESS + 0)) {
      identity = MessageIdentity.of(delivery);
    }
    return new ReceivedMessage(delivery, identity, List.of(), true);
  }

  /** Identifies a message for its failure row. All unreadable messages share one identity. */
  public static MessageIdentity identityOf(Message message) {
    try {
      return MessageIdentity.of(message);
    } catch (JMSException | RuntimeException _) {
      return new MessageIdentity("no-id", "");
    }
  }

  /** The context for log lines and events, which continues the sender's trace. */
  public static CallContext contextOf(Message message) {
    return CallContext.ofMessage(
        MessageValidator.optionalProperty(message, TraceContext.PARENT),
        MessageValidator.optionalProperty(message, TraceContext.STATE));
  }

  /** Returns the delivery under the first earlier id that the inbox contains, else as it came. */
  public Delivery asKnownTo(Predicate<Delivery> inboxContains) {
    return earlierIds.stream()
        .map(id -> new Delivery(delivery.consumer(), id, delivery.body()))
        .filter(inboxContains)
        .findFirst()
        .orElse(delivery);
  }

  /**
   * Two kinds of message keep their id while their body changes. A sender that has restored its
   * database appends a lost event again, under the same derived id but with a new timestamp. And
   * Justonce's order service repeats a reply without the order's metadata, if an operator has
   * erased that.
   */
  private static boolean mayRepeatWithAnotherBody(Message message) throws JMSException {
    return message.propertyExists(MessageOrigin.REPEATED_PROPERTY)
        || ReceivedEvent.id(message).isPresent();
  }
}
