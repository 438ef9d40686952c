package org.justonce.messaging.incoming;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.List;
import java.util.stream.Stream;
import org.justonce.messaging.IdempotentReceiver;

/**
 * The sender of a message and the id that the sender gave it.
 *
 * @param sender the property {@code justonceSender}, which the broker sets; null for none
 * @param id the sender's id for the message; null for none
 * @param correlationId the same id in the form that a reply must carry
 */
public record MessageOrigin(String sender, String id, String correlationId) {

  /** The property in which Artemis keeps AMQP's {@code message-id}, prefixed with its type. */
  public static final String AMQP_ID_PROPERTY = "NATIVE_MESSAGE_ID";

  /** The property in which a resent dead letter keeps its original {@code JMSMessageID}. */
  public static final String ORIGINAL_ID_PROPERTY = "justonceFirstMessageId";

  /** The property of a reply that Justonce sends again, because its request was repeated. */
  public static final String REPEATED_PROPERTY = "justonceRepeated";

  /** How the id begins that a broker gives a message at each send. */
  private static final String JMS_ID_PREFIX = "ID:";

  /**
   * Takes the id from the property {@link IdempotentReceiver#MESSAGE_ID}, an outbox's event, AMQP
   * or JMS, in that order. A dead letter that is sent again may have its first {@code JMSMessageID}
   * in {@code MESSAGE_ID}. That is only the broker's id, so an event's id still wins.
   */
  public static MessageOrigin of(Message message) throws JMSException {
    MessageOrigin origin = ofHeaders(message);
    return origin.id == null || origin.id.startsWith(JMS_ID_PREFIX)
        ? ReceivedEvent.id(message)
            .map(eventId -> new MessageOrigin(origin.sender, eventId, origin.correlationId))
            .orElse(origin)
        : origin;
  }

  /**
   * Returns the other ids under which the inbox may have stored this message, so that it is still a
   * duplicate after a change of the set-up:
   *
   * <ul>
   *   <li>the id without its sender, from before an operator let the broker set {@code
   *       justonceSender};
   *   <li>an event's {@code JMSMessageID}, under which releases up to 1.3.0 stored it.
   * </ul>
   */
  static List<String> earlierInboxIds(Message message) throws JMSException {
    String current = of(message).inboxId();
    MessageOrigin origin = ofHeaders(message);
    return Stream.of(origin.inboxId(), origin.id)
        .filter(id -> id != null && !id.equals(current))
        .distinct()
        .toList();
  }

  private static MessageOrigin ofHeaders(Message message) throws JMSException {
    String sender = message.getStringProperty("justonceSender");
    String explicitId = message.getStringProperty(IdempotentReceiver.MESSAGE_ID);
    String amqpId = message.getStringProperty(AMQP_ID_PROPERTY);
    if (explicitId == null && amqpId != null) {
      // Existing inbox entries have an AMQP UUID in the form of its JMSMessageID.
      return new MessageOrigin(
          sender, amqpId.replaceFirst("^ID:AMQP_NO_PREFIX:|(?<=^ID:)AMQP_UUID:", ""), amqpId);
    }
    String id = explicitId != null ? explicitId : message.getJMSMessageID();
    return new MessageOrigin(sender, id, id);
  }

  /**
   * Returns the transport's id, ignoring {@link IdempotentReceiver#MESSAGE_ID}: the AMQP id, or
   * else the {@code JMSMessageID} from before any resend as a dead letter. Null if there is none.
   */
  public static String nativeId(Message message) throws JMSException {
    for (String property : List.of(AMQP_ID_PROPERTY, ORIGINAL_ID_PROPERTY)) {
      if (message.propertyExists(property)) {
        return message.getStringProperty(property);
      }
    }
    // Artemis generates a JMSMessageID for an AMQP message that has no id.
    return message.propertyExists("JMS_AMQP_ORIGINAL_ENCODING") ? null : message.getJMSMessageID();
  }

  /** The id for deduplication, prefixed with the sender if there is one; null for none. */
  String inboxId() {
    return sender == null || id == null || id.isBlank()
        ? id
        : sender.replace("%", "%25").replace("/", "%2F") + "/" + id;
  }
}
