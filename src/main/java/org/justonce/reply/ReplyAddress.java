package org.justonce.reply;

import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.util.Optional;
import java.util.regex.Pattern;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.UnusableMessageException;

/**
 * Where the sender of a message waits for its answer.
 *
 * @param destination the name of the queue or topic
 * @param isTopic whether it is a topic
 * @param correlationId by which the sender knows what is answered: the message's own, or else the
 *     message's id
 */
record ReplyAddress(String destination, boolean isTopic, String correlationId) {

  private static final int MAX_LENGTH = 255;

  /**
   * Of the queues and topics of this application. It may send there, and its senders may not: an
   * answer must not do it for them.
   */
  private static final String OWN = "justonce.";

  /** ActiveMQ Classic reads a name as a list, with prefixes and wildcards. */
  private static final Pattern MAY_REACH_OWN =
      Pattern.compile("(^|,|://)[\\x00-\\x20]*(DLQ|justonce)\\.|(^|[.,/])[\\x00-\\x20]*[*>]");

  /**
   * The address on the message; empty when its sender wants no answer.
   *
   * @throws UnusableMessageException when no answer can be sent there
   */
  static Optional<ReplyAddress> of(Message message, Delivery delivery) {
    try {
      Destination to = message.getJMSReplyTo();
      return to == null
          ? Optional.empty()
          : Optional.of(read(to, message.getJMSCorrelationID(), delivery.messageId()));
    } catch (JMSException e) {
      throw new UnusableMessageException("JMSReplyTo cannot be read.");
    }
  }

  /** Other protocols can leave open which of the two it is. */
  private static String name(Destination to) throws JMSException {
    if (to instanceof Topic topic) {
      return topic.getTopicName();
    }
    if (to instanceof Queue queue) {
      return queue.getQueueName();
    }
    throw new UnusableMessageException(
        "JMSReplyTo does not say whether it is a queue. By STOMP, write reply-to:queue://…");
  }

  private static ReplyAddress read(Destination to, String correlationId, String messageId)
      throws JMSException {
    String name = name(to);
    if (name == null || name.isEmpty() || name.length() > MAX_LENGTH || name.startsWith(OWN)) {
      throw new UnusableMessageException(
          "JMSReplyTo names no queue for answers: it has 1 to 255 characters, and does not begin"
              + " with justonce.");
    }
    if (MAY_REACH_OWN.matcher(name).find()) {
      throw new UnusableMessageException(
          "JMSReplyTo must name one queue of the sender, without wildcards.");
    }
    if (correlationId != null && correlationId.length() > MAX_LENGTH) {
      throw new UnusableMessageException("JMSCorrelationID has more than 255 characters.");
    }
    return new ReplyAddress(
        name, to instanceof Topic, correlationId != null ? correlationId : messageId);
  }
}
