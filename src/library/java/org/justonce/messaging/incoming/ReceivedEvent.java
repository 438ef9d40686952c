package org.justonce.messaging.incoming;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.messaging.IdempotentReceiver;
import org.justonce.messaging.Outbox;
import org.justonce.messaging.WaitingEvent;

/** Recognises a message that an {@link Outbox} has sent, and paces its redeliveries. */
public final class ReceivedEvent {

  /** What {@link Outbox#event} writes before the event's data. */
  private static final Pattern ENVELOPE =
      Pattern.compile(
          "\\{(?:\"destination\":\"[^\"]*\",)?\"id\":\"([0-9a-f-]{36})\",\"type\":\".{0,400}?\","
              + "\"timestamp\":\"[^\"]*\",\"sequence\":-?[0-9]+,\"data\":",
          Pattern.DOTALL);

  private static final Duration FIRST_BACKOFF = Duration.ofMillis(100);

  /** Below the time for which a resource adapter waits for its listeners when it stops. */
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(5);

  private static final int MAX_DOUBLINGS = 10;

  private ReceivedEvent() {}

  /** Returns the event's id, which its property and its body both name; empty for no event. */
  public static Optional<String> id(Message message) throws JMSException {
    String id = MessageValidator.optionalProperty(message, WaitingEvent.ID_PROPERTY);
    return id == null
        ? Optional.empty()
        : MessageText.tryRead(message)
            .map(ENVELOPE::matcher)
            .filter(Matcher::lookingAt)
            .map(envelope -> envelope.group(1))
            .filter(id::equals);
  }

  /**
   * Waits with a failed event or ordered message in hand, so that the next ones of its stream stay
   * behind it. A broker's own redelivery delay would let them overtake. Returns at once for other
   * messages.
   */
  public static void backOff(Message message, int deliveryCount) {
    try {
      if (isOrdered(message)) {
        Thread.sleep(backoff(deliveryCount));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (JMSException | RuntimeException _) {
      // What cannot be read is no event.
    }
  }

  /** Whether it is an event, or looks like a message that an outbox has sent with an order key. */
  public static boolean isOrdered(Message message) throws JMSException {
    return (message.propertyExists(IdempotentReceiver.MESSAGE_ID)
            && message.getStringProperty(WaitingEvent.GROUP_PROPERTY) != null)
        || id(message).isPresent();
  }

  static Duration backoff(int deliveryCount) {
    Duration doubled =
        FIRST_BACKOFF.multipliedBy(1L << Math.clamp(deliveryCount - 1L, 0, MAX_DOUBLINGS));
    return doubled.compareTo(MAX_BACKOFF) < 0 ? doubled : MAX_BACKOFF;
  }
}
