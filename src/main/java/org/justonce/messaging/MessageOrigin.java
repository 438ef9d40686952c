package org.justonce.messaging;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.List;

/**
 * Who has sent a message, and under which id.
 *
 * @param sender as the broker has stamped it in the property {@code justonceSender}; null for none
 * @param id as its sender has given it; null for none
 * @param correlationId the same as a reply must carry it
 */
public record MessageOrigin(String sender, String id, String correlationId) {

  /** Where Artemis keeps the {@code message-id} of AMQP, with its type in front. */
  static final String AMQP_ID = "NATIVE_MESSAGE_ID";

  /** Where a redriven request keeps its first {@code JMSMessageID}. */
  static final String FIRST_ID = "justonceFirstMessageId";

  /**
   * The id is the property {@link IdempotentReceiver#MESSAGE_ID}, else that of AMQP, else {@code
   * JMSMessageID}.
   */
  public static MessageOrigin of(Message message) throws JMSException {
    String sender = message.getStringProperty("justonceSender");
    String own = message.getStringProperty(IdempotentReceiver.MESSAGE_ID);
    String amqp = message.getStringProperty(AMQP_ID);
    if (own == null && amqp != null) {
      // a UUID is in inboxes as its JMSMessageID
      return new MessageOrigin(
          sender, amqp.replaceFirst("^ID:AMQP_NO_PREFIX:|(?<=^ID:)AMQP_UUID:", ""), amqp);
    }
    String id = own != null ? own : message.getJMSMessageID();
    return new MessageOrigin(sender, id, id);
  }

  /**
   * The id by which its sender's client knows it, whatever the property {@link
   * IdempotentReceiver#MESSAGE_ID} says: AMQP's, else the {@code JMSMessageID} that it had before
   * any redrive. Null for none.
   */
  public static String nativeId(Message message) throws JMSException {
    for (String property : List.of(AMQP_ID, FIRST_ID)) {
      if (message.propertyExists(property)) {
        return message.getStringProperty(property);
      }
    }
    // Artemis makes one up for an AMQP message without an id
    return message.propertyExists("JMS_AMQP_ORIGINAL_ENCODING") ? null : message.getJMSMessageID();
  }

  /** Its id in the inbox, where those of different senders differ; null for none. */
  String inboxId() {
    return sender == null || id == null || id.isBlank()
        ? id
        : sender.replace("%", "%25").replace("/", "%2F") + "/" + id;
  }
}
