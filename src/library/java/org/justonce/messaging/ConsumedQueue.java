package org.justonce.messaging;

/**
 * A destination that a consumer takes its messages from, and at which they can become dead letters.
 *
 * @param consumer as its {@link Delivery deliveries} name it
 * @param queue its name at the broker
 */
public record ConsumedQueue(String consumer, String queue, Kind kind) {

  /** What the name stands for. */
  public enum Kind {
    QUEUE,

    /** The subscriptions of a topic. A dead letter is sent again to all of them. */
    TOPIC,

    /** The queues whose names begin with the name and a dot. Only Artemis tells them apart. */
    QUEUE_PREFIX
  }

  /** Names a single queue. */
  public ConsumedQueue(String consumer, String queue) {
    this(consumer, queue, Kind.QUEUE);
  }

  /**
   * The name of the queue to which the broker moves what it gives up.
   *
   * @param pattern in which <code>{queue}</code> stands for the name of this queue
   */
  public String deadLetters(String pattern) {
    return pattern.replace("{queue}", queue);
  }
}
