package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.util.Objects;
import org.justonce.it.rig.TestArchive;
import org.springframework.jms.core.JmsTemplate;

/** A user of Spring JMS with a reply queue and an order number of its own. */
record Requester(JmsTemplate jms, String queue, String id) {
  /** What a request has besides its body. */
  interface Headers {
    void set(Message request) throws JMSException;
  }

  String order(int quantity) {
    return """
          {"tenant":"acme","reference":"%s","metadata":{"name":"Müller"},"currency":"EUR","lines":[{"sku":"%s","quantity":%d}]}"""
        .formatted(id, TestArchive.sku(43), quantity);
  }

  /** Sends a string or bytes under the order number, and returns the message as it was sent. */
  Message send(Object body, Headers headers) {
    return jms.execute(
        session -> {
          Message request = jms.getMessageConverter().toMessage(body, session);
          request.setStringProperty("messageId", id);
          request.setJMSReplyTo(replies(session));
          headers.set(request);
          session.createProducer(session.createQueue(queue)).send(request);
          return request;
        });
  }

  /** ActiveMQ Classic creates a queue for its first consumer. */
  Queue replies(Session session) throws JMSException {
    Queue replies = session.createQueue("answers." + id);
    session.createConsumer(replies, "FALSE").close();
    return replies;
  }

  Message next() {
    return Objects.requireNonNull(jms.receive("answers." + id), "no reply");
  }

  Message next(String correlationId) {
    return Objects.requireNonNull(
        jms.receiveSelected("answers." + id, "JMSCorrelationID = '" + correlationId + "'"),
        "no reply for " + correlationId);
  }

  /** Replies to one queue are sent in order, so a further one would come before this one. */
  void assertThatNothingMoreCame() throws JMSException {
    send(
        "{}",
        request -> {
          request.setStringProperty("messageId", "last-" + id);
          request.setJMSCorrelationID("last");
        });
    assertThat(next().getJMSCorrelationID()).isEqualTo("last");
  }
}
