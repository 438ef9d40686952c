package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.it.rig.BrokerPair;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.BrokerWatch;
import org.justonce.it.rig.Manual;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.Ports;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.ZooKeeper;

/**
 * Runs the manual's commands that set up, back up and restore a replicated pair of Artemis brokers.
 */
@Tag("proof")
@Tag("not-per-server")
class BrokerRestoreIT {

  private final int primaryPort = Ports.free();
  private final int backupPort = Ports.free();
  private final Map<String, Path> brokerFolders = new HashMap<>();

  @TempDir private Path archiveFolder;

  @Test
  void bothBrokersHaveTheRestoredMessagesAndNoLaterOnes() throws Exception {
    List<String> scripts = Manual.commands("run/broker.md", "## Backup and restore of a pair");
    try (ZooKeeper quorum = new ZooKeeper()) {
      createBroker("mq1", "replication-primary", quorum, primaryPort, backupPort);
      createBroker("mq2", "replication-backup", quorum, backupPort, primaryPort);
      awaitReplica(0);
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

  private void createBroker(String host, String policy, ZooKeeper quorum, int port, int peerPort)
      throws IOException {
    Path broker = BrokerProcess.createDistribution(List.of("-Djustonce.broker.port=" + port));
    brokerFolders.put(host, broker);
    Manual.run(
        Manual.commands("run/broker.md", "### Set up the pair").get(1),
        Path.of("."),
        Map.of(
            "BROKER",
            broker.toString(),
            "POLICY",
            policy,
            "SELF",
            "127.0.0.1:" + port,
            "OTHER",
            "127.0.0.1:" + peerPort,
            "TLS",
            "sslEnabled=false",
            "ZOOKEEPER",
            quorum.address(),
            "PAIR_PASSWORD",
            ServerSetup.BROKER_PASSWORD));
  }

  private void runUntilInSync(String script) throws IOException {
    long before = replicaReadyLogCount();
    Map<String, String> variables = new HashMap<>();
    brokerFolders.forEach((host, folder) -> variables.put(host, folder.toString()));
    Manual.run(script.replaceAll("# on (mq.)", "BROKER=\\$$1"), archiveFolder, variables);
    awaitReplica(before);
  }

  private void awaitReplica(long readyLinesBefore) {
    await("replication")
        .atMost(Duration.ofMinutes(3))
        .until(() -> replicaReadyLogCount() > readyLinesBefore);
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
