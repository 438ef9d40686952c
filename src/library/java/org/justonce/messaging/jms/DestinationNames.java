package org.justonce.messaging.jms;

import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.Topic;
import java.util.Objects;
import java.util.regex.Pattern;

/** Finds the address under which a later session reaches the same JMS destination. */
public final class DestinationNames {

  /** The option of Open Liberty's or IBM MQ's URI that overrides a sender's delivery mode. */
  private static final Pattern DELIVERY_MODE =
      Pattern.compile(
          "(?<=[?&])(?:deliveryMode|persistence)=[^&]*&|[?&](?:deliveryMode|persistence)=[^&]*$");

  private DestinationNames() {}

  /**
   * Returns the destination's address.
   *
   * @throws IllegalArgumentException if it is temporary, or has no name that can be stored
   */
  public static Address of(Destination destination) {
    Objects.requireNonNull(destination, "The destination is null.");
    if (destination instanceof TemporaryQueue || destination instanceof TemporaryTopic) {
      throw new IllegalArgumentException(
          "The outbox takes no temporary destination, as that may be gone when the message is sent: "
              + destination);
    }
    try {
      return Address.parse(
          switch (destination) {
            case Queue queue -> "queue:" + wholeName(queue, queue.getQueueName());
            case Topic topic -> "topic:" + wholeName(topic, topic.getTopicName());
            default ->
                throw new IllegalArgumentException(destination + " is no queue and no topic.");
          });
    } catch (JMSException e) {
      throw new IllegalArgumentException(destination + " has no name.", e);
    }
  }

  /**
   * IBM's providers have more in a destination than its name, such as the topic space or the queue
   * manager. Only their URI has it all, and their sessions take it in place of a name. Its delivery
   * mode is left out, because the broker could lose a non-persistent message that is marked as
   * sent.
   */
  private static String wholeName(Destination destination, String name) {
    return destination.getClass().getName().startsWith("com.ibm.")
        ? DELIVERY_MODE.matcher(destination.toString()).replaceAll("")
        : name;
  }
}
