package org.justonce.messaging;

/**
 * A queue that a consumer of this application takes its messages from.
 *
 * @param consumer as its {@link Delivery deliveries} name it
 * @param queue its name at the broker
 */
public record ConsumedQueue(String consumer, String queue) {

  /**
   * The name of the queue to which the broker moves what it gives up.
   *
   * @param pattern in which <code>{queue}</code> stands for the name of this queue
   */
  public String deadLetters(String pattern) {
    return pattern.replace("{queue}", queue);
  }
}
