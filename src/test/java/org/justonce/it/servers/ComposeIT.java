package org.justonce.it.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.fixture.JdbcRows;
import org.justonce.fixture.Ports;
import org.justonce.fixture.ProcessEnd;
import org.justonce.fixture.Rows;
import org.justonce.fixture.UncheckedIo;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Manual;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.Postgres;
import org.justonce.it.rig.Settlement;

/**
 * Runs the settings, files and health checks of the manual's {@code compose.yaml} on plain
 * processes. A folder stands for each container, and a port on loopback for each host name.
 */
@OwnServers
@Tag("not-per-server")
@Tag("proof")
class ComposeIT {

  private final Map<String, Integer> ports =
      new HashMap<>(
          Map.of("postgres", Ports.free(), "artemis", Ports.free(), "justonce", Ports.free()));

  @TempDir private Path folder;

  @Test
  void theServicesBecomeHealthyAndAnOrderIsPaidByMessage() throws Exception {
    Path project = runTheManualsCommands();
    ComposeFile compose = new ComposeFile(project);
    assertThat(ports.keySet()).noneMatch(service -> isHealthy(compose, service));
    try (EmbeddedPostgres postgres =
        Postgres.durable()
            .setPort(ports.get("postgres"))
            .setPGStartupWait(AppServer.START)
            .start()) {
      initializeDatabase(compose, new JdbcRows(postgres.getPostgresDatabase()));
      assertThat(isHealthy(compose, "postgres")).isTrue();
      ProcessEnd.kill(startBroker(compose));

      // A password that is changed later must reach the broker that exists.
      Manual.run("sed -i 's/^GATEWAY_PASSWORD=/&new/' .env", project, Map.of());
      ComposeFile changed = new ComposeFile(project);
      Process broker = startBroker(changed);
      try (PackagedServer node = startNode(changed)) {
        node.awaitReady();
        ports.put("justonce", node.call("none", "GET", "/", "").uri().getPort());
        await("a healthy node").until(() -> isHealthy(changed, "justonce"));
        assertThat(node.getAsTlsProxy("/admin/index.xhtml").headers().firstValue("Location"))
            .hasValueSatisfying(location -> assertThat(location).startsWith("https://"));
        assertAnOrderIsPaidByMessage(changed, node);
      } finally {
        ProcessEnd.kill(broker);
      }
    }
  }

  private Path runTheManualsCommands() throws IOException {
    Path project = folder.resolve("project");
    String commands =
        Manual.commands("run/containers.md", "## Docker Compose")
            .get(0)
            .replace("../justonce-compose", project.toString())
            .replaceAll("docker compose up.*", "");
    Manual.run(commands, Path.of("."), Map.of());
    return project;
  }

  private boolean isHealthy(ComposeFile compose, String service) {
    List<String> command =
        compose.list(service + "/healthcheck/test").stream()
            .skip(1)
            .map(word -> word.replaceAll("5432|61616|9080", ports.get(service).toString()))
            .toList();
    Process check = UncheckedIo.get(() -> new ProcessBuilder(command).start());
    ProcessEnd.await(check);
    return check.exitValue() == 0;
  }

  private void initializeDatabase(ComposeFile compose, Rows superuser) throws IOException {
    Path container = folder.resolve("postgres");
    compose.mountFiles("postgres", container);
    Files.readAllLines(container.resolve("docker-entrypoint-initdb.d/justonce.sql"))
        .forEach(superuser::run);
    // The image demands a password, while the tests' PostgreSQL would trust everybody.
    Files.writeString(
        Path.of(superuser.run("SELECT current_setting('hba_file')").get(0)),
        "host all postgres all trust\nhost all all all scram-sha-256\n");
    superuser.run("SELECT pg_reload_conf()");
  }

  private Process startBroker(ComposeFile compose) throws IOException {
    Path container = folder.resolve("artemis");
    Path log = container.resolve("output.log");
    ProcessBuilder command =
        new ProcessBuilder(compose.prepareBroker(container))
            .directory(container.resolve("var/lib/artemis-instance").toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    command.environment().putAll(compose.brokerEnvironment(ports.get("artemis")));
    Process broker = command.start();
    await("a healthy broker")
        .atMost(AppServer.START)
        .until(() -> !broker.isAlive() || isHealthy(compose, "artemis"));
    assertThat(broker.isAlive()).as(Files.readString(log)).isTrue();
    return broker;
  }

  private PackagedServer startNode(ComposeFile compose) throws IOException {
    Path container = folder.resolve("justonce");
    compose.mountFiles("justonce", container);
    Map<String, String> variables = compose.environment("justonce");
    for (String prefix : List.of("JUSTONCE_DB", "JUSTONCE_BROKER")) {
      String service = variables.put(prefix + "_HOST", "127.0.0.1");
      variables.put(prefix + "_PORT", ports.get(service).toString());
    }
    variables.put("JUSTONCE_DATA_DIR", container.resolve("data").toString());
    return new PackagedServer(container, variables);
  }

  private void assertAnOrderIsPaidByMessage(ComposeFile compose, PackagedServer node)
      throws Exception {
    String operatorKey = compose.environment("justonce").get("JUSTONCE_BOOTSTRAP_OPS_KEY");
    String product =
        "{\"name\":\"Tea\",\"currency\":\"EUR\",\"priceMinor\":100,\"trackStock\":false}";
    node.callForJson(operatorKey, "PUT", "/api/v1/products/tea", product);
    String shop =
        "{\"client\":\"shop\",\"tenant\":\"acme\",\"roles\":[\"orders\"],\"reason\":\"a test\"}";
    String shopKey =
        node.callForJson(operatorKey, "POST", Api.ADMIN + "/api-keys", shop).getString("key");
    try (var factory = new ActiveMQConnectionFactory("tcp://127.0.0.1:" + ports.get("artemis"));
        JMSContext gateway =
            factory.createContext("gateway", compose.passwords.get("GATEWAY_PASSWORD"));
        JMSContext subscriber =
            factory.createContext("subscriber", compose.passwords.get("SUBSCRIBER_PASSWORD"))) {
      var events =
          subscriber.createSharedDurableConsumer(
              subscriber.createTopic("justonce.order-events"), "shop");
      String order =
          node.callForJson(shopKey, "POST", Api.ORDERS, Api.orderBody("tea", 1)).getString("id");
      gateway
          .createProducer()
          .setProperty("messageId", order)
          .send(gateway.createQueue(PaymentQueue.RESULTS), Settlement.of(order).asEvent());
      await("the event of the payment")
          .until(
              () -> String.valueOf(events.receiveBody(String.class, 500)).contains("order.paid"));
    }
    await("all queues are consumed")
        .until(
            () -> node.call("none", "GET", "/health/ready", "").body(),
            health ->
                health.contains("\"degraded\":false") && !health.contains("\"degraded\":true"));
  }
}
