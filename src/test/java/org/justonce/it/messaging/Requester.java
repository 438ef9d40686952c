package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.util.Objects;
import org.justonce.it.rig.TestArchive;
import org.springframework.jms.core.JmsTemplate;

/**
 * A Spring JMS client that sends requests and reads the replies from its own queue.
 *
 * @param queue the queue to which requests are sent
 * @param id the order reference, the {@code messageId} property and the suffix of the reply queue
 */
record Requester(JmsTemplate jms, String queue, String id) {
  interface Headers {
    void set(Message request) throws JMSException;
  }

  String orderJson(int quantity) {
    return """
          {"tenant":"acme","reference":"%s","metadata":{"name":"Müller"},"currency":"EUR","lines":[{"sku":"%s","quantity":%d}]}"""
        .formatted(id, TestArchive.sku(43), quantity);
  }

  /** Sends a string or a byte array, and returns the message as it was sent. */
  Message send(Object body, Headers headers) {
    return jms.execute(
        session -> {
          Message request = jms.getMessageConverter().toMessage(body, session);
          request.setStringProperty("messageId", id);
          request.setJMSReplyTo(replyQueue(session));
          headers.set(request);
          session.createProducer(session.createQueue(queue)).send(request);
          return request;
        });
  }

  /** Returns the reply queue. Opening a consumer makes ActiveMQ Classic create the queue. */
  Queue replyQueue(Session session) throws JMSException {
    Queue replies = session.createQueue("answers." + id);
    session.createConsumer(replies, "FALSE").close();
    return replies;
  }

  Message nextReply() {
    return Objects.requireNonNull(jms.receive("answers." + id), "no reply");
  }

  Message nextReply(String correlationId) {
    return Objects.requireNonNull(
        jms.receiveSelected("answers." + id, "JMSCorrelationID = '" + correlationId + "'"),
        "no reply for " + correlationId);
  }

  /** Sends a marker request. Replies are ordered, so any extra reply precedes the marker's. */
  void assertNoMoreReplies() throws JMSException {
    send(
        "{}",
        request -> {
          request.setStringProperty("messageId", "last-" + id);
          request.setJMSCorrelationID("last");
        });
    assertThat(nextReply().getJMSCorrelationID()).isEqualTo("last");
  }
}
