package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.it.rig.PaymentQueue.RESULTS;

import jakarta.jms.JMSException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.BuildOutput;
import org.justonce.it.rig.Machine;
import org.justonce.it.rig.Manual;
import org.justonce.it.rig.Maven;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.servers.ComposeFile;

/** Backs up and restores each installation on one machine, as src/docs/run/backup.md says. */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
class InstallationBackupIT {

  private static final String PAGE = "run/backup.md";
  private static final String GUIDE = "run/install.md";
  private static final String SERVER = "justonce";

  private Machine machine;
  private String settingsFile = "/opt/justonce/justonce.env";

  @BeforeEach
  void createMachine() throws IOException {
    machine = new Machine();
  }

  @AfterEach
  void stop() throws IOException {
    machine.close();
  }

  @Test
  void theInstallGuidesServerDatabaseAndBrokerAreRestored() throws IOException, JMSException {
    try (PostgresProcess postgres = startPostgres("installation")) {
      Rows rows = postgres.createDatabase("justonce").rows();
      machine.createBroker();
      machine.runIn(Machine.PROJECT, "umask 077\n" + Manual.block(GUIDE, "cat > justonce.env"));
      machine.addSettings(
          "JUSTONCE_DB_PORT=" + postgres.port(), "JUSTONCE_BROKER_PORT=" + machine.brokerPort());
      machine.installUnits();
      machine.run(Manual.block(GUIDE, "enable --now"));
      machine.awaitServer(SERVER);
      addProduct("before");
      addWaitingMessages(1);
      rows.run("REVOKE TEMPORARY ON DATABASE justonce FROM PUBLIC");

      run("data > broker.tar.gz", "> settings.tar.gz", "pg_dump --format=custom justonce");
      addProduct("after");
      addWaitingMessages(2);
      machine.run("rm -r /opt/justonce/{justonce.env,broker/etc}");
      run("< settings.tar.gz", "systemctl stop justonce &&", "-xz < broker.tar.gz", "RENAME TO");
      assertThat(rows.run("SELECT 1 WHERE has_database_privilege('public', 'justonce', 'TEMP')"))
          .as("the database's grants are restored")
          .isEmpty();
      assertThat(rows.run("SELECT 1 FROM pg_database WHERE datname ~ '^justonce_\\d+$'"))
          .as("the replaced database is kept")
          .hasSize(1);
      rows.run(announcement());
      machine.enable(SERVER);
      machine.awaitServer(SERVER);

      assertOnlyTheEarlierProductExists();
      assertThat(machine.messageCount(RESULTS)).isOne();
      await("the restore is noticed").until(() -> rows.count("SELECT count(*) FROM recovery") > 0);
    }
  }

  @Test
  void embeddedDataIsRestoredButNotUnderAServerThatStillRuns() throws IOException {
    String backUp = Manual.block(PAGE, "> data.tar.gz");
    String restore = Manual.block(PAGE, "< data.tar.gz");
    Files.copy(BuildOutput.serverJar(), machine.path("opt/justonce/justonce-server.jar"));
    machine.addSettings("JUSTONCE_BOOTSTRAP_OPS_KEY=$(openssl rand -hex 32)");
    machine.installUnits();
    machine.run("cp /etc/systemd/system/{justonce,own}.service; systemctl start own");
    machine.awaitServer("own");
    machine.run("tar -czf data.tar.gz --files-from=/dev/null");
    for (String block :
        List.of(backUp, restore, Manual.block(PAGE, "systemctl stop justonce &&"))) {
      Machine.Result result = machine.paste(block);
      assertThat(result.output()).contains("NOT STOPPED");
      assertThat(result.status()).isNotZero();
    }
    addProduct("before");
    machine.run("systemctl stop own");

    machine.run(backUp);
    machine.awaitServer(SERVER);
    addProduct("after");
    machine.run(restore);
    machine.enable(SERVER);
    machine.awaitServer(SERVER);

    assertOnlyTheEarlierProductExists();
  }

  @Test
  void theVolumesOfDockerComposeAreRestored() throws IOException, JMSException {
    List<String> blocks = Manual.commands(PAGE, "## Docker Compose");
    Path project = machine.path("justonce-compose");
    try (PostgresProcess postgres = startPostgres("compose")) {
      postgres.createDatabase("justonce");
      setUpCompose(project, postgres.port());
      machine.set("BACKUP", machine.path("backup/first day").toString());
      machine.runIn(project, "docker compose up --wait");
      machine.awaitServer(SERVER);
      addProduct("before");
      addWaitingMessages(1);

      machine.runIn(project, blocks.get(0));
      addProduct("after");
      addWaitingMessages(2);
      machine.run("systemctl stop artemis");
      try (ServerSocket otherBroker =
          new ServerSocket(machine.brokerPort(), 10, InetAddress.getLoopbackAddress())) {
        assertThat(machine.paste(project, blocks.get(1)).output())
            .as("with a broker on %s", otherBroker)
            .contains("NOT STOPPED");
      }
      assertThat(machine.run("psql -U postgres -c 'TABLE product' justonce")).contains("after");
      machine.run("systemctl start artemis");
      assertThat(machine.messageCount(RESULTS)).isEqualTo(3);
      machine.runIn(project, blocks.get(1));
      machine.awaitServer(SERVER);

      assertOnlyTheEarlierProductExists();
      assertThat(machine.messageCount(RESULTS)).isOne();
      addWaitingMessages(1);
      machine.crash("artemis");
      machine.runIn(project, "docker compose start artemis");
      assertThat(machine.messageCount(RESULTS)).isEqualTo(2);
      assertThat(machine.run("tar -tzf \"$BACKUP/settings.tar.gz\"").lines())
          .contains(".env", "justonce.env", "broker.xml", "proxy.xml");
    }
  }

  /** Runs the manual's setup, and turns the broker and the node into units. */
  private void setUpCompose(Path project, int databasePort) throws IOException {
    machine.runIn(
        Machine.PROJECT,
        Manual.block("run/containers.md", "docker compose up")
            .replace("../justonce-compose", project.toString())
            .replaceAll("docker compose up.*", ""));
    machine.runIn(
        project,
        "sed -i '/^JUSTONCE_BROKER/s/=.*/=%s/' .env".formatted(ServerSetup.BROKER_PASSWORD));
    settingsFile = project.resolve("justonce.env").toString();
    ComposeFile compose = new ComposeFile(project);

    Path container = machine.path("artemis");
    List<String> brokerCommand = compose.prepareBroker(container);
    addUnit(
        "artemis",
        container.resolve("var/lib/artemis-instance"),
        compose.brokerEnvironment(machine.brokerPort()),
        brokerCommand);

    Map<String, String> node = compose.environment(SERVER);
    node.putAll(
        Map.of(
            "JUSTONCE_DB_HOST",
            "127.0.0.1",
            "JUSTONCE_DB_PORT",
            String.valueOf(databasePort),
            "JUSTONCE_BROKER_HOST",
            "127.0.0.1",
            "JUSTONCE_BROKER_PORT",
            String.valueOf(machine.brokerPort()),
            "JUSTONCE_HTTP_PORT",
            String.valueOf(machine.httpPort()),
            "JVM_ARGS",
            Maven.FAST_JVM_OPTIONS));
    addUnit(
        SERVER,
        Files.createDirectory(machine.path(SERVER)),
        node,
        List.of("java", "-jar", project.resolve("justonce-server.jar").toString()));
  }

  private void addUnit(String name, Path folder, Map<String, String> variables, List<String> words)
      throws IOException {
    String assignments =
        variables.entrySet().stream()
            .map(variable -> "'%s=%s'".formatted(variable.getKey(), variable.getValue()))
            .collect(Collectors.joining(" "));
    Path script =
        Files.writeString(
            machine.path("run/" + name + ".sh"),
            "exec env %s '%s'".formatted(assignments, String.join("' '", words)));
    Files.writeString(
        machine.path("etc/systemd/system/" + name + ".service"),
        "WorkingDirectory=%s\nExecStart=bash %s\n".formatted(folder, script));
  }

  private PostgresProcess startPostgres(String name) {
    PostgresProcess postgres =
        PostgresProcess.start(Path.of(PatroniAccount.POSTGRES_BIN), name, Optional.empty());
    machine.usePostgres(PatroniAccount.POSTGRES_BIN, postgres.port());
    return postgres;
  }

  /** Runs the blocks that contain these texts. */
  private void run(String... texts) throws IOException {
    for (String text : texts) {
      machine.run(Manual.block(PAGE, text));
    }
  }

  private static String announcement() throws IOException {
    return Pattern.compile("```sql\n(.*);\n")
        .matcher(Files.readString(Manual.page(PAGE)))
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  /** Their delivery is delayed, so that the node does not take them. */
  private void addWaitingMessages(int count) throws JMSException {
    try (PaymentQueue queue = PaymentQueue.at(machine.awaitBroker())) {
      for (int i = 0; i < count; i++) {
        queue.send(
            jms -> jms.createTextMessage("{}"),
            producer -> producer.setDeliveryDelay(Duration.ofDays(1).toMillis()));
      }
    }
  }

  private void addProduct(String sku) throws IOException {
    String product =
        "{\"name\":\"Tea\",\"currency\":\"EUR\",\"priceMinor\":1,\"trackStock\":false}";
    assertThat(call(sku, "-X PUT -H 'Content-Type: application/json' -d '" + product + "'"))
        .isEqualTo("201");
  }

  private void assertOnlyTheEarlierProductExists() throws IOException {
    assertThat(call("before", "")).isEqualTo("200");
    assertThat(call("after", "")).isEqualTo("404");
  }

  /** Returns the response's status. */
  private String call(String sku, String curlOptions) throws IOException {
    return machine.run(
        """
        . %s
        curl -s -o /dev/null -w '%%{http_code}' -H "Authorization: Bearer $JUSTONCE_BOOTSTRAP_OPS_KEY" \
          %s 127.0.0.1:%d/api/v1/products/%s"""
            .formatted(settingsFile, curlOptions, machine.httpPort(), sku));
  }
}
