package org.justonce.reply;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.Topic;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.justonce.messaging.IdempotentReceiver;
import org.justonce.messaging.MessageOrigin;
import org.justonce.messaging.OutgoingMessage;
import org.justonce.messaging.UnusableMessageException;
import org.justonce.platform.TraceContext;

/**
 * Where the sender of a message waits for its answer.
 *
 * @param destination the name of the queue or topic
 * @param isTopic whether it is a topic
 */
record ReplyAddress(String destination, boolean isTopic, Correlation correlation) {
  /** A sender that selects by the first id never consumes the second reply. */
  private static final Duration LIFE_OF_A_SECOND_REPLY = Duration.ofMinutes(10);

  /** What is left of the type that a STOMP client has written before a name. */
  private static final Pattern QUEUE_PREFIX = Pattern.compile("^(queue//|/queue/)");

  /**
   * The address on the message; empty when its sender wants no answer.
   *
   * @param own the destinations of this application
   * @param correlateBy see {@link Correlation#of}
   * @throws UnusableMessageException when no answer can be sent there
   */
  static Optional<ReplyAddress> of(Message message, Set<String> own, String correlateBy) {
    try {
      Destination to = message.getJMSReplyTo();
      if (to == null) {
        return Optional.empty();
      }
      String name =
          ReplyQueueName.forSending(
              Objects.toString(name(message, to), ""),
              message.getJMSDeliveryMode() == DeliveryMode.PERSISTENT);
      ReplyQueueName.check(name, MessageOrigin.of(message).sender(), own);
      boolean isTemporary = to instanceof TemporaryQueue || ReplyQueueName.looksTemporary(name);
      return Optional.of(
          new ReplyAddress(
              name, to instanceof Topic, Correlation.of(message, correlateBy, isTemporary)));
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

  /**
   * A reply to this address, once for each id that it is correlated by.
   *
   * @param body a JSON object
   */
  List<OutgoingMessage> messages(String duplicateId, int status, String body, TraceContext trace) {
    Map<String, Object> properties = new HashMap<>();
    properties.put("status", status);
    if (correlation.messageId() != null) {
      properties.put(IdempotentReceiver.MESSAGE_ID, correlation.messageId());
    }
    if (correlation.otherId() != null) {
      properties.put(ReplyQueue.FIRST_ID, correlation.id());
      properties.put(ReplyQueue.OTHER_ID, correlation.otherId());
    }
    trace.passTo(properties::put);
    String text = ReplyQueueName.dropsProperties(destination) ? withStatus(body, status) : body;
    ByteBuffer bytes =
        correlation.isBytes() ? ByteBuffer.wrap(HexFormat.of().parseHex(correlation.id())) : null;
    OutgoingMessage first =
        new OutgoingMessage(
            destination,
            isTopic,
            duplicateId,
            bytes == null ? correlation.id() : null,
            properties,
            text,
            bytes,
            Duration.ZERO);
    return correlation.secondId() == null
        ? List.of(first)
        : List.of(
            first,
            new OutgoingMessage(
                destination,
                isTopic,
                duplicateId + "-second",
                correlation.secondId(),
                properties,
                text,
                null,
                LIFE_OF_A_SECOND_REPLY));
  }

  /**
   * In front, where a program without a JSON parser finds it. An order has a {@code status} of its
   * own.
   */
  private static String withStatus(String body, int status) {
    try (JsonReader reader = JSON.createReader(new StringReader(body))) {
      return JSON.createObjectBuilder()
          .add("httpStatus", status)
          .addAll(JSON.createObjectBuilder(reader.readObject()))
          .build()
          .toString();
    }
  }
}
