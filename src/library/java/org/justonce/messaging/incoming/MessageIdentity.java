package org.justonce.messaging.incoming;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageFormatException;
import org.justonce.messaging.Delivery;
import org.justonce.text.Sha256;
import org.justonce.text.StoredText;

/**
 * What the reason of a failure belongs to: a message id together with the body that came under it.
 * A sender may choose any id, that of another message too, but reaches the reason of that one only
 * by sending the very same message. It is the same at each delivery and after each redrive.
 *
 * @param name the message id; for an id that cannot be used, or none, a name made from the message
 * @param bodyHash SHA-256 of the text, 64 hexadecimal digits; empty for what is no text
 */
public record MessageIdentity(String name, String bodyHash) {

  /** How the names of those begin that came without any id. */
  public static final String NAMELESS = "no-id-";

  private static final int DIGITS_OF_A_NAME = 32;

  /** Of a delivery that could be read. */
  public static MessageIdentity of(Delivery delivery) {
    return new MessageIdentity(delivery.messageId(), Sha256.hex(delivery.body()));
  }

  /** Of any message. */
  public static MessageIdentity of(Message message) throws JMSException {
    return new MessageIdentity(
        name(message), MessageText.tryRead(message).map(Sha256::hex).orElse(""));
  }

  /** Whether it can be stored and compared as it is. */
  public static boolean isUsable(String id) {
    return id.length() <= Delivery.MAX_ID_LENGTH && StoredText.FORM.matcher(id).matches();
  }

  private static String name(Message message) throws JMSException {
    String id = GivenId.of(message);
    if (id == null) {
      return NAMELESS + message.getJMSTimestamp();
    }
    return isUsable(id) ? id : "unusable-id-" + Sha256.hex(id).substring(0, DIGITS_OF_A_NAME);
  }

  /** A class of its own, so that the record loads on a server without Jakarta Messaging. */
  private static final class GivenId {

    static String of(Message message) throws JMSException {
      try {
        return MessageOrigin.of(message).inboxId();
      } catch (MessageFormatException e) {
        return "";
      }
    }
  }
}
