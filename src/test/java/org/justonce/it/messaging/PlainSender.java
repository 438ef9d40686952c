package org.justonce.it.messaging;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.json.Json;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/** A plain JMS client that sends an order, an order for an unknown product, and a duplicate. */
record PlainSender(
    RequestIds ids,
    ReplyMatching replyMatching,
    boolean usesTemporaryQueue,
    boolean setsTimeToLive) {
  /** Which ids a request carries. CORRELATE_BY values also name the id that the reply must use. */
  enum RequestIds {
    NO_ID,
    MESSAGE_ID,
    CORRELATION_ID,
    CORRELATE_BY_MESSAGE_ID,
    CORRELATE_BY_JMS_ID
  }

  /**
   * How the sender finds its reply: by taking the next message, by a selector, or by comparing
   * correlation ids itself. OWN_ID is the {@code messageId} property, and JMS_ID the JMSMessageID.
   */
  enum ReplyMatching {
    TAKES_NEXT,
    SELECTS_OWN_ID,
    COMPARES_OWN_ID,
    SELECTS_JMS_ID,
    COMPARES_JMS_ID
  }

  static final String NO_REPLY = "no reply";
  static final List<String> EXPECTED_REPLIES =
      List.of("201 INVENTORY_RESERVED", "422 unknown-sku", "201 INVENTORY_RESERVED");

  String name() {
    return String.join(
            ", ",
            ids.name(),
            replyMatching.name(),
            usesTemporaryQueue ? "temporary queue" : "fixed queue",
            setsTimeToLive ? "time to live" : "no expiry")
        .toLowerCase(Locale.ROOT)
        .replace('_', ' ');
  }

  /** Version 1.0.0 lacks correlateBy, and uses the JMSMessageID only if there is no other id. */
  boolean isSupportedByFirstRelease() {
    return switch (ids) {
      case NO_ID, CORRELATION_ID -> true;
      case MESSAGE_ID ->
          replyMatching != ReplyMatching.SELECTS_JMS_ID
              && replyMatching != ReplyMatching.COMPARES_JMS_ID;
      case CORRELATE_BY_MESSAGE_ID, CORRELATE_BY_JMS_ID -> false;
    };
  }

  /** Returns new message ids for the three requests. The third id repeats the first. */
  static List<String> newMessageIds() {
    String id = UUID.randomUUID().toString();
    return List.of(id, "unknown-" + id, id);
  }

  static String orderJson(String id) {
    return """
        {"tenant":"acme","reference":"%s","currency":"EUR","lines":[{"sku":"%s","quantity":1}]}"""
        .formatted(id, id.startsWith("unknown-") ? "unknown" : "espresso-beans-1kg");
  }

  static Message request(Session session, String id) throws JMSException {
    Message request = session.createTextMessage(orderJson(id));
    request.setStringProperty("messageId", id);
    return request;
  }

  /** The status of a reply, with the order's status or the problem's code. */
  static String summary(int status, String body) {
    try (JsonReader reader = Json.createReader(new StringReader(body))) {
      return status + " " + reader.readObject().getString(status < 300 ? "status" : "code");
    }
  }

  static String summary(Message reply) throws JMSException {
    return reply == null
        ? NO_REPLY
        : summary(reply.getIntProperty("status"), reply.getBody(String.class));
  }

  /** Sends the requests, and returns reply summaries up to the first missing or wrong reply. */
  List<String> run(ConnectionFactory broker, Duration timeout) throws JMSException {
    try (Connection connection = broker.createConnection()) {
      connection.start();
      Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
      Queue replies =
          usesTemporaryQueue
              ? session.createTemporaryQueue()
              : session.createQueue("answers." + UUID.randomUUID());
      MessageProducer producer =
          session.createProducer(session.createQueue(RequestReplyContract.ORDER_QUEUE));
      producer.setTimeToLive(setsTimeToLive ? Duration.ofHours(1).toMillis() : 0);
      boolean usesSelector =
          replyMatching == ReplyMatching.SELECTS_OWN_ID
              || replyMatching == ReplyMatching.SELECTS_JMS_ID;
      boolean byOwnId =
          replyMatching == ReplyMatching.SELECTS_OWN_ID
              || replyMatching == ReplyMatching.COMPARES_OWN_ID;
      MessageConsumer sharedConsumer =
          session.createConsumer(replies, usesSelector ? "FALSE" : null);
      List<String> results = new ArrayList<>();
      for (String id : newMessageIds()) {
        Message request = requestWithIds(session, id);
        request.setJMSReplyTo(replies);
        producer.send(request);
        String correlationId = byOwnId ? id : request.getJMSMessageID();
        try (MessageConsumer selectingConsumer =
            usesSelector
                ? session.createConsumer(replies, "JMSCorrelationID = '" + correlationId + "'")
                : null) {
          results.add(
              summary(
                  receive(
                      usesSelector ? selectingConsumer : sharedConsumer, correlationId, timeout)));
        }
        if (hasFailed(results)) {
          break;
        }
      }
      return results;
    }
  }

  /**
   * Whether a reply was missing or wrong. The sender must then stop, because its further requests
   * would overlap and be processed in random order.
   */
  static boolean hasFailed(List<String> results) {
    return !results.equals(EXPECTED_REPLIES.subList(0, results.size()));
  }

  private Message requestWithIds(Session session, String id) throws JMSException {
    Message request = request(session, id);
    switch (ids) {
      case NO_ID -> request.clearProperties();
      case MESSAGE_ID -> {}
      case CORRELATION_ID -> request.setJMSCorrelationID(id);
      case CORRELATE_BY_MESSAGE_ID -> request.setStringProperty("correlateBy", "messageId");
      case CORRELATE_BY_JMS_ID -> request.setStringProperty("correlateBy", "JMSMessageID");
    }
    return request;
  }

  private Message receive(MessageConsumer consumer, String correlationId, Duration timeout)
      throws JMSException {
    Message reply;
    do {
      reply = consumer.receive(timeout.toMillis());
    } while (reply != null
        && replyMatching != ReplyMatching.TAKES_NEXT
        && !correlationId.equals(reply.getJMSCorrelationID()));
    return reply;
  }
}
