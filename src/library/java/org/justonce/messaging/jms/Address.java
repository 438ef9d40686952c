package org.justonce.messaging.jms;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A queue or a topic, in a form that can be stored. It uses no JMS type, since an application may
 * store messages on a server without JMS.
 *
 * @param name what {@code Session.createQueue} or {@code createTopic} takes
 */
public record Address(boolean isTopic, String name) {

  /** The form of {@link #toString}. It needs no escaping in JSON. */
  public static final String FORM = "(queue|topic):([^\"\\\\\\p{Cc}\\p{Cs}]{1,500})";

  private static final Pattern PATTERN = Pattern.compile(FORM);

  /**
   * Reads {@code queue:<name>} or {@code topic:<name>}.
   *
   * @throws IllegalArgumentException for another form
   */
  public static Address parse(String text) {
    Matcher parts = PATTERN.matcher(text);
    if (!parts.matches() || !text.equals(text.strip())) {
      throw new IllegalArgumentException(
          "A destination is queue:<name> or topic:<name>, with its name at the broker, not "
              + text
              + ". For a JNDI name, look the destination up, and pass it to OutboxMessage.to.");
    }
    return new Address(parts.group(1).equals("topic"), parts.group(2));
  }

  @Override
  public String toString() {
    return (isTopic ? "topic:" : "queue:") + name;
  }
}
