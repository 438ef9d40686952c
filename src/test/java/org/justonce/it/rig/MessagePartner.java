package org.justonce.it.rig;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.json.JsonObject;
import java.time.Duration;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.justonce.fixture.JsonText;

/** A JMS client that sends requests to Justonce and receives the replies on its own queue. */
public final class MessagePartner implements AutoCloseable {

  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration NO_REPLY_WAIT = Duration.ofMillis(500);

  private final ActiveMQConnectionFactory factory;
  private final JMSContext context;
  private final Destination replyQueue;
  private final JMSConsumer consumer;

  private MessagePartner(
      ActiveMQConnectionFactory factory, JMSContext context, Destination replyTo) {
    this.factory = factory;
    this.context = context;
    this.replyQueue = replyTo;
    this.consumer = context.createConsumer(replyTo);
  }

  /** Connects to the server's embedded broker, with a temporary reply queue. */
  public static MessagePartner of(Site app) {
    ActiveMQConnectionFactory factory =
        new ActiveMQConnectionFactory(app.server().setup().brokerUrl());
    JMSContext context =
        factory.createContext(ServerSetup.BROKER_USER, ServerSetup.BROKER_PASSWORD);
    return new MessagePartner(factory, context, context.createTemporaryQueue());
  }

  /** Connects to a stand-alone broker, with a named reply queue. */
  public static MessagePartner at(String url, String user, String queue) {
    ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(url);
    JMSContext context = factory.createContext(user, ServerSetup.BROKER_PASSWORD);
    return new MessagePartner(factory, context, context.createQueue(queue));
  }

  /** A reply message, whose status is an HTTP status code. */
  public record Reply(int status, String correlationId, JsonObject body) {

    /** The status, followed by the problem code of an error. */
    public String summary() {
      return status < 300 ? String.valueOf(status) : status + " " + body.getString("code");
    }
  }

  /** Sends a request whose message id is also its correlation id. */
  public void send(String queue, String messageId, String body) {
    send(queue, messageId, body, replyQueue);
  }

  public void sendWithReplyQueue(
      String otherReplyQueue, String queue, String messageId, String body) {
    send(queue, messageId, body, context.createQueue(otherReplyQueue));
  }

  private void send(String queue, String messageId, String body, Destination replyTo) {
    context
        .createProducer()
        .setProperty("messageId", messageId)
        .setJMSCorrelationID(messageId)
        .setJMSReplyTo(replyTo)
        .send(context.createQueue(queue), body);
  }

  public Reply receive() {
    Message message = consumer.receive(REPLY_TIMEOUT.toMillis());
    assertThat(message).as("a reply").isNotNull();
    try {
      return new Reply(
          message.getIntProperty("status"),
          message.getJMSCorrelationID(),
          JsonText.object(message.getBody(String.class)));
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  public Reply request(String queue, String messageId, String body) {
    send(queue, messageId, body);
    Reply reply = receive();
    assertThat(reply.correlationId()).isEqualTo(messageId);
    return reply;
  }

  public void assertNoMoreReplies() {
    assertThat(consumer.receive(NO_REPLY_WAIT.toMillis())).isNull();
  }

  @Override
  public void close() {
    context.close();
    factory.close();
  }
}
