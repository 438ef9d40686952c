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
import org.justonce.it.messaging.PlainSender.Ids;
import org.justonce.it.messaging.PlainSender.Reading;
import org.springframework.jms.core.JmsTemplate;

/**
 * Senders as the manuals of the releases allowed them. Their results are recorded: do not change
 * them.
 */
final class ReleasedSenders {
  /** Sends {@link PlainSender#requests}, and returns what it took for their replies. */
  interface Sender {
    List<String> run(ConnectionFactory broker, Duration patience) throws Exception;
  }

  private ReleasedSenders() {}

  /** Those of a release, by the names of their cases. Version 1.1.0 has added to those of 1.0.0. */
  static Map<String, Sender> of(String release) {
    boolean knowsJmsId = !release.equals("schema-39");
    List<PlainSender> plain =
        new ArrayList<>(
            List.of(
                new PlainSender(Ids.NO_ID, Reading.COMPARES_JMS_ID, false, false),
                new PlainSender(Ids.CORRELATION_ID, Reading.SELECTS_OWN_ID, false, true),
                new PlainSender(Ids.CORRELATION_ID, Reading.TAKES_NEXT, false, false),
                new PlainSender(Ids.CORRELATE_BY_MESSAGE_ID, Reading.TAKES_NEXT, false, false),
                new PlainSender(Ids.CORRELATE_BY_MESSAGE_ID, Reading.COMPARES_OWN_ID, false, true),
                new PlainSender(Ids.CORRELATE_BY_JMS_ID, Reading.COMPARES_JMS_ID, true, false)));
    for (Reading reading : Reading.values()) {
      for (boolean isTemporary : List.of(false, true)) {
        plain.add(new PlainSender(Ids.MESSAGE_ID, reading, isTemporary, false));
        plain.add(new PlainSender(Ids.MESSAGE_ID, reading, isTemporary, true));
      }
    }
    Map<String, Sender> all = new TreeMap<>();
    plain.stream()
        .filter(sender -> knowsJmsId || sender.isOfFirstRelease())
        .forEach(sender -> all.put(sender.name(), sender::run));
    all.put("QueueRequestor", (broker, patience) -> queueRequestor(broker));
    all.put("Spring sendAndReceive", ReleasedSenders::spring);
    all.put("Camel", (broker, patience) -> camel(broker, patience, ""));
    if (!knowsJmsId) {
      return all;
    }
    for (String type : List.of("Temporary", "Shared", "Exclusive")) {
      String queue = type.equals("Temporary") ? "" : "&replyTo=answers." + UUID.randomUUID();
      String options = "&useMessageIDAsCorrelationID=true&replyToType=" + type + queue;
      all.put(
          "Camel by JMSMessageID, " + type, (broker, patience) -> camel(broker, patience, options));
    }
    return all;
  }

  static List<String> queueRequestor(ConnectionFactory broker) throws JMSException {
    try (Connection connection = broker.createConnection()) {
      connection.start();
      QueueSession session =
          (QueueSession) connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
      QueueRequestor requestor =
          new QueueRequestor(session, session.createQueue(RequestReplyContract.QUEUE));
      List<String> results = new ArrayList<>();
      for (String id : PlainSender.requests()) {
        results.add(PlainSender.summary(requestor.request(PlainSender.request(session, id))));
        if (PlainSender.hasFailed(results)) {
          break;
        }
      }
      return results;
    }
  }

  private static List<String> spring(ConnectionFactory broker, Duration patience)
      throws JMSException {
    JmsTemplate jms = new JmsTemplate(broker);
    jms.setReceiveTimeout(patience.toMillis());
    List<String> results = new ArrayList<>();
    for (String id : PlainSender.requests()) {
      results.add(
          PlainSender.summary(
              jms.sendAndReceive(
                  RequestReplyContract.QUEUE, session -> PlainSender.request(session, id))));
    }
    return results;
  }

  private static List<String> camel(ConnectionFactory broker, Duration patience, String options)
      throws Exception {
    String uri =
        "jms:queue:justonce.orders?timeToLive=3600000&requestTimeout="
            + patience.toMillis()
            + options;
    try (DefaultCamelContext camel = new DefaultCamelContext()) {
      camel.addComponent("jms", JmsComponent.jmsComponentAutoAcknowledge(broker));
      camel.start();
      List<String> results = new ArrayList<>();
      try (ProducerTemplate template = camel.createProducerTemplate()) {
        for (String id : PlainSender.requests()) {
          Exchange done =
              template.request(
                  uri,
                  exchange -> {
                    exchange.getMessage().setHeader("messageId", id);
                    exchange.getMessage().setBody(PlainSender.order(id));
                  });
          if (done.getException() != null) {
            results.add(
                done.getException() instanceof ExchangeTimedOutException
                    ? PlainSender.NO_REPLY
                    : done.getException().toString());
            break;
          }
          results.add(
              PlainSender.summary(
                  done.getMessage().getHeader("status", Integer.class),
                  done.getMessage().getBody(String.class)));
        }
      }
      return results;
    }
  }
}
