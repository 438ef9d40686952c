package org.justonce.reply;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Enumeration;
import java.util.List;
import java.util.StringJoiner;
import org.justonce.messaging.IdempotentReceiver;

/**
 * A requester's JMS reply queue. The requester may wait for its request's {@code JMSMessageID} or
 * its {@code messageId} property, so an unread reply is offered: briefly resent with the other id
 * as its correlation id. One transaction consumes and resends the replies, so none is duplicated.
 * Resending moves a reply to the end of the queue, so only the last replies are offered, which
 * preserves their order.
 *
 * @param session transacted, on a started connection
 */
record ReplyQueue(Session session, Queue queue) {
  /** The property with the correlation id that a reply was sent under. */
  static final String ORIGINAL_ID_PROPERTY = "justonceCorrelationId";

  /** The property with the other id of the reply's request. */
  static final String FALLBACK_ID_PROPERTY = "justonceOtherCorrelationId";

  /** Older messages are not browsed, since a queue may hold many abandoned replies. */
  static final Duration MAX_REPLY_AGE = Duration.ofMinutes(1);

  /** The property with the JMSTimestamp that a reply had before its first offer. */
  private static final String FIRST_TIMESTAMP = "justonceTimestamp";

  private static final int MAX_PER_OFFER = 100;
  private static final long RECEIVE_TIMEOUT_MS = 200;
  private static final List<String> PROPERTIES =
      List.of(
          "status",
          IdempotentReceiver.MESSAGE_ID,
          "traceparent",
          "tracestate",
          ORIGINAL_ID_PROPERTY,
          FALLBACK_ID_PROPERTY);

  /** Up to 100 recent replies with a fallback id from the end of the queue, the oldest first. */
  List<Message> lastUnread() throws JMSException {
    long since = System.currentTimeMillis() - MAX_REPLY_AGE.toMillis();
    return browse("JMSTimestamp > " + since, since);
  }

  /**
   * The unfetched replies since that time at the end of the matching messages. Other messages are
   * not kept, because they may be large.
   */
  private List<Message> browse(String selector, long since) throws JMSException {
    Deque<Message> last = new ArrayDeque<>();
    try (QueueBrowser browser = session.createBrowser(queue, selector)) {
      for (Enumeration<?> all = browser.getEnumeration(); all.hasMoreElements(); ) {
        Message message = (Message) all.nextElement();
        if (message.propertyExists(FALLBACK_ID_PROPERTY) && firstTimestamp(message) > since) {
          last.addLast(message);
        } else {
          last.clear();
        }
        if (last.size() > MAX_PER_OFFER) {
          last.removeFirst();
        }
      }
    }
    return List.copyOf(last);
  }

  /**
   * Whether somebody has a consumer on the queue. JMS cannot tell, and Artemis' resource adapter
   * hides the core session that can, so that session is taken from a browser.
   *
   * @throws ReflectiveOperationException with another JMS provider
   */
  boolean hasConsumer() throws JMSException, ReflectiveOperationException {
    try (QueueBrowser browser = session.createBrowser(queue)) {
      Field core = browser.getClass().getDeclaredField("session");
      core.setAccessible(true);
      Object name = queue.getClass().getMethod("getSimpleAddress").invoke(queue);
      Method query = core.getType().getMethod("queueQuery", name.getClass());
      Object state = query.invoke(core.get(browser), name);
      return (Integer) query.getReturnType().getMethod("getConsumerCount").invoke(state) > 0;
    }
  }

  /**
   * Gives the replies their other ids for a moment, in which a consumer that selects by such an id
   * gets its reply. The rest get their first ids back, for senders that are merely slow.
   *
   * @return whether a consumer has taken a reply
   */
  boolean offer(List<Message> replies) throws JMSException {
    List<Message> offered = replace(replies, FALLBACK_ID_PROPERTY);
    return offered.isEmpty()
        || replace(browse(selectorOf(offered), Long.MIN_VALUE), ORIGINAL_ID_PROPERTY).size()
            < replies.size();
  }

  /** Resends the still unread replies under the id in this property, and returns the copies. */
  private List<Message> replace(List<Message> replies, String idProperty) throws JMSException {
    List<Message> copies = new ArrayList<>();
    // Remove the newest reply first, so that no consumer receives it ahead of an older reply.
    for (int i = replies.size() - 1; i >= 0; i--) {
      // Close the consumer before the commit, or the sender cannot delete its temporary queue.
      try (MessageConsumer consumer =
          session.createConsumer(queue, selectorOf(List.of(replies.get(i))))) {
        Message taken = consumer.receive(RECEIVE_TIMEOUT_MS);
        if (taken != null) {
          copies.add(0, copyOf(taken, idProperty));
        } else if (idProperty.equals(FALLBACK_ID_PROPERTY)) {
          // Another client is consuming, and each further missing reply would cost a timeout.
          break;
        }
      }
    }
    try (MessageProducer producer = session.createProducer(queue)) {
      for (Message copy : copies) {
        producer.send(copy);
      }
      session.commit();
    }
    return copies;
  }

  private Message copyOf(Message reply, String idProperty) throws JMSException {
    Message copy = session.createTextMessage(reply.getBody(String.class));
    for (String name : PROPERTIES) {
      if (reply.propertyExists(name)) {
        copy.setObjectProperty(name, reply.getObjectProperty(name));
      }
    }
    copy.setLongProperty(FIRST_TIMESTAMP, firstTimestamp(reply));
    copy.setJMSCorrelationID(reply.getStringProperty(idProperty));
    return copy;
  }

  private static long firstTimestamp(Message reply) throws JMSException {
    return reply.propertyExists(FIRST_TIMESTAMP)
        ? reply.getLongProperty(FIRST_TIMESTAMP)
        : reply.getJMSTimestamp();
  }

  private static String selectorOf(List<Message> messages) throws JMSException {
    StringJoiner selector = new StringJoiner(" OR ");
    for (Message message : messages) {
      selector.add("JMSMessageID = '" + message.getJMSMessageID().replace("'", "''") + "'");
    }
    return selector.toString();
  }
}
