package org.justonce.broker;

import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.core.config.CoreAddressConfiguration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.server.impl.ActiveMQServerImpl;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.utils.ExecutorFactory;
import org.apache.activemq.artemis.utils.actors.ArtemisExecutor;
import org.justonce.messaging.EventTopic;
import org.justonce.messaging.WaitingEvent;

/** A persistent broker with an intake, a queue, a topic, and a durable subscription to that. */
final class IntakeBroker {
  static final EventTopic TOPIC = new EventTopic("events", "_AMQ_DUPL_ID");
  static final String QUEUE = "work";
  private static final AtomicInteger NUMBERS = new AtomicInteger(10_000);

  final ActiveMQServerImpl server;
  final EventIntake intake;
  private final String url = "vm://" + NUMBERS.incrementAndGet();
  private final ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(url);
  private volatile Thread starved;

  /** Starts it, with what an earlier one has left in the folder. */
  IntakeBroker(Path folder) throws Exception {
    ConfigurationImpl configuration = new ConfigurationImpl();
    configuration.setBrokerInstance(folder.toFile());
    configuration
        .setJournalType(JournalType.NIO)
        .setJournalFileSize(1 << 20)
        .setMaxDiskUsage(100)
        .setDiskScanPeriod(50)
        .setSecurityEnabled(false)
        .setJMXManagementEnabled(false)
        .addAcceptorConfiguration("vm", url)
        .addQueueConfiguration(QueueConfiguration.of(QUEUE).setRoutingType(RoutingType.ANYCAST))
        .addAddressConfiguration(
            new CoreAddressConfiguration()
                .setName(TOPIC.name())
                .addRoutingType(RoutingType.MULTICAST));
    server =
        new ActiveMQServerImpl(configuration) {
          @Override
          public ExecutorFactory getExecutorFactory() {
            return Thread.currentThread().equals(starved)
                ? () -> ArtemisExecutor.delegate(IntakeBroker::reject)
                : super.getExecutorFactory();
          }
        };
    intake = EventIntake.of(server);
    server.start();
    try (JMSContext jms = factory.createContext()) {
      subscribe(jms).close();
    }
  }

  /** From now on it has no thread for work of the calling one. */
  void runOutOfThreads() {
    starved = Thread.currentThread();
  }

  private static void reject(Runnable work) {
    throw new RejectedExecutionException("no thread for " + work);
  }

  /** With noLocal, which asks the most of a message. */
  private static JMSConsumer subscribe(JMSContext jms) {
    jms.setClientID("shop");
    return jms.createDurableConsumer(jms.createTopic(TOPIC.name()), "all", null, true);
  }

  void sendByJms(WaitingEvent event) throws JMSException {
    try (JMSContext jms = factory.createContext()) {
      jms.createProducer()
          .send(jms.createTopic(TOPIC.name()), TOPIC.fill(jms.createTextMessage(), event));
    }
  }

  /** Takes what was kept for the subscriber: all that stands before an event which is sent now. */
  List<Message> take() throws JMSException {
    String end = "end-" + NUMBERS.incrementAndGet();
    sendByJms(new WaitingEvent(end, end, 1, "test", "{}", null));
    try (JMSContext jms = factory.createContext()) {
      JMSConsumer consumer = subscribe(jms);
      return Stream.generate(consumer::receive)
          .takeWhile(message -> !Objects.equals(id(message), end))
          .toList();
    }
  }

  List<String> takeIds() throws JMSException {
    return take().stream().map(IntakeBroker::id).toList();
  }

  private static String id(Message message) {
    try {
      return message.getStringProperty("id");
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Waits until it has stopped by itself. */
  void awaitEnd() {
    await().atMost(Duration.ofMinutes(1)).until(() -> server.getNodeManager() == null);
  }

  void stop() throws Exception {
    factory.close();
    server.stop();
  }
}
