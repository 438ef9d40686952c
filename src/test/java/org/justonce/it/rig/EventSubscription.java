package org.justonce.it.rig;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.justonce.fixture.JsonText;

/**
 * A durable subscription to the events of orders, as another application has it. It reads only when
 * told to, so that what it has read is exactly what the broker has kept for it.
 */
public final class EventSubscription {

  private static final String EVENTS = "justonce.order-events";

  private final String url;
  private final String user;
  private final String name;

  private EventSubscription(String url, String user, String name) {
    this.url = url;
    this.user = user;
    this.name = name;
    with(consumer -> true);
  }

  /** Subscribes at a stand-alone broker: from now on it keeps what is sent. */
  public static EventSubscription open(String url, String name) {
    return new EventSubscription(url, BrokerUsers.SUBSCRIBER, name);
  }

  /** Subscribes at an embedded broker, which has one user. */
  public static EventSubscription openEmbedded(String url, String name) {
    return new EventSubscription(url, ServerSetup.BROKER_USER, name);
  }

  /** How many events wait. */
  public long waiting(BrokerWatch broker) {
    return broker.messages(name);
  }

  /**
   * Takes what has been kept until now: of each order the sequences and types of its events, in the
   * order in which they have arrived.
   */
  public Map<String, List<String>> takeByOrder() {
    return take().stream()
        .collect(
            Collectors.groupingBy(
                event -> event.getJsonObject("data").getString("orderId"),
                LinkedHashMap::new,
                Collectors.mapping(
                    event -> event.getInt("sequence") + " " + event.getString("type"),
                    Collectors.toList())));
  }

  /**
   * An event as it has arrived.
   *
   * @param body what it tells
   * @param traceparent null when it has none, as its state
   */
  public record Arrived(JsonObject body, String traceparent, String tracestate) {

    public String orderId() {
      return body.getJsonObject("data").getString("orderId");
    }
  }

  /** Takes what has been kept until now, in its order. */
  public List<JsonObject> take() {
    return takeArrived().stream().map(Arrived::body).toList();
  }

  /** As {@link #take}, with the traces. */
  public List<Arrived> takeArrived() {
    return with(
        consumer -> {
          List<Arrived> events = new ArrayList<>();
          for (Message next = consumer.receiveNoWait();
              next != null;
              next = consumer.receiveNoWait()) {
            events.add(read(next));
          }
          return events;
        });
  }

  private <T> T with(Function<JMSConsumer, T> work) {
    try (var factory = new ActiveMQConnectionFactory(url);
        JMSContext jms = factory.createContext(user, ServerSetup.BROKER_PASSWORD)) {
      return work.apply(jms.createSharedDurableConsumer(jms.createTopic(EVENTS), name));
    }
  }

  private static Arrived read(Message message) {
    try {
      return new Arrived(
          JsonText.object(message.getBody(String.class)),
          message.getStringProperty("traceparent"),
          message.getStringProperty("tracestate"));
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }
}
