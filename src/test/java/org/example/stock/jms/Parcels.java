package org.example.stock.jms;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.justonce.messaging.Outbox;
import org.justonce.messaging.OutboxMessage;

/** Sends the same message directly or through the outbox, and describes what arrives. */
@ApplicationScoped
public class Parcels {

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @Inject private Mail mail;
  @Inject private Sender sender;

  /** Gives the outbox its transaction. */
  @ApplicationScoped
  public static class Sender {
    @Inject private Outbox outbox;

    @Transactional
    public void send(OutboxMessage message) {
      outbox.send(message);
    }
  }

  public String sendToQueue(String text, boolean isDirect) throws NamingException {
    CompletableFuture<String> received = new CompletableFuture<>();
    mail.handleNextBy(message -> received.complete(describe(message)));
    Queue queue = InitialContext.doLookup("jms/deliveries");
    Topic replies = topic();
    if (isDirect) {
      try (JMSContext jms = connect()) {
        jms.createProducer()
            .setProperty("weight", 7L)
            .setJMSCorrelationID("c-1")
            .setJMSReplyTo(replies)
            .setJMSType("parcel")
            .setPriority(6)
            .setTimeToLive(Duration.ofDays(1).toMillis())
            .send(queue, text);
      }
    } else {
      sender.send(
          OutboxMessage.to(queue)
              .text(text)
              .property("weight", 7L)
              .correlationId("c-1")
              .replyTo(replies)
              .type("parcel")
              .priority(6)
              .timeToLive(Duration.ofDays(1))
              .orderedBy(text));
    }
    return received.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
  }

  /** Returns the bytes that a subscriber of the looked-up topic gets. */
  public String sendToTopic(byte[] bytes) throws NamingException {
    Topic topic = topic();
    try (JMSContext jms = connect();
        JMSConsumer subscriber = jms.createConsumer(topic, "parcel = TRUE")) {
      sender.send(OutboxMessage.to(topic).bytes(bytes).property("parcel", true));
      return Arrays.toString(subscriber.receiveBody(byte[].class, PATIENCE.toMillis()));
    }
  }

  /** The resource adapter that Payara uses here has no administered topics. */
  private static Topic topic() throws NamingException {
    try {
      return InitialContext.doLookup("jms/events");
    } catch (NamingException _) {
      try (JMSContext jms = connect()) {
        return jms.createTopic("justonce.order-events");
      }
    }
  }

  private static JMSContext connect() throws NamingException {
    return InitialContext.<ConnectionFactory>doLookup("java:app/env/jms/justonce").createContext();
  }

  private static String describe(Message message) {
    try {
      return "%s, %s %s, %s, %s, reply to %s, priority %d, mode %d, expires %s"
          .formatted(
              message.getBody(String.class),
              message.getObjectProperty("weight").getClass().getSimpleName(),
              message.getObjectProperty("weight"),
              message.getJMSCorrelationID(),
              message.getJMSType(),
              message.getJMSReplyTo(),
              message.getJMSPriority(),
              message.getJMSDeliveryMode(),
              message.getJMSExpiration() > 0);
    } catch (JMSException e) {
      return e.toString();
    }
  }
}
