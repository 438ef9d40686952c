package org.justonce.reply;

import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.messaging.MessageOrigin;
import org.justonce.messaging.OutgoingMessage;
import org.justonce.messaging.UnusableMessageException;
import org.justonce.platform.TraceContext;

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

  private static final String ANSWERS = "answers.";

  /** What is left of the type that a STOMP client has written before a name. */
  private static final Pattern QUEUE_PREFIX = Pattern.compile("^(queue//|/queue/)");

  /**
   * The address on the message; empty when its sender wants no answer.
   *
   * @param own the destinations of this application
   * @throws UnusableMessageException when no answer can be sent there
   */
  static Optional<ReplyAddress> of(Message message, Set<String> own) {
    try {
      Destination to = message.getJMSReplyTo();
      if (to == null) {
        return Optional.empty();
      }
      MessageOrigin origin = MessageOrigin.of(message);
      String name = name(message, to);
      check(name, origin.sender(), own);
      String correlationId =
          Optional.ofNullable(message.getJMSCorrelationID()).orElse(origin.correlationId());
      if (correlationId != null && correlationId.length() > MAX_LENGTH) {
        throw new UnusableMessageException("JMSCorrelationID has more than 255 characters.");
      }
      return Optional.of(new ReplyAddress(name, to instanceof Topic, correlationId));
    } catch (JMSException e) {
      throw new UnusableMessageException("JMSReplyTo cannot be read.");
    }
  }

  /** STOMP can leave open which of the two it is; then it is a queue. */
  private static String name(Message message, Destination to) throws JMSException {
    if (to instanceof Topic topic) {
      return topic.getTopicName();
    }
    if (to instanceof Queue queue) {
      return queue.getQueueName();
    }
    return QUEUE_PREFIX
        .matcher(Objects.requireNonNullElse(message.getStringProperty("JMSReplyTo"), ""))
        .replaceFirst("");
  }

  /** Throws unless this sender, null for any, may have replies sent there. */
  static void check(String name, String sender, Set<String> own) {
    if (name == null || name.isEmpty() || name.length() > MAX_LENGTH || name.startsWith(OWN)) {
      throw new UnusableMessageException(
          "JMSReplyTo names no queue for answers: it has 1 to 255 characters, and does not begin with justonce.");
    }
    List<String> parts = Stream.of(name.split("[,?]|://|::", -1)).map(String::trim).toList();
    if (MAY_REACH_OWN.matcher(name).find() || parts.stream().anyMatch(own::contains)) {
      throw new UnusableMessageException(
          "JMSReplyTo must name one queue of the sender, without wildcards.");
    }
    if (sender != null
        && parts.stream()
            .anyMatch(
                part -> part.contains(".") && !(part + ".").startsWith(ANSWERS + sender + "."))) {
      throw new UnusableMessageException(
          "JMSReplyTo must be " + ANSWERS + sender + ", a queue below it, or a temporary queue.");
    }
  }

  /** A reply to this address. */
  OutgoingMessage message(String duplicateId, int status, String body, TraceContext trace) {
    Map<String, Object> properties = new HashMap<>();
    properties.put("status", status);
    trace.passTo(properties::put);
    return new OutgoingMessage(destination, isTopic, duplicateId, correlationId, properties, body);
  }
}
