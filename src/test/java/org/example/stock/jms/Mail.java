package org.example.stock.jms;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.Serializable;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.eclipse.microprofile.config.ConfigProvider;
import org.example.stock.Item;
import org.example.stock.Items;
import org.justonce.messaging.DeliveryFailedException;
import org.justonce.messaging.IdempotentReceiver;
import org.justonce.messaging.Outbox;

/**
 * Processes delivery messages. For the tests, it also sends such messages and reads the events that
 * the outbox publishes.
 */
@ApplicationScoped
public class Mail {

  private final AtomicInteger receivedCount = new AtomicInteger();

  /** If set, handles the next message in place of the normal processing. */
  private final AtomicReference<Consumer<Message>> nextMessageHandler = new AtomicReference<>();

  @Inject private IdempotentReceiver receiver;
  @Inject private Items items;
  @Inject private Outbox outbox;
  @Inject private Scans scans;

  public void handleNextBy(Consumer<Message> handler) {
    nextMessageHandler.set(handler);
  }

  /** Adds one item for each distinct message, and appends an outbox event for the item. */
  public void process(Message message) {
    Consumer<Message> handler = nextMessageHandler.getAndSet(null);
    if (handler != null) {
      handler.accept(message);
      return;
    }
    if (message instanceof ObjectMessage) {
      scans.onMessage(message);
    } else {
      receiver.receive("deliveries", message, delivery -> addItemAndAppendEvent(delivery.body()));
    }
    receivedCount.incrementAndGet();
  }

  private void addItemAndAppendEvent(String shelf) {
    Item item = items.add(shelf, UUID.randomUUID().toString());
    JsonObject data = Json.createObjectBuilder().add("name", item.getName()).build();
    outbox.append(shelf, 1, "item.stocked", Instant.now(), data);
  }

  /** Sends the same message several times, and returns the next event that the outbox publishes. */
  public String deliver(String shelf, int copies) throws JMSException, NamingException {
    ConnectionFactory broker = InitialContext.doLookup("java:app/env/jms/justonce");
    String topic = ConfigProvider.getConfig().getValue("justonce.outbox.topic", String.class);
    try (JMSContext jms = broker.createContext();
        JMSConsumer events = jms.createConsumer(jms.createTopic(topic))) {
      Queue deliveries = InitialContext.doLookup("jms/deliveries");
      for (int i = 0; i < copies; i++) {
        jms.createProducer().setProperty("messageId", shelf).send(deliveries, shelf);
      }
      Message event = events.receive(Duration.ofMinutes(1).toMillis());
      return event == null ? "no event" : event.getBody(String.class);
    }
  }

  /**
   * Sends a message whose processing runs {@code effect}. Returns whether the receiver returned
   * normally, which acknowledges the message.
   */
  public boolean deliverOnce(String id, Serializable body, Runnable effect) throws NamingException {
    CompletableFuture<Boolean> acknowledged = new CompletableFuture<>();
    nextMessageHandler.set(
        message -> {
          try {
            receiver.receive("deliveries", message, delivery -> effect.run());
            acknowledged.complete(true);
          } catch (DeliveryFailedException e) {
            acknowledged.complete(false);
          } catch (Throwable e) {
            acknowledged.completeExceptionally(e);
          }
        });
    ConnectionFactory broker = InitialContext.doLookup("java:app/env/jms/justonce");
    Queue deliveries = InitialContext.doLookup("jms/deliveries");
    try (JMSContext jms = broker.createContext()) {
      Message message =
          body instanceof String text ? jms.createTextMessage(text) : jms.createObjectMessage(body);
      jms.createProducer().setProperty("messageId", id).send(deliveries, message);
    }
    return acknowledged.orTimeout(1, TimeUnit.MINUTES).join();
  }

  /** Sends an object message with no id, no timestamp and no property. */
  public void send(Scan scan) throws NamingException {
    ConnectionFactory broker = InitialContext.doLookup("java:app/env/jms/justonce");
    Queue deliveries = InitialContext.doLookup("jms/deliveries");
    try (JMSContext jms = broker.createContext()) {
      jms.createProducer()
          .setDisableMessageID(true)
          .setDisableMessageTimestamp(true)
          .send(deliveries, scan);
    }
  }

  /** Returns the number of messages that were processed or dropped as duplicates. */
  public int received() {
    return receivedCount.get();
  }
}
