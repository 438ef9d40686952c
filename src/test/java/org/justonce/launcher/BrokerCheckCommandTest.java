package org.justonce.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.client.ActiveMQClient;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.api.core.client.ServerLocator;
import org.apache.activemq.artemis.core.config.FileDeploymentManager;
import org.apache.activemq.artemis.core.config.impl.FileConfiguration;
import org.apache.activemq.artemis.core.config.impl.SecurityConfiguration;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.Queue;
import org.apache.activemq.artemis.core.server.impl.ActiveMQServerImpl;
import org.apache.activemq.artemis.spi.core.security.ActiveMQJAASSecurityManager;
import org.apache.activemq.artemis.spi.core.security.jaas.InVMLoginModule;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.fixture.Ports;

/** Tests the {@code check} command on an Artemis in this JVM, with the manual's broker.xml. */
@Tag("landing")
class BrokerCheckCommandTest {

  private static final String PASSWORD = "hush";

  private final int port = Ports.free();
  private final List<ActiveMQServer> brokers = new ArrayList<>();
  @TempDir private Path folder;

  private ActiveMQServer start(int brokerPort, UnaryOperator<String> change) throws Exception {
    String xml =
        Files.readString(Path.of("src/docs/examples/broker.xml"))
            .replaceFirst("(?<=<acceptor name=\"clients\">)[^<]*", "tcp://127.0.0.1:" + brokerPort);
    Path file = Files.writeString(folder.resolve("broker.xml"), change.apply(xml));
    FileConfiguration configuration = new FileConfiguration();
    new FileDeploymentManager(file.toUri().toString())
        .addDeployable(configuration)
        .readConfiguration();
    configuration.setBrokerInstance(folder.toFile());
    configuration.setPersistenceEnabled(false).setJMXManagementEnabled(false).setMaxDiskUsage(-1);
    SecurityConfiguration users = new SecurityConfiguration();
    for (String user : List.of("justonce", "amq", "order-partners")) {
      users.addUser(user, PASSWORD);
      users.addRole(user, user);
    }
    ActiveMQServer broker =
        new ActiveMQServerImpl(
            configuration, new ActiveMQJAASSecurityManager(InVMLoginModule.class.getName(), users));
    brokers.add(broker);
    broker.start();
    return broker;
  }

  private ActiveMQServer start() throws Exception {
    return start(port, UnaryOperator.identity());
  }

  @AfterEach
  void stop() throws Exception {
    for (ActiveMQServer broker : brokers) {
      broker.stop();
    }
  }

  private CheckRun check(String... settings) {
    return CheckRun.of(
        folder.resolve("node"),
        List.of("broker.port", "" + port, "broker.user", "justonce", "broker.password", PASSWORD),
        settings);
  }

  @Test
  void theManualsBrokerPassesAndDeliversNothing() throws Exception {
    Queue orders = start().locateQueue("justonce.orders");
    try (ServerLocator locator = ActiveMQClient.createServerLocator("tcp://127.0.0.1:" + port);
        ClientSession session =
            locator
                .createSessionFactory()
                .createSession("order-partners", PASSWORD, false, false, false, false, 0)) {
      session.createProducer("justonce.orders").send(session.createMessage(true));
      session.commit();
    }

    CheckRun run = check();

    assertThat(run.passed())
        .contains(
            "queue justonce.orders: the user may consume and browse; messages: 1",
            "queue DLQ",
            "topic justonce.order-events")
        .doesNotContain(PASSWORD, "warning");
    assertThat(orders.getMessagesAdded()).isEqualTo(1);
    assertThat(orders.peekFirstMessage().getDeliveryCount()).isZero();
  }

  @Test
  void eachMissingDestinationFailsAndIsNotAutoCreated() throws Exception {
    ActiveMQServer broker =
        start(port, xml -> xml.replaceAll("(<auto-create-\\w+>)false", "$1true"));
    int addresses = broker.getPostOffice().getAddresses().size();

    CheckRun run = check("broker.user", "amq", "messages.prefix", "test.");

    assertThat(run.lines("FAILED"))
        .extracting(line -> line.split(":", -1)[0])
        .containsExactly(
            "queue test.justonce.payment-results",
            "queue test.justonce.orders",
            "queue test.justonce.stock-movements",
            "queue test.DLQ",
            "topic test.justonce.order-events");
    assertThat(broker.getPostOffice().getAddresses()).hasSize(addresses);
  }

  @ParameterizedTest
  @CsvSource({
    "broker.password, wrong, JUSTONCE_BROKER_PASSWORD",
    "messages.orders-queue, misspelt, queue misspelt: it does not exist",
    "messages.orders-queue, orders.acme, queue orders.acme: the user may not consume or browse.",
    "outbox.topic, justonce.orders, topic justonce.orders: there is no multicast address",
    "broker.connection-parameters, sslEnabled=true;trustStorePath=none;trustStorePassword=hush, no connection"
  })
  void aWrongSettingFails(String name, String value, String text) throws Exception {
    start();

    assertThat(check(name, value).failure()).contains(text).doesNotContain(PASSWORD);
  }

  @ParameterizedTest
  @CsvSource({"consume", "browse"})
  void aMissingPermissionIsNamed(String permission) throws Exception {
    String rule = "(?s)(<security-setting match=\"DLQ\">.*?type=\"%s\" roles=\")justonce,";
    start(port, xml -> xml.replaceFirst(rule.formatted(permission), "$1"));

    assertThat(check().failure()).startsWith("queue DLQ: the user may not " + permission + ".");
  }

  @Test
  void aQueueThatGoesWithItsLastConsumerGetsNoConsumer() throws Exception {
    String rights = "<security-setting match=\"%s\">";
    Queue queue =
        start(
                port,
                xml ->
                    xml.replace(
                        rights.formatted("justonce.orders"), rights.formatted("short-lived")))
            .createQueue(
                QueueConfiguration.of("short-lived")
                    .setRoutingType(RoutingType.ANYCAST)
                    .setAutoCreateAddress(true)
                    .setAutoDelete(true));

    assertThat(check("messages.orders-queue", "short-lived").passed())
        .contains("warning  queue short-lived");
    assertThat(queue.getConsumerRemovedTimestamp()).isEqualTo(-1);
  }

  @Test
  void aSubscriptionWithoutGroupBucketsGetsARemedyThatKeepsItsSelector() throws Exception {
    ActiveMQServer broker = start();
    Queue shop =
        broker.createQueue(
            QueueConfiguration.of("shop")
                .setAddress("justonce.order-events")
                .setRoutingType(RoutingType.MULTICAST)
                .setFilterString("tenant = 'globex'")
                .setGroupBuckets(-1));

    String warning = check().lines("warning").getFirst();
    assertThat(warning).startsWith("subscription shop");
    broker.getActiveMQServerControl().updateQueue(warning.substring(warning.indexOf('{')));

    assertThat(shop.getGroupBuckets()).isEqualTo(1024);
    assertThat(shop.getFilter().getFilterString().toString()).isEqualTo("tenant = 'globex'");
    assertThat(check().passed()).doesNotContain("warning");
  }

  @Test
  void aQueueThatTakesNoMoreConsumersPasses() throws Exception {
    start().locateQueue("justonce.orders").setMaxConsumer(0);

    assertThat(check().passed()).contains("ok       queue justonce.orders");
  }

  /** A passive backup does not listen. */
  @Test
  void aPairNeedsExactlyOneActiveBroker() throws Exception {
    int otherPort = Ports.free();
    String pair = "127.0.0.1:" + otherPort + ",127.0.0.1";
    assertThat(check("broker.host", pair).lines("FAILED")).hasSize(2);

    start();
    assertThat(check("broker.host", pair).passed())
        .contains(otherPort + ": no connection, which is normal", "queue DLQ");
    assertThat(check("broker.host", pair, "broker.password", "wrong").failure())
        .contains("rejects the login");

    start(otherPort, UnaryOperator.identity());
    assertThat(check("broker.host", pair).failure()).contains("it is active too");
  }

  @Test
  @Timeout(120)
  void aBrokerThatHangsFails() throws IOException {
    try (ServerSocket hanging = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      CheckRun run = check("broker.port", "" + hanging.getLocalPort());

      assertThat(run.failure()).contains("no connection");
      assertThat(run.lines("skipped")).contains("queues: correct the broker first");
    }
  }
}
