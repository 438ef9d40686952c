package org.justonce.messaging;

import jakarta.jms.JMSException;
import jakarta.jms.TextMessage;

/**
 * Where events go, and how they look there.
 *
 * @param name of the topic
 * @param duplicateIdProperty in which the broker looks for what it has taken before
 */
public record EventTopic(String name, String duplicateIdProperty) {

  /** Writes the event into an empty message, and returns that. */
  public TextMessage fill(TextMessage message, WaitingEvent event) throws JMSException {
    message.setText(event.payload());
    message.setStringProperty("id", event.id());
    message.setStringProperty("type", event.type());
    message.setStringProperty(duplicateIdProperty, event.id());
    if (event.trace().isPresent()) {
      BrokerSession.trace(message, event.trace().get());
    }
    return message;
  }
}
