package org.justonce.messaging;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.List;

/**
 * The sender of a message and the id that the sender gave it.
 *
 * @param sender the property {@code justonceSender}, which the broker sets; null for none
 * @param id the sender's id for the message; null for none
 * @param correlationId the same id in the form that a reply must carry
 */
public record MessageOrigin(String sender, String id, String correlationId) {

  /** The property in which Artemis keeps AMQP's {@code message-id}, prefixed with its type. */
  static final String AMQP_ID_PROPERTY = "NATIVE_MESSAGE_ID";

  /** The property in which a resent dead letter keeps its original {@code JMSMessageID}. */
  static final String ORIGINAL_ID_PROPERTY = "justonceFirstMessageId";

  /** Takes the id from {@link IdempotentReceiver#MESSAGE_ID}, AMQP or JMS, in that order. */
  public static MessageOrigin of(Message message) throws JMSException {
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
