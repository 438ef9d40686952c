package org.justonce.testing;

import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import org.justonce.messaging.IdempotentReceiver;
import org.justonce.messaging.OutboxMessage;

/** Makes the JMS messages and destinations that a test hands to the code under test. */
public final class TestMessages {

  private TestMessages() {}

  /** Returns a text message with this {@code messageId}. */
  public static Message text(String messageId, String body) {
    return of(
        OutboxMessage.to(queue("test"))
            .text(body)
            .property(IdempotentReceiver.MESSAGE_ID, messageId));
  }

  /** Returns the message as a listener would get it. It can be read, but not changed. */
  public static Message of(OutboxMessage message) {
    RecordingOutbox outbox = new RecordingOutbox();
    outbox.send(message);
    return outbox.sent().getFirst();
  }

  /** Returns a queue that equals every other of this name, also as a message's destination. */
  public static Queue queue(String name) {
    return new NamedQueue(name);
  }

  /** As {@link #queue}, for a topic. */
  public static Topic topic(String name) {
    return new NamedTopic(name);
  }

  private record NamedQueue(String name) implements Queue {
    @Override
    public String getQueueName() {
      return name;
    }
  }

  private record NamedTopic(String name) implements Topic {
    @Override
    public String getTopicName() {
      return name;
    }
  }
}
