package org.justonce.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import jakarta.resource.spi.work.WorkManager;
import java.lang.reflect.InvocationHandler;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.activemq.artemis.api.core.Interceptor;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.protocol.core.impl.PacketImpl;
import org.apache.activemq.artemis.core.remoting.impl.netty.NettyConnectorFactory;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.ActiveMQServers;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.ra.ActiveMQRAManagedConnectionFactory;
import org.apache.activemq.artemis.ra.inflow.ActiveMQActivationSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.adapter.PairAdapter;
import org.justonce.fixture.Ports;
import org.justonce.fixture.Proxies;
import org.justonce.it.rig.TcpProxy;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.incoming.ConsumerActivity;

/** Tests JMS consumers on two in-process brokers, of which the first dies, hangs or stalls. */
@Tag("proof") // This test belongs to the nightly suite.
@Tag("not-per-server")
class WatchedQueueIT {
  private static final String QUEUE = "orders";
  private static final int SESSIONS = 5;

  private int firstPort = Ports.free();
  private final int secondPort = Ports.free();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<String> received = new CopyOnWriteArrayList<>();
  private final PairAdapter adapter = new PairAdapter();

  /** A separate adapter for senders, as on WildFly. */
  private final PairAdapter sendersAdapter = new PairAdapter();

  private final ConsumerActivity activity = new ConsumerActivity();
  private Runnable beforeCreateEndpoint = () -> {};

  /** Stands in for the message-driven bean. */
  interface Listener extends MessageEndpoint, MessageListener {}

  @ParameterizedTest
  @ValueSource(
      bytes = {PacketImpl.CREATESESSION_V2, PacketImpl.SESS_CREATECONSUMER, PacketImpl.SESS_START})
  void consumersMoveToTheOtherBrokerWhicheverSetupCallHangs(byte packetType) throws Exception {
    ActiveMQServer first = broker(firstPort);
    ActiveMQServer second = broker(secondPort);
    try {
      first.start();
      AtomicInteger calls = new AtomicInteger();
      Interceptor dropRequests =
          (packet, connection) -> packet.getType() != packetType || calls.incrementAndGet() < 3;
      first.getRemotingService().addIncomingInterceptor(dropRequests);
      BrokerQueries queries = new BrokerQueries(activate());
      await("the broker drops the third setup call").until(() -> calls.get() >= 3);
      first.stop();
      second.start();

      assertConsumedAt(second, secondPort, queries, List.of("an order"));
    } finally {
      stop(first, second);
    }
  }

  /** A failover during a consumer's start leaves it stopped, though it is still sent messages. */
  @Test
  void aFailoverDuringConsumerStartupLeavesNoMessageUnconsumed() throws Exception {
    ActiveMQServer first = broker(firstPort);
    // The client fails over only to a backup, or to the same address.
    ActiveMQServer second = broker(firstPort);
    Semaphore endpointPermits = new Semaphore(SESSIONS - 1);
    AtomicReference<Thread> activationThread = new AtomicReference<>();
    beforeCreateEndpoint =
        () -> {
          activationThread.set(Thread.currentThread());
          endpointPermits.acquireUninterruptibly();
        };
    try {
      first.start();
      ConnectionFactory outbound = activate();
      await("the creation of the last endpoint blocks").until(endpointPermits::hasQueuedThreads);
      first.stop();
      ArtemisActivation activation = ArtemisActivation.allOf(outbound).orElseThrow().get(0);
      await("all consumers are disconnected")
          .during(Duration.ofSeconds(1))
          .until(() -> activation.activeConsumers() == 0);
      endpointPermits.release(Short.MAX_VALUE);
      await("the session start waits for the failover")
          .until(
              () ->
                  Arrays.toString(activationThread.get().getStackTrace()).contains("sessionStart"));
      second.start();
      await("the failover ends")
          .atMost(Duration.ofMinutes(1))
          .until(() -> second.locateQueue(QUEUE).getConsumerCount() == SESSIONS);

      List<String> orders = IntStream.range(0, 4 * SESSIONS).mapToObj(i -> "order " + i).toList();
      assertConsumedAt(second, firstPort, new BrokerQueries(outbound), orders);
    } finally {
      endpointPermits.release(Short.MAX_VALUE);
      stop(first, second);
    }
  }

  /** The proxy simulates a frozen broker, which accepts connections but never responds. */
  @Test
  void consumersAndSendersLeaveABrokerThatHangs() throws Exception {
    int brokerPort = Ports.free();
    ActiveMQServer first = broker(brokerPort);
    ActiveMQServer second = broker(secondPort);
    try (TcpProxy proxy = TcpProxy.to(brokerPort)) {
      firstPort = proxy.port();
      first.start();
      ConnectionFactory outbound = activate();
      ConnectionFactory senders = start(sendersAdapter);
      ArtemisPair pair = ArtemisPair.of(outbound).orElseThrow();
      List<BrokerProbe> probes = pair.probes();
      ActiveBroker active = new ActiveBroker(pair.withAdapterOf(senders));
      assertThat(pair.withAdapterOf(outbound)).containsExactly(pair);
      probes.forEach(active::check);
      await().until(() -> first.locateQueue(QUEUE).getConsumerCount() == SESSIONS);
      proxy.hold();
      second.start();
      probes.forEach(active::check);

      assertConsumedAt(second, secondPort, new BrokerQueries(outbound), List.of("an order"));
      for (int connection = 0; connection < 4; connection++) {
        assertThat(new BrokerQueries(outbound).accessError(QUEUE)).isEmpty();
      }
      proxy.release();
      for (int connection = 0; connection < 16; connection++) {
        try (JMSContext jms = senders.createContext()) {
          jms.createProducer().send(jms.createQueue("replies"), "after the first has woken up");
        }
      }
      assertThat(first.locateQueue("replies")).isNull();
      await().until(() -> second.locateQueue("replies").getMessageCount() == 16);

      active.release();
      probes.forEach(BrokerProbe::close);
      assertThat(ArtemisPair.of(outbound)).as("both broker addresses are restored").isPresent();
      assertThat(ArtemisPair.of(senders)).isPresent();
    } finally {
      stop(first, second);
    }
  }

  @Test
  void aQueueIsStalledOnlyIfProcessingHangsOrADueMessageWaitsWithoutProgress() throws Exception {
    ActiveMQServer broker = broker(firstPort);
    try (var factory = new ActiveMQConnectionFactory("tcp://127.0.0.1:" + firstPort)) {
      broker.start();
      broker
          .getAddressSettingsRepository()
          .addMatch(
              QUEUE, new AddressSettings().setRedeliveryDelay(Duration.ofHours(1).toMillis()));
      try (JMSContext jms = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
        jms.createProducer().send(jms.createQueue(QUEUE), "it has failed");
        jms.commit();
        try (JMSConsumer consumer = jms.createConsumer(jms.createQueue(QUEUE))) {
          consumer.receive();
          jms.rollback();
        }
        await().until(() -> broker.locateQueue(QUEUE).getScheduledCount() == 1);
        BrokerQueries queries = new BrokerQueries(activate());
        assertThat(faultAfter(queries, () -> {})).as("no stall during a redelivery delay").isNull();

        activity.begin(QUEUE);
        assertThat(faultAfter(queries, () -> {})).contains("do not finish");
        activity.end(QUEUE);

        broker.locateQueue(QUEUE).pause();
        jms.createProducer().send(jms.createQueue(QUEUE), "it waits");
        jms.commit();
        assertThat(faultAfter(queries, () -> {})).contains("A message waits");
        Runnable delivery =
            () -> {
              activity.begin(QUEUE);
              activity.end(QUEUE);
            };
        assertThat(faultAfter(queries, delivery))
            .as("no stall while other messages are consumed")
            .isNull();
        broker.locateQueue(QUEUE).resume();
        await().until(() -> received.contains("it waits"));
        assertThat(faultAfter(queries, () -> {})).as("no stall on an idle queue").isNull();
      }
    } finally {
      stop(broker, broker);
    }
  }

  /** Checks a queue with open consumers twice, and returns the fault after the second check. */
  private String faultAfter(BrokerQueries broker, Runnable inBetween) {
    AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    QueueState open = new QueueState(new ConsumedQueue(QUEUE, QUEUE), SESSIONS, null, null);
    QueueProgress progress = new QueueProgress(open.queue(), activity, now::get);
    progress.check(open, broker);
    assertThat(progress.withStall(open).fault()).isNull();
    inBetween.run();
    now.set(Instant.EPOCH.plus(QueueProgress.STALL_THRESHOLD));
    progress.check(open, broker);
    return progress.withStall(open).fault();
  }

  private void assertConsumedAt(
      ActiveMQServer second, int port, BrokerQueries queries, List<String> messages) {
    try (var factory = new ActiveMQConnectionFactory("tcp://127.0.0.1:" + port);
        JMSContext jms = factory.createContext()) {
      messages.forEach(message -> jms.createProducer().send(jms.createQueue(QUEUE), message));
    }
    WatchedQueue watchedQueue = new WatchedQueue(new ConsumedQueue(QUEUE, QUEUE));
    await("all consumers are connected and have received the messages")
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> {
              watchedQueue.checkListener(queries);
              assertThat(watchedQueue.state().consumers()).isEqualTo(SESSIONS);
              assertThat(second.locateQueue(QUEUE).getConsumerCount()).isEqualTo(SESSIONS);
              assertThat(received).containsExactlyInAnyOrderElementsOf(messages);
            });
  }

  private void stop(ActiveMQServer first, ActiveMQServer second) throws Exception {
    adapter.stop();
    sendersAdapter.stop();
    threads.shutdownNow();
    second.stop();
    first.stop();
  }

  private static ActiveMQServer broker(int port) throws Exception {
    return ActiveMQServers.newActiveMQServer(
        new ConfigurationImpl()
            .setPersistenceEnabled(false)
            .setSecurityEnabled(false)
            .setJMXManagementEnabled(false)
            .addAcceptorConfiguration("tcp", "tcp://127.0.0.1:" + port + "?protocols=CORE")
            .addQueueConfiguration(
                QueueConfiguration.of(QUEUE).setRoutingType(RoutingType.ANYCAST)));
  }

  /** Activates the listener as a server would, with the values of ra.xml. */
  private ConnectionFactory activate() throws Exception {
    ConnectionFactory outbound = start(adapter);
    ActiveMQActivationSpec specification = new ActiveMQActivationSpec();
    specification.setResourceAdapter(adapter);
    specification.setConnectorClassName(adapter.getConnectorClassName());
    specification.setConnectionParameters(adapter.getConnectionParameters());
    specification.setUseJNDI(false);
    specification.setDestination(QUEUE);
    specification.setDestinationType("jakarta.jms.Queue");
    specification.setMaxSession(SESSIONS);
    specification.setSetupAttempts(-1);
    specification.setSetupInterval(1000L);
    Listener listener =
        stub(
            Listener.class,
            "onMessage",
            (self, method, arguments) ->
                received.add(((Message) arguments[0]).getBody(String.class)));
    adapter.endpointActivation(
        stub(
            MessageEndpointFactory.class,
            "createEndpoint",
            (self, method, arguments) -> {
              beforeCreateEndpoint.run();
              return listener;
            }),
        specification);

    return outbound;
  }

  private ConnectionFactory start(PairAdapter adapter) throws Exception {
    adapter.setConnectorClassName(NettyConnectorFactory.class.getName());
    adapter.setConnectionParameters(
        "host=127.0.0.1:%d,127.0.0.1:%d;port=%d".formatted(firstPort, secondPort, firstPort));
    adapter.setReconnectAttempts(-1);
    WorkManager work =
        stub(
            WorkManager.class,
            "scheduleWork",
            (self, method, arguments) -> threads.submit((Runnable) arguments[0]));
    adapter.start(
        stub(BootstrapContext.class, "getWorkManager", (self, method, arguments) -> work));
    ActiveMQRAManagedConnectionFactory outbound = new ActiveMQRAManagedConnectionFactory();
    outbound.setResourceAdapter(adapter);
    outbound.setConnectorClassName(adapter.getConnectorClassName());
    outbound.setConnectionParameters(adapter.getConnectionParameters());
    outbound.setReconnectAttempts(0);
    return (ConnectionFactory) outbound.createConnectionFactory();
  }

  /** A stub that implements one method. All other methods return false or null. */
  private static <T> T stub(Class<T> type, String name, InvocationHandler body) {
    return Proxies.of(
        type,
        (self, method, arguments) -> {
          if (method.getName().equals(name)) {
            return body.invoke(self, method, arguments);
          }
          return method.getReturnType() == boolean.class ? Boolean.FALSE : null;
        });
  }
}
