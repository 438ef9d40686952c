package org.example.news;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.json.JsonValue;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.messaging.Outbox;
import org.justonce.platform.Database;

/** Appends outbox events, and reads them back from the JMS topic as a subscriber would. */
@ApplicationScoped
@Path("news")
public class NewsResource {
  @Inject private Outbox outbox;
  @Inject private Database database;

  @Resource(name = "jms/justonce", shareable = false)
  private ConnectionFactory broker;

  @Inject
  @ConfigProperty(name = "justonce.outbox.topic")
  private String topic;

  /** Appends one event directly and one in an SQL batch. The event type is the topic's name. */
  @POST
  @Transactional
  public void publish() {
    String eventStreamId = UUID.randomUUID().toString();
    outbox.append(eventStreamId, 1, topic, Instant.now(), JsonValue.EMPTY_JSON_OBJECT);
    database.executeTogether(
        List.of(
            outbox.appending(
                Outbox.event(
                    eventStreamId + "-2", 1, topic, Instant.now(), JsonValue.EMPTY_JSON_OBJECT))));
  }

  /** Returns the events received since the last call, one per line. The first call subscribes. */
  @GET
  public String read() {
    StringBuilder events = new StringBuilder();
    try (JMSContext jms = broker.createContext();
        JMSConsumer consumer = jms.createSharedDurableConsumer(jms.createTopic(topic), topic)) {
      for (String event = consumer.receiveBodyNoWait(String.class);
          event != null;
          event = consumer.receiveBodyNoWait(String.class)) {
        events.append(event).append('\n');
      }
    }
    return events.toString();
  }
}
