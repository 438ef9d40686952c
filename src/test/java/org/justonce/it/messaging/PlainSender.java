package org.justonce.it.messaging;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.justonce.it.rig.TestArchive;

/**
 * A plain JMS client that sends an order, an order for an unknown product, and a duplicate. It
 * takes the next message of its queue for each reply, so it would notice a second reply.
 */
record PlainSender(RequestIds ids, boolean usesTemporaryQueue, boolean setsTimeToLive) {
  /** Which ids a request carries. CORRELATE_BY values also name the id that the reply must use. */
  enum RequestIds {
    NO_ID,
    MESSAGE_ID,
    CORRELATION_ID,
    CORRELATE_BY_MESSAGE_ID,
    CORRELATE_BY_JMS_ID
  }

  private static final Duration TIME_TO_LIVE = Duration.ofHours(1);

  /** Returns new message ids for the three requests. The third id repeats the first. */
  static List<String> newMessageIds() {
    String id = UUID.randomUUID().toString();
    return List.of(id, "unknown-" + id, id);
  }

  static Message request(Session session, String id) throws JMSException {
    Message request =
        session.createTextMessage(
            """
            {"tenant":"acme","reference":"%s","currency":"EUR","lines":[{"sku":"%s","quantity":1}]}"""
                .formatted(id, id.startsWith("unknown-") ? "unknown" : TestArchive.sku(43)));
    request.setStringProperty("messageId", id);
    return request;
  }

  /** Returns the status of each reply, and which id it carries, as in "201 by JMSMessageID". */
  List<String> run(ConnectionFactory broker) throws JMSException {
    try (Connection connection = broker.createConnection()) {
      connection.start();
      Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
      Queue replies =
          usesTemporaryQueue
              ? session.createTemporaryQueue()
              : session.createQueue("answers." + UUID.randomUUID());
      MessageProducer producer =
          session.createProducer(session.createQueue(RequestReplyContract.ORDER_QUEUE));
      producer.setTimeToLive(setsTimeToLive ? TIME_TO_LIVE.toMillis() : 0);
      MessageConsumer consumer = session.createConsumer(replies);
      List<String> results = new ArrayList<>();
      for (String id : newMessageIds()) {
        Message request = requestWithIds(session, id);
        request.setJMSReplyTo(replies);
        producer.send(request);
        Message reply =
            Objects.requireNonNull(
                consumer.receive(RequestReplyContract.REPLY_TIMEOUT_MS), "no reply");
        String idName =
            Map.of(
                    request.getJMSMessageID(),
                    "JMSMessageID",
                    id,
                    "messageId",
                    "for-" + id,
                    "JMSCorrelationID")
                .get(reply.getJMSCorrelationID());
        results.add(reply.getIntProperty("status") + " by " + idName);
      }
      return results;
    }
  }

  private Message requestWithIds(Session session, String id) throws JMSException {
    Message request = request(session, id);
    switch (ids) {
      case NO_ID -> request.clearProperties();
      case MESSAGE_ID -> {}
      case CORRELATION_ID -> request.setJMSCorrelationID("for-" + id);
      case CORRELATE_BY_MESSAGE_ID -> request.setStringProperty("correlateBy", "messageId");
      case CORRELATE_BY_JMS_ID -> request.setStringProperty("correlateBy", "JMSMessageID");
    }
    return request;
  }
}
