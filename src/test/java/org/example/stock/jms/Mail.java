package org.example.stock.jms;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.eclipse.microprofile.config.ConfigProvider;
import org.example.stock.Item;
import org.example.stock.Items;
import org.justonce.messaging.IdempotentReceiver;
import org.justonce.messaging.Outbox;

/** Takes deliveries. It also sends them as another system would, and reads the relay's events. */
@ApplicationScoped
public class Mail {

  private final AtomicInteger received = new AtomicInteger();

  @Inject private IdempotentReceiver receiver;
  @Inject private Items items;
  @Inject private Outbox outbox;

  /** Stocks each delivery once, and tells of it by an event. */
  public void take(Message message) {
    receiver.receive("deliveries", message, delivery -> stock(delivery.body()));
    received.incrementAndGet();
  }

  private void stock(String shelf) {
    Item item = items.add(shelf, UUID.randomUUID().toString());
    JsonObject data = Json.createObjectBuilder().add("name", item.getName()).build();
    outbox.append(shelf, 1, "item.stocked", Instant.now(), data);
  }

  /** Sends the same message several times, and returns the next event. */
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

  /** How many messages the listener has taken or dropped. */
  public int received() {
    return received.get();
  }
}
