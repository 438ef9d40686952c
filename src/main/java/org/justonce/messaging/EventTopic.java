package org.justonce.messaging;

import jakarta.jms.JMSException;
import jakarta.jms.TextMessage;
import java.util.Map;

/**
 * The topic to which events are published, and the format of their messages.
 *
 * @param duplicateIdProperty the message property by which the broker detects duplicates
 */
public record EventTopic(String name, String duplicateIdProperty) {

  /** Writes the event into an empty message, and returns the message. */
  public TextMessage fill(TextMessage message, WaitingEvent event) throws JMSException {
    message.setText(event.payload());
    for (Map.Entry<String, String> property : properties(event).entrySet()) {
      message.setStringProperty(property.getKey(), property.getValue());
    }
    return message;
  }

  /** The properties of the event's message, by their names. */
  public Map<String, String> properties(WaitingEvent event) {
    Map<String, String> properties = event.properties();
    properties.put(duplicateIdProperty, event.id());
    return properties;
  }
}
