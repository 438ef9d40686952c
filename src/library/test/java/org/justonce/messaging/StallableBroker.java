package org.justonce.messaging;

import static org.awaitility.Awaitility.await;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.config.CoreAddressConfiguration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.paging.PagingStore;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.server.impl.ActiveMQServerImpl;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;

/** An embedded Artemis broker with one topic, whose disk writes a test can stall. */
public final class StallableBroker {

  public static final String TOPIC = "events";
  public static final String DUPLICATE_ID = "_AMQ_DUPL_ID";

  private static final AtomicInteger NEXT_ID = new AtomicInteger(20_000);

  public final ActiveMQServer server;
  private final StalledJournal stall = new StalledJournal();
  private final String url = "vm://" + NEXT_ID.incrementAndGet();
  private final List<ActiveMQConnectionFactory> factories = new ArrayList<>();

  private final Path folder;

  /** Starts the broker on the data in the folder. */
  public StallableBroker(Path folder) throws Exception {
    this.folder = folder;
    ConfigurationImpl configuration = new ConfigurationImpl();
    configuration.setBrokerInstance(folder.toFile());
    configuration
        .setJournalType(JournalType.NIO)
        .setJournalFileSize(1 << 20)
        .setMaxDiskUsage(-1)
        .setSecurityEnabled(false)
        .setJMXManagementEnabled(false)
        .addAcceptorConfiguration("vm", url)
        .addAddressConfiguration(
            new CoreAddressConfiguration().setName(TOPIC).addRoutingType(RoutingType.MULTICAST));
    server = new ActiveMQServerImpl(configuration);
    server.start();
  }

  public ConnectionFactory longTimeoutFactory() {
    return factory(30_000);
  }

  public ConnectionFactory shortTimeoutFactory() {
    return factory(1000);
  }

  private ConnectionFactory factory(int timeoutMillis) {
    String options = "?confirmationWindowSize=1048576&callTimeout=" + timeoutMillis;
    ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(url + options);
    factories.add(factory);
    return factory;
  }

  /** Creates a durable subscription. A null selector matches all messages. */
  public void subscribe(String selector) {
    try (JMSContext jms = longTimeoutFactory().createContext()) {
      jms.createSharedDurableConsumer(jms.createTopic(TOPIC), "shop", selector).close();
    }
  }

  /** Sends an end marker, and returns the bodies that the unfiltered subscription has before it. */
  public List<String> receiveAll() {
    try (JMSContext jms = longTimeoutFactory().createContext()) {
      jms.createProducer().send(jms.createTopic(TOPIC), "end");
      JMSConsumer consumer = jms.createSharedDurableConsumer(jms.createTopic(TOPIC), "shop");
      return Stream.generate(() -> consumer.receiveBody(String.class))
          .takeWhile(text -> !"end".equals(text))
          .toList();
    }
  }

  /** Makes the topic page its messages to disk, as when a subscriber is far behind. */
  public PagingStore startPaging() throws Exception {
    PagingStore store = server.getPagingManager().getPageStore(SimpleString.of(TOPIC));
    store.getCursorProvider().disableCleanup();
    store.startPaging();
    return store;
  }

  public void stallJournal() {
    stall.begin(server);
  }

  public void resumeJournal() {
    stall.end();
  }

  /** Simulates a crash: starts a new broker on a copy of the files taken before the shutdown. */
  public StallableBroker crashAndRestart() throws Exception {
    // The copy is retried, because the broker may be renaming a spare journal file.
    Path copy =
        await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(this::copy, Files::exists);
    stop();
    return new StallableBroker(copy);
  }

  private Path copy() throws IOException {
    Path copy = folder.resolveSibling("copy-" + NEXT_ID.incrementAndGet());
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(folder.relativize(file)));
      }
    }
    return copy;
  }

  public void stop() throws Exception {
    stall.end();
    factories.forEach(ActiveMQConnectionFactory::close);
    server.stop();
  }
}
