package org.justonce.it.rig;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.time.Duration;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;

/** A partner without HTTP: it sends requests by message, and waits for answers on its own queue. */
public final class MessagePartner implements AutoCloseable {

  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration SILENCE = Duration.ofMillis(500);

  private final ActiveMQConnectionFactory factory;
  private final JMSContext context;
  private final Destination answers;
  private final JMSConsumer consumer;

  private MessagePartner(ActiveMQConnectionFactory factory, JMSContext context, Destination own) {
    this.factory = factory;
    this.context = context;
    this.answers = own;
    this.consumer = context.createConsumer(own);
  }

  /** With a temporary queue, at the embedded broker of a server. */
  public static MessagePartner of(Site site) {
    ActiveMQConnectionFactory factory =
        new ActiveMQConnectionFactory(site.server().setup().brokerUrl());
    JMSContext context =
        factory.createContext(ServerSetup.BROKER_USER, ServerSetup.BROKER_PASSWORD);
    return new MessagePartner(factory, context, context.createTemporaryQueue());
  }

  /** With a lasting queue, at a stand-alone broker. */
  public static MessagePartner at(String url, String user, String queue) {
    ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(url);
    JMSContext context = factory.createContext(user, ServerSetup.BROKER_PASSWORD);
    return new MessagePartner(factory, context, context.createQueue(queue));
  }

  /**
   * What has come back.
   *
   * @param status of HTTP
   * @param subject the correlation id
   */
  public record Reply(int status, String subject, JsonObject body) {

    /** As {@link Answer#summary}. */
    public String summary() {
      return status < 300 ? String.valueOf(status) : status + " " + body.getString("code");
    }
  }

  /** Sends a request under an id, which is also what its answer is known by. */
  public void send(String queue, String messageId, String body) {
    send(queue, messageId, body, answers);
  }

  /** As {@link #send(String, String, String)}, but the answer is to go to another queue. */
  public void sendForAnother(String other, String queue, String messageId, String body) {
    send(queue, messageId, body, context.createQueue(other));
  }

  private void send(String queue, String messageId, String body, Destination replyTo) {
    context
        .createProducer()
        .setProperty("messageId", messageId)
        .setJMSCorrelationID(messageId)
        .setJMSReplyTo(replyTo)
        .send(context.createQueue(queue), body);
  }

  /** The next answer. */
  public Reply receive() {
    Message answer = consumer.receive(PATIENCE.toMillis());
    assertThat(answer).as("an answer").isNotNull();
    try (JsonReader reader = Json.createReader(new StringReader(answer.getBody(String.class)))) {
      return new Reply(
          answer.getIntProperty("status"), answer.getJMSCorrelationID(), reader.readObject());
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Sends a request and waits for its answer. */
  public Reply ask(String queue, String messageId, String body) {
    send(queue, messageId, body);
    Reply reply = receive();
    assertThat(reply.subject()).isEqualTo(messageId);
    return reply;
  }

  public void assertThatNothingMoreCame() {
    assertThat(consumer.receive(SILENCE.toMillis())).isNull();
  }

  @Override
  public void close() {
    context.close();
    factory.close();
  }
}
