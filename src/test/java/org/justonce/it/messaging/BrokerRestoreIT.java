package org.justonce.it.messaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.it.rig.BrokerPair;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.BrokerWatch;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.Ports;
import org.justonce.it.rig.ZooKeeper;

/** Runs the manual's backup and restore commands on a replicated pair of Artemis brokers. */
@Tag("proof")
@Tag("not-per-server")
class BrokerRestoreIT {

  private final int primaryPort = Ports.free();
  private final int backupPort = Ports.free();
  private final Map<String, Path> brokerFolders = new HashMap<>();

  @TempDir private Path archiveFolder;

  @Test
  void bothBrokersHaveTheRestoredMessagesAndNoLaterOnes() throws Exception {
    List<String> scripts = backupAndRestoreScripts();
    try (ZooKeeper quorum = new ZooKeeper()) {
      createBroker("mq1", quorum.policy("primary"), primaryPort, backupPort);
      createBroker("mq2", quorum.policy("backup"), backupPort, primaryPort);
      runUntilInSync(
          """
          # on mq1
          $BROKER/bin/artemis-service start
          # on mq2
          $BROKER/bin/artemis-service start
          """);
      send("before the backup", 1);
      runUntilInSync(scripts.get(0));
      send("after the backup", 2);
      assertThat(messageCountAt(primaryPort)).isEqualTo(3);

      runUntilInSync(scripts.get(1));

      assertThat(messageCountAt(primaryPort)).isOne();
      process("mq1").orElseThrow().destroyForcibly();
      assertThat(messageCountAt(backupPort)).isOne();
    } finally {
      for (String host : brokerFolders.keySet()) {
        process(host).ifPresent(ProcessHandle::destroyForcibly);
      }
    }
  }

  private static List<String> backupAndRestoreScripts() throws IOException {
    String manual = Files.readString(Path.of("src/docs/broker.md"));
    return Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL)
        .matcher(manual.substring(manual.indexOf("## Backup and restore of a pair")))
        .results()
        .map(block -> block.group(1))
        .toList();
  }

  private void createBroker(String host, String policy, int port, int peerPort) throws IOException {
    List<String> options = new ArrayList<>(BrokerPair.options(port, peerPort, ""));
    options.add("-Djustonce.broker.port=" + port);
    brokerFolders.put(
        host, BrokerProcess.createDistribution(BrokerPair.configuration(policy), options));
  }

  private void runUntilInSync(String script) throws IOException, InterruptedException {
    long before = replicaReadyLogCount();
    ProcessBuilder shell =
        new ProcessBuilder("bash", "-ec", script.replaceAll("# on (mq.)", "BROKER=\\$$1"))
            .directory(archiveFolder.toFile())
            .redirectErrorStream(true);
    brokerFolders.forEach((host, folder) -> shell.environment().put(host, folder.toString()));
    shell.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = shell.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    await("replication").atMost(Duration.ofMinutes(3)).until(() -> replicaReadyLogCount() > before);
  }

  private long replicaReadyLogCount() throws IOException {
    Path log = brokerFolders.get("mq2").resolve("log/artemis.log");
    return Files.exists(log)
        ? Files.readString(log)
            .lines()
            .filter(line -> line.contains(BrokerPair.BACKUP_READY_LOG_CODE))
            .count()
        : 0;
  }

  private Optional<ProcessHandle> process(String host) throws IOException {
    Path pidFile = brokerFolders.get(host).resolve("data/artemis.pid");
    return Files.exists(pidFile)
        ? ProcessHandle.of(Long.parseLong(Files.readString(pidFile).strip()))
        : Optional.empty();
  }

  private void send(String text, int times) {
    try (PaymentQueue queue = PaymentQueue.at(awaitActive(primaryPort))) {
      for (int i = 0; i < times; i++) {
        queue.send(text + i, text);
      }
    }
  }

  private static long messageCountAt(int port) {
    try (BrokerWatch broker = BrokerWatch.at(awaitActive(port))) {
      return broker.messages(PaymentQueue.RESULTS);
    }
  }

  private static String awaitActive(int port) {
    String url = "tcp://127.0.0.1:" + port;
    BrokerPair.awaitActive(url);
    return url;
  }
}
