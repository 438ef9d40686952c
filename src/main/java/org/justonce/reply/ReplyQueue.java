package org.justonce.reply;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import org.justonce.messaging.IdempotentReceiver;

/**
 * A sender's queue, in which an unread reply can get another correlation id. One transaction
 * withdraws the reply and sends it again, so the queue never has it twice. That moves the reply to
 * the end, so only the last one is touched: a sender that takes the next message relies on the
 * order.
 *
 * @param session transacted, on a started connection
 */
record ReplyQueue(Session session, Queue queue) {
  /** The property with the correlation id that a reply was sent under. */
  static final String FIRST_ID = "justonceCorrelationId";

  /** The property with the other id of its request. */
  static final String OTHER_ID = "justonceOtherCorrelationId";

  /** Older messages are not read, since a queue may have many that nobody will take. */
  static final Duration RECENT = Duration.ofMinutes(1);

  private static final long LONGEST_RECEIVE_MS = 200;
  private static final List<String> PROPERTIES =
      List.of(
          "status", IdempotentReceiver.MESSAGE_ID, "traceparent", "tracestate", FIRST_ID, OTHER_ID);

  /** The last recent message that no consumer has fetched, if it is a reply with another id. */
  Optional<Message> lastUnread() throws JMSException {
    long since = System.currentTimeMillis() - RECENT.toMillis();
    Message last = null;
    try (QueueBrowser browser = session.createBrowser(queue, "JMSTimestamp > " + since)) {
      for (Enumeration<?> all = browser.getEnumeration(); all.hasMoreElements(); ) {
        last = (Message) all.nextElement();
      }
    }
    return last != null && last.propertyExists(OTHER_ID) ? Optional.of(last) : Optional.empty();
  }

  /**
   * Gives the reply its other id for a moment, in which a consumer that selects by that id gets it.
   * Otherwise it gets its first id back, for a sender that is merely slow.
   *
   * @return whether the reply was put back
   */
  boolean offer(Message reply) throws JMSException {
    Optional<String> offered = replace(reply, OTHER_ID);
    Optional<Message> last = lastUnread();
    return offered.isPresent()
        && last.isPresent()
        && offered.get().equals(last.get().getJMSMessageID())
        && replace(last.get(), FIRST_ID).isPresent();
  }

  /** Returns the JMSMessageID of the replacement; empty if a consumer took the reply first. */
  private Optional<String> replace(Message reply, String idProperty) throws JMSException {
    String selector = "JMSMessageID = '" + reply.getJMSMessageID().replace("'", "''") + "'";
    Message copy;
    // The consumer is closed before the commit, or the sender could not delete its temporary queue.
    try (MessageConsumer consumer = session.createConsumer(queue, selector)) {
      Message taken = consumer.receive(LONGEST_RECEIVE_MS);
      if (taken == null) {
        return Optional.empty();
      }
      copy = session.createTextMessage(taken.getBody(String.class));
    }
    for (String name : PROPERTIES) {
      if (reply.propertyExists(name)) {
        copy.setObjectProperty(name, reply.getObjectProperty(name));
      }
    }
    copy.setJMSCorrelationID(reply.getStringProperty(idProperty));
    try (MessageProducer producer = session.createProducer(queue)) {
      producer.send(copy);
      session.commit();
    }
    return Optional.of(copy.getJMSMessageID());
  }
}
