package org.justonce.messaging;

import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import jakarta.jms.Topic;

/**
 * Where events go, and how they look there.
 *
 * @param name of the topic
 * @param duplicateIdProperty in which the broker looks for what it has taken before
 */
record EventTopic(String name, String duplicateIdProperty) {

  /** Sends an event as a persistent text message. */
  void send(JMSContext jms, JMSProducer producer, Topic to, WaitingEvent event) {
    producer
        .clearProperties()
        .setProperty("id", event.id())
        .setProperty("type", event.type())
        .setProperty(duplicateIdProperty, event.id());
    event.trace().ifPresent(trace -> trace.passTo(producer::setProperty));
    producer.send(to, jms.createTextMessage(event.payload()));
  }
}
