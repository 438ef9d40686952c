package org.justonce.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.justonce.fixture.JsonText;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.BrokerUsers;
import org.justonce.it.rig.ExampleBroker;
import org.justonce.it.rig.ServerSetup;
import org.justonce.messaging.TestedSender;
import org.justonce.messaging.jms.Address;
import org.justonce.messaging.jms.Destinations;
import org.justonce.messaging.jms.OutgoingMessage;
import org.justonce.setting.Setting;

/**
 * Tests what subscribers and the receivers of replies get from our brokers, as they are shipped.
 */
@Tag("landing")
class FailingReceiversTest {

  private static final String TOPIC = "justonce.order-events";
  private static final String SUBSCRIPTION = "shop";
  private static final int ROLLBACKS = 30;
  private static final long TIMEOUT_MS = 60_000;

  enum Broker {
    EMBEDDED,
    EXAMPLE
  }

  private final int port = Ports.free();
  private final String url = "tcp://127.0.0.1:" + port;
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  @TempDir private Path folder;
  private ActiveMQServer server;
  private Broker broker = Broker.EXAMPLE;

  private void start(Broker kind) throws Exception {
    broker = kind;
    server =
        kind == Broker.EXAMPLE
            ? ExampleBroker.start(folder, port, UnaryOperator.identity())
            : startEmbedded();
    opened.push(server::stop);
  }

  private ActiveMQServer startEmbedded() throws ReflectiveOperationException {
    ArtemisBroker embedded =
        new ArtemisBroker(
            new EmbeddedBroker.Settings(
                folder.resolve("data").toString(),
                ServerSetup.BROKER_USER,
                ServerSetup.BROKER_PASSWORD,
                url,
                Integer.parseInt(Setting.BROKER_ID_CACHE_SIZE.defaultValue()),
                Integer.parseInt(Setting.MAX_DELIVERY_ATTEMPTS.defaultValue()),
                Duration.parse(Setting.REDELIVERY_DELAY.defaultValue()),
                Double.parseDouble(Setting.REDELIVERY_MULTIPLIER.defaultValue()),
                Duration.parse(Setting.MAX_REDELIVERY_DELAY.defaultValue()),
                new Destinations(_ -> Optional.empty())));
    embedded.start();
    Field field = ArtemisBroker.class.getDeclaredField("server");
    field.setAccessible(true);
    return ((EmbeddedActiveMQ) field.get(embedded)).getActiveMQServer();
  }

  @AfterEach
  void stop() throws Exception {
    while (!opened.isEmpty()) {
      opened.pop().close();
    }
  }

  private JMSContext session(String userOfTheExample) {
    ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(url);
    opened.push(factory);
    JMSContext jms =
        factory.createContext(
            broker == Broker.EXAMPLE ? userOfTheExample : ServerSetup.BROKER_USER,
            ServerSetup.BROKER_PASSWORD,
            JMSContext.SESSION_TRANSACTED);
    opened.push(jms);
    return jms;
  }

  private static JMSConsumer subscribe(JMSContext jms) {
    return jms.createSharedDurableConsumer(jms.createTopic(TOPIC), SUBSCRIPTION);
  }

  private void publish(int streams, int eventsOfEach) {
    List<OutgoingMessage> messages = new ArrayList<>();
    for (int sequence = 1; sequence <= eventsOfEach; sequence++) {
      for (int stream = 0; stream < streams; stream++) {
        var event = TestedSender.event("order-" + stream, sequence);
        messages.add(event.to(TOPIC, event.id()));
      }
    }
    TestedSender.send(url, ServerSetup.BROKER_USER, ServerSetup.BROKER_PASSWORD, messages);
  }

  private static int sequence(Message event) {
    try {
      return JsonText.object(event.getBody(String.class)).getInt("sequence");
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  @ParameterizedTest
  @EnumSource
  void eventsWaitInTheirOrderForASubscriberThatKeepsRollingBack(Broker kind) throws Exception {
    start(kind);
    JMSContext jms = session(BrokerUsers.SUBSCRIBER);
    JMSConsumer events = subscribe(jms);
    publish(1, 3);

    for (int attempt = 0; attempt < ROLLBACKS; attempt++) {
      assertThat(sequence(events.receive(TIMEOUT_MS))).isEqualTo(1);
      jms.rollback();
    }

    assertThat(IntStream.range(0, 3).map(_ -> sequence(events.receive(TIMEOUT_MS))))
        .containsExactly(1, 2, 3);
    assertThat(server.locateQueue("DLQ").getMessagesAdded()).isZero();
  }

  @ParameterizedTest
  @EnumSource
  void aStreamReachesSeveralSessionsInOrderAlsoAfterRollbacks(Broker kind) throws Exception {
    start(kind);
    List<Integer> taken = new CopyOnWriteArrayList<>();
    Set<Integer> failedOnce = ConcurrentHashMap.newKeySet();
    Set<JMSContext> takers = ConcurrentHashMap.newKeySet();
    for (int i = 0; i < 5; i++) {
      JMSContext jms = session(BrokerUsers.SUBSCRIBER);
      subscribe(jms)
          .setMessageListener(
              event -> {
                int sequence = sequence(event);
                if (sequence % 7 == 0 && failedOnce.add(sequence)) {
                  jms.rollback();
                } else {
                  takers.add(jms);
                  taken.add(sequence);
                  jms.commit();
                }
              });
    }

    publish(1, 60);

    await().until(() -> taken.size() == 60);
    assertThat(taken).isSorted().doesNotHaveDuplicates();
    assertThat(takers).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource
  void aSubscriptionRemembersABoundedNumberOfGroups(Broker kind) throws Exception {
    start(kind);
    subscribe(session(BrokerUsers.SUBSCRIBER)).close();

    assertGroupsAreBounded();
  }

  @Test
  void theEmbeddedBrokerBoundsTheGroupsOfOlderSubscriptionsToo() throws Exception {
    ActiveMQServer before =
        ExampleBroker.start(folder, port, ExampleBroker::withoutTheTopicsSettings);
    opened.push(before::stop);
    subscribe(session(BrokerUsers.SUBSCRIBER));
    stop();
    start(Broker.EMBEDDED);

    assertGroupsAreBounded();
  }

  private void assertGroupsAreBounded() {
    publish(1500, 1);

    JMSConsumer events = subscribe(session(BrokerUsers.SUBSCRIBER));
    for (int i = 0; i < 1500; i++) {
      assertThat(events.receive(TIMEOUT_MS)).isNotNull();
    }

    assertThat(server.locateQueue(SUBSCRIPTION).getGroupCount()).isBetween(1, 1024);
  }

  @ParameterizedTest
  @EnumSource
  void aReplyWaitsForAReceiverThatKeepsRollingBack(Broker kind) throws Exception {
    start(kind);
    // Only the delays are shortened: the shipped ones add up to a quarter of an hour.
    server
        .getAddressSettingsRepository()
        .addMatch("answers.erp", new AddressSettings().setRedeliveryDelay(0));
    JMSContext jms = session(BrokerUsers.PARTNER);
    JMSConsumer replies = jms.createConsumer(jms.createQueue("answers.erp"));
    TestedSender.send(
        url,
        ServerSetup.BROKER_USER,
        ServerSetup.BROKER_PASSWORD,
        List.of(new OutgoingMessage(new Address(false, "answers.erp"), "1", Map.of(), "{}")));

    for (int attempt = 0; attempt < ROLLBACKS; attempt++) {
      assertThat(replies.receive(TIMEOUT_MS)).as("attempt %d", attempt + 1).isNotNull();
      jms.rollback();
    }

    assertThat(server.locateQueue("DLQ").getMessagesAdded()).isZero();
  }
}
