package org.justonce.it.servers;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.BrokerPair;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestBed;

/** Runs the server jar's {@code check} command against PostgreSQL and stand-alone brokers. */
@OwnServers
@Tag("not-per-server")
@Tag("proof")
class CheckIT {

  private static final String ALL_ROWS =
      """
      SELECT tablename || query_to_xml(format('SELECT xmin, * FROM %I', tablename), true, false, '')
      FROM pg_tables WHERE schemaname = 'public' ORDER BY 1""";

  @TempDir private Path folder;
  @TempDir private Path temporaryFiles;

  private Map<String, String> environment(PostgresDatabase database, BrokerProcess broker) {
    Map<String, String> variables = PackagedServer.environmentFor(database);
    variables.put("JUSTONCE_HTTP_PORT", String.valueOf(Ports.free()));
    variables.put("JUSTONCE_BROKER_PORT", String.valueOf(broker.port()));
    variables.put("JUSTONCE_BROKER_USER", ServerSetup.BROKER_USER);
    variables.put("JUSTONCE_BROKER_PASSWORD", ServerSetup.BROKER_PASSWORD);
    return variables;
  }

  /** Asserts the exit status, and that the command prints only its report and leaves no file. */
  private String check(int status, Map<String, String> variables) throws IOException {
    variables.put("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + temporaryFiles);
    try (PackagedServer command = new PackagedServer(folder, variables, "check")) {
      variables.remove("JAVA_TOOL_OPTIONS");
      int actualStatus = command.awaitExit();
      String output = String.join("\n", command.outputLines());
      assertThat(Files.readAllLines(command.stderrFile()))
          .allMatch(line -> line.startsWith("Picked up JAVA_TOOL_OPTIONS"));
      assertThat(actualStatus).as(output).isEqualTo(status);
      assertThat(output).doesNotContain(PostgresDatabase.PASSWORD, ServerSetup.BROKER_PASSWORD);
      assertThat(temporaryFiles).isEmptyDirectory();
      return output;
    }
  }

  /** Each file of the working folder with its last change, except the captured output. */
  private List<String> files() throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .skip(1)
          .filter(file -> !file.getFileName().toString().startsWith("output"))
          .map(file -> file + " " + file.toFile().lastModified())
          .sorted()
          .toList();
    }
  }

  @Test
  void itPassesBeforeBesideAndAfterANodeAndChangesNothing(TestBed bed) throws Exception {
    PostgresDatabase database = bed.postgres().create("checked");
    try (BrokerProcess broker = BrokerProcess.startDistribution();
        ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(broker.url());
        JMSContext jms =
            factory.createContext(ServerSetup.BROKER_USER, ServerSetup.BROKER_PASSWORD)) {
      Map<String, String> variables = environment(database, broker);
      jms.createProducer().send(jms.createQueue("justonce.orders"), "waiting");
      String brokerLog = broker.log();

      assertThat(check(0, variables))
          .contains("no tables yet", "messages: 1")
          .doesNotContain("warning", "skipped");

      assertThat(files()).isEmpty();
      assertThat(database.rows().run(ALL_ROWS)).isEmpty();
      assertThat(broker.log()).isEqualTo(brokerLog);
      try (var consumer = jms.createConsumer(jms.createQueue("justonce.orders"))) {
        Message waiting = consumer.receive(60_000);
        assertThat(waiting.getBody(String.class)).isEqualTo("waiting");
        assertThat(waiting.getIntProperty("JMSXDeliveryCount")).isEqualTo(1);
      }

      try (PackagedServer node = new PackagedServer(folder, variables)) {
        node.awaitReady();
        assertThat(check(0, variables))
            .contains(", 0 pending")
            .doesNotContain("warning", "skipped");
      }

      List<String> files = files();
      List<String> rows = database.rows().run(ALL_ROWS);
      check(0, variables);
      assertThat(files()).isEqualTo(files);
      assertThat(database.rows().run(ALL_ROWS)).isNotEmpty().isEqualTo(rows);
    }
  }

  @Test
  void itReportsEachProblemAndAcceptsAPassiveBackup(TestBed bed) throws IOException {
    try (BrokerPair pair = new BrokerPair(UnaryOperator.identity())) {
      Map<String, String> variables =
          environment(bed.postgres().create("checked_too"), pair.primary);
      variables.put("JUSTONCE_BROKER_HOST", "127.0.0.1:" + pair.backup.port() + ",127.0.0.1");
      variables.put("JUSTONCE_BROKER_CONNECTION_PARAMETERS", pair.primary.url().split("\\?", 2)[1]);
      variables.put("JUSTONCE_PAYMENT_PROVIDERS_STRIPE_API_KEY", "sk_test_1");
      variables.put("JUSTONCE_PAYMENT_PROVIDERS_STRIPE_WEBHOOK_SECRETS", "whsec_1");
      variables.put("JUSTONCE_OIDC_ISSUER", "https://127.0.0.1:" + Ports.free());
      variables.put("JUSTONCE_OIDC_CLIENT_ID", "justonce");
      variables.put("JUSTONCE_OIDC_CLIENT_SECRET", PostgresDatabase.PASSWORD);
      variables.put("JUSTONCE_OIDC_GROUPS", "staff=ops");
      variables.put("JUSTONCE_GATEWAY_ROUTES_SHOP_URL", "http://127.0.0.1:" + Ports.free());
      variables.put("JUSTONCE_GATEWAY_STORE", "redis");
      variables.put("JUSTONCE_GATEWAY_REDIS_URL", "redis://127.0.0.1:" + Ports.free());
      assertThat(check(0, variables)).contains("passive backup", "stripe is in test mode");

      variables.put("JUSTONCE_OIDC_GROUPS", "staff=boss");
      variables.put("JUSTONCE_DB_NAME", "misspelt");
      variables.put("JUSTONCE_MESSAGES_ORDERS_QUEUE", "misspelt");
      assertThat(check(1, variables))
          .contains(
              "FAILED   sign-on",
              "FAILED   database",
              "skipped  migrations",
              "FAILED   queue misspelt")
          .endsWith("Failed checks: 3");
    }
  }
}
