package org.justonce.messaging;

import static org.awaitility.Awaitility.await;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.TextMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.ActiveMQIllegalStateException;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.core.config.CoreAddressConfiguration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.ServerSession;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.core.server.plugin.ActiveMQServerMessagePlugin;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.core.transaction.Transaction;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;

/** A real broker in this JVM with one topic and a subscriber, which can be told what to refuse. */
public final class VmBroker implements AutoCloseable {

  public static final String TOPIC = "events";

  private static final AtomicInteger NUMBERS = new AtomicInteger(100);

  private final int number = NUMBERS.incrementAndGet();
  private final Set<String> refused = ConcurrentHashMap.newKeySet();
  private final List<String> received = new CopyOnWriteArrayList<>();
  private final List<String> traces = new CopyOnWriteArrayList<>();
  private final ActiveMQConnectionFactory factory;
  private volatile CompletableFuture<Void> room = CompletableFuture.completedFuture(null);
  private EmbeddedActiveMQ server;
  private JMSContext subscriber;

  public VmBroker() {
    factory = new ActiveMQConnectionFactory("vm://" + number + "?confirmationWindowSize=1048576");
    start();
  }

  public void start() {
    try {
      server = new EmbeddedActiveMQ();
      server.setConfiguration(
          new ConfigurationImpl()
              .setPersistenceEnabled(false)
              .setSecurityEnabled(false)
              .setJMXManagementEnabled(false)
              .addAcceptorConfiguration("vm", "vm://" + number)
              .addAddressConfiguration(
                  new CoreAddressConfiguration()
                      .setName(TOPIC)
                      .addRoutingType(RoutingType.MULTICAST)));
      server.start();
      server
          .getActiveMQServer()
          .registerBrokerPlugin(
              new ActiveMQServerMessagePlugin() {
                @Override
                public void beforeSend(
                    ServerSession session,
                    Transaction tx,
                    Message message,
                    boolean direct,
                    boolean noAutoCreateQueue)
                    throws ActiveMQException {
                  room.join();
                  String id = message.getStringProperty("id");
                  if (id != null && refused.contains(id)) {
                    throw new ActiveMQIllegalStateException("refused");
                  }
                }
              });
      subscriber = factory.createContext();
      JMSConsumer consumer = subscriber.createConsumer(subscriber.createTopic(TOPIC));
      consumer.setMessageListener(
          message -> {
            traces.add(trace((TextMessage) message));
            received.add(text((TextMessage) message));
          });
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private static String text(TextMessage message) {
    try {
      return message.getStringProperty("id")
          + " "
          + message.getStringProperty("type")
          + ": "
          + message.getText();
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String trace(TextMessage message) {
    try {
      return message.getStringProperty("traceparent")
          + " "
          + message.getStringProperty("tracestate");
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  public void stop() {
    try {
      subscriber.close();
      server.stop();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** Until the result is completed. */
  public CompletableFuture<Void> holdSenders() {
    room = new CompletableFuture<>();
    return room;
  }

  public void refuse(String id) {
    refused.add(id);
  }

  /** Otherwise the broker creates each destination that a client names. */
  public void neverCreate(String address) {
    server
        .getActiveMQServer()
        .getAddressSettingsRepository()
        .addMatch(
            address,
            new AddressSettings().setAutoCreateAddresses(false).setAutoCreateQueues(false));
  }

  public void refuseNothing() {
    refused.clear();
  }

  public ConnectionFactory factory() {
    return factory;
  }

  /** The events that have arrived, once there are at least so many. */
  public List<String> received(int atLeast) {
    await().until(() -> received.size() >= atLeast);
    return new ArrayList<>(received);
  }

  /** The traces of what has arrived, each in the order of the events. */
  public List<String> traces() {
    return new ArrayList<>(traces);
  }

  @Override
  public void close() {
    stop();
    factory.close();
  }
}
