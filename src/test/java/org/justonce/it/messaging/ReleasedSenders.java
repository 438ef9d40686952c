package org.justonce.it.messaging;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.QueueRequestor;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangeTimedOutException;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.impl.DefaultCamelContext;
import org.justonce.it.messaging.PlainSender.ReplyMatching;
import org.justonce.it.messaging.PlainSender.RequestIds;
import org.springframework.jms.core.JmsTemplate;

/**
 * JMS clients for compatibility tests, one for each request style that an earlier release
 * documented. Do not change their behaviour, because their results are recorded.
 */
final class ReleasedSenders {
  /** A client that sends three order requests, and returns a summary of each reply. */
  interface Sender {
    List<String> run(ConnectionFactory broker, Duration timeout) throws Exception;
  }

  private ReleasedSenders() {}

  /** Returns the release's senders by test case name. "schema-39" is version 1.0.0. */
  static Map<String, Sender> supportedBy(String release) {
    boolean supportsJmsMessageId = !release.equals("schema-39");
    List<PlainSender> plainSenders =
        new ArrayList<>(
            List.of(
                new PlainSender(RequestIds.NO_ID, ReplyMatching.COMPARES_JMS_ID, false, false),
                new PlainSender(
                    RequestIds.CORRELATION_ID, ReplyMatching.SELECTS_OWN_ID, false, true),
                new PlainSender(RequestIds.CORRELATION_ID, ReplyMatching.TAKES_NEXT, false, false),
                new PlainSender(
                    RequestIds.CORRELATE_BY_MESSAGE_ID, ReplyMatching.TAKES_NEXT, false, false),
                new PlainSender(
                    RequestIds.CORRELATE_BY_MESSAGE_ID, ReplyMatching.COMPARES_OWN_ID, false, true),
                new PlainSender(
                    RequestIds.CORRELATE_BY_JMS_ID, ReplyMatching.COMPARES_JMS_ID, true, false)));
    for (ReplyMatching matching : ReplyMatching.values()) {
      for (boolean isTemporary : List.of(false, true)) {
        plainSenders.add(new PlainSender(RequestIds.MESSAGE_ID, matching, isTemporary, false));
        plainSenders.add(new PlainSender(RequestIds.MESSAGE_ID, matching, isTemporary, true));
      }
    }
    Map<String, Sender> senders = new TreeMap<>();
    plainSenders.stream()
        .filter(sender -> supportsJmsMessageId || sender.isSupportedByFirstRelease())
        .forEach(sender -> senders.put(sender.name(), sender::run));
    senders.put("QueueRequestor", (broker, timeout) -> sendWithQueueRequestor(broker));
    senders.put("Spring sendAndReceive", ReleasedSenders::sendWithSpring);
    senders.put("Camel", (broker, timeout) -> sendWithCamel(broker, timeout, ""));
    if (!supportsJmsMessageId) {
      return senders;
    }
    for (String type : List.of("Temporary", "Shared", "Exclusive")) {
      String queue = type.equals("Temporary") ? "" : "&replyTo=answers." + UUID.randomUUID();
      String options = "&useMessageIDAsCorrelationID=true&replyToType=" + type + queue;
      senders.put(
          "Camel by JMSMessageID, " + type,
          (broker, timeout) -> sendWithCamel(broker, timeout, options));
    }
    return senders;
  }

  static List<String> sendWithQueueRequestor(ConnectionFactory broker) throws JMSException {
    try (Connection connection = broker.createConnection()) {
      connection.start();
      QueueSession session =
          (QueueSession) connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
      QueueRequestor requestor =
          new QueueRequestor(session, session.createQueue(RequestReplyContract.ORDER_QUEUE));
      List<String> results = new ArrayList<>();
      for (String id : PlainSender.newMessageIds()) {
        results.add(PlainSender.summary(requestor.request(PlainSender.request(session, id))));
        if (PlainSender.hasFailed(results)) {
          break;
        }
      }
      return results;
    }
  }

  private static List<String> sendWithSpring(ConnectionFactory broker, Duration timeout)
      throws JMSException {
    JmsTemplate jms = new JmsTemplate(broker);
    jms.setReceiveTimeout(timeout.toMillis());
    List<String> results = new ArrayList<>();
    for (String id : PlainSender.newMessageIds()) {
      results.add(
          PlainSender.summary(
              jms.sendAndReceive(
                  RequestReplyContract.ORDER_QUEUE, session -> PlainSender.request(session, id))));
    }
    return results;
  }

  private static List<String> sendWithCamel(
      ConnectionFactory broker, Duration timeout, String options) throws Exception {
    String uri =
        "jms:queue:justonce.orders?timeToLive=3600000&requestTimeout="
            + timeout.toMillis()
            + options;
    try (DefaultCamelContext camel = new DefaultCamelContext()) {
      camel.addComponent("jms", JmsComponent.jmsComponentAutoAcknowledge(broker));
      camel.start();
      List<String> results = new ArrayList<>();
      try (ProducerTemplate template = camel.createProducerTemplate()) {
        for (String id : PlainSender.newMessageIds()) {
          Exchange result =
              template.request(
                  uri,
                  exchange -> {
                    exchange.getMessage().setHeader("messageId", id);
                    exchange.getMessage().setBody(PlainSender.orderJson(id));
                  });
          if (result.getException() != null) {
            results.add(
                result.getException() instanceof ExchangeTimedOutException
                    ? PlainSender.NO_REPLY
                    : result.getException().toString());
            break;
          }
          results.add(
              PlainSender.summary(
                  result.getMessage().getHeader("status", Integer.class),
                  result.getMessage().getBody(String.class)));
        }
      }
      return results;
    }
  }
}
