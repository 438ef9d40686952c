package org.justonce.reply;

import static org.justonce.text.SharedJson.JSON;

import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.justonce.log.TraceContext;
import org.justonce.messaging.IdempotentReceiver;
import org.justonce.messaging.UnusableMessageException;
import org.justonce.messaging.incoming.MessageOrigin;
import org.justonce.messaging.jms.Address;
import org.justonce.messaging.jms.OutgoingMessage;
import org.justonce.node.json.StoredJson;

/** The name of the queue or topic, and the correlation id, for the reply to a JMS request. */
record ReplyAddress(String destination, boolean isTopic, Correlation correlation) {
  /** Matches the prefix that remains on a queue name from a STOMP client. */
  private static final Pattern QUEUE_PREFIX = Pattern.compile("^(queue//|/queue/)");

  /**
   * Reads the message's reply address; empty if its sender wants no reply.
   *
   * @param correlateBy which id of the request the reply repeats; see {@link Correlation#of}
   * @throws UnusableMessageException when no reply can be sent there
   */
  static Optional<ReplyAddress> of(
      Message message, Set<String> ownDestinations, String correlateBy) {
    try {
      Destination to = message.getJMSReplyTo();
      if (to == null) {
        return Optional.empty();
      }
      String name =
          ReplyQueueName.forSending(
              Objects.toString(name(message, to), ""),
              message.getJMSDeliveryMode() == DeliveryMode.PERSISTENT);
      ReplyQueueName.check(name, MessageOrigin.of(message).sender(), ownDestinations);
      return Optional.of(
          new ReplyAddress(name, to instanceof Topic, Correlation.of(message, correlateBy)));
    } catch (JMSException e) {
      throw new UnusableMessageException("JMSReplyTo cannot be read.");
    }
  }

  /** A STOMP destination may be neither a queue nor a topic; it is then treated as a queue. */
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

  /** Builds a reply that is not stored. The body must be a JSON object. */
  OutgoingMessage message(String deduplicationId, int status, String body, TraceContext trace) {
    return message(deduplicationId, deduplicationId, false, status, body, trace);
  }

  /**
   * Builds the reply.
   *
   * @param fallbackId the reply's message id, if the correlation does not have the request's
   * @param isRepeated whether the request had this reply before
   */
  OutgoingMessage message(
      String deduplicationId,
      String fallbackId,
      boolean isRepeated,
      int status,
      String body,
      TraceContext trace) {
    Map<String, Object> properties = new HashMap<>();
    properties.put("status", status);
    properties.put(
        IdempotentReceiver.MESSAGE_ID,
        Objects.requireNonNullElse(correlation.messageId(), fallbackId));
    if (isRepeated) {
      properties.put(MessageOrigin.REPEATED_PROPERTY, true);
    }
    trace.passTo(properties::put);
    String text = ReplyQueueName.dropsProperties(destination) ? withStatus(body, status) : body;
    ByteBuffer bytes =
        correlation.isBytes() ? ByteBuffer.wrap(HexFormat.of().parseHex(correlation.id())) : null;
    return new OutgoingMessage(
        new Address(isTopic, destination),
        deduplicationId,
        OutgoingMessage.Headers.correlatedBy(bytes == null ? correlation.id() : null, bytes),
        properties,
        text,
        null);
  }

  /**
   * Adds {@code httpStatus} as the first field, where a program without a JSON parser finds it. The
   * name {@code status} is already a field of orders.
   */
  private static String withStatus(String body, int status) {
    return JSON.createObjectBuilder()
        .add("httpStatus", status)
        .addAll(JSON.createObjectBuilder(StoredJson.parseObject(body)))
        .build()
        .toString();
  }
}
