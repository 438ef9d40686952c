package org.justonce.messaging.incoming;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.nio.charset.StandardCharsets;
import org.justonce.messaging.UnusableMessageException;

/** Reads a message's id and text. An invalid value throws {@link UnusableMessageException}. */
public final class MessageValidator {

  private MessageValidator() {}

  public static String messageId(Message message) throws JMSException {
    // An oversized message may have lost its id too, and its size is the better reason.
    MessageText.requireWhole(message);
    return requireValidId(MessageOrigin.of(message).inboxId());
  }

  static String requireValidId(String id) {
    if (id == null || id.isBlank()) {
      throw new UnusableMessageException("The message has no id.");
    }
    if (!MessageIdentity.isUsable(id)) {
      throw new UnusableMessageException(
          "The message id is too long, starts or ends with a space, or contains control"
              + " characters.");
    }
    return id;
  }

  public static String text(Message message) throws JMSException {
    String text = MessageText.read(message);
    if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
      throw new UnusableMessageException("The message's text contains broken Unicode.");
    }
    return text;
  }

  /** Returns null for an unreadable property, which must not fail a delivery. */
  static String optionalProperty(Message message, String name) {
    try {
      return message.getStringProperty(name);
    } catch (JMSException | RuntimeException e) {
      return null;
    }
  }
}
