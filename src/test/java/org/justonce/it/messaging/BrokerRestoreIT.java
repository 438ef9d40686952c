package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.it.rig.PaymentQueue.RESULTS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.BrokerPair;
import org.justonce.it.rig.Machine;
import org.justonce.it.rig.Manual;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.ZooKeeper;

/** Runs the manual's commands that set up, back up and restore a pair of Artemis brokers. */
@Tag("proof")
@Tag("not-per-server")
class BrokerRestoreIT {

  private static final String PAGE = "run/broker.md";
  private static final String UNIT = "justonce-broker";

  @ParameterizedTest
  @ValueSource(strings = {"replication", "shared-store"})
  void bothBrokersHaveTheRestoredMessagesAndThoseConfirmedAfterTheRestore(String policy)
      throws IOException {
    List<String> blocks = Manual.commands(PAGE, "## Backup and restore of a pair");
    assertThat(blocks).hasSize(5);
    String stop = blocks.get(0);
    String backUp = blocks.get(1);
    String restore = blocks.get(2);
    String clearReplica = blocks.get(3);
    String start = blocks.get(4);
    try (ZooKeeper quorum = new ZooKeeper();
        Machine mq1 = new Machine();
        Machine mq2 = new Machine()) {
      install(mq1, policy + "-primary", quorum, mq2);
      install(mq2, policy + "-backup", quorum, mq1);
      mq1.replace("mq1:61616", "127.0.0.1:" + mq1.brokerPort());
      mq1.replace("mq2:61616", "127.0.0.1:" + mq2.brokerPort());
      if (policy.equals("shared-store")) {
        Path data = mq2.path("opt/justonce/broker/data");
        Files.delete(data);
        Files.createSymbolicLink(data, mq1.path("opt/justonce/broker/data"));
      }
      mq1.enable(UNIT);
      mq1.sendMessages(RESULTS, 1);
      startBackupBroker(mq2, start);

      mq2.run(stop);
      mq1.run(stop + backUp);
      mq1.awaitBroker();
      startBackupBroker(mq2, start);
      mq1.sendMessages(RESULTS, 10);
      assertThat(mq1.messageCount(RESULTS)).isEqualTo(11);

      // An operator who forgets to stop mq2 loses nothing.
      mq1.crash(UNIT);
      mq2.awaitBroker();
      assertThat(mq1.paste(restore).output()).contains("NOT STOPPED");
      mq2.paste(clearReplica);
      assertThat(mq2.path("opt/justonce/broker/data/journal")).isNotEmptyDirectory();
      assertThat(mq2.messageCount(RESULTS)).isEqualTo(11);

      mq2.run(stop);
      mq1.run(stop + restore);
      mq2.run(clearReplica);
      assertThat(mq1.messageCount(RESULTS)).isOne();
      startBackupBroker(mq2, start);

      mq1.sendMessages(RESULTS, 2);
      mq1.crash(UNIT);
      assertThat(mq2.messageCount(RESULTS)).isEqualTo(3);
    }
  }

  private static void install(Machine machine, String policy, ZooKeeper quorum, Machine other)
      throws IOException {
    machine.createBroker();
    machine.set("POLICY", policy);
    machine.set("SELF", "127.0.0.1:" + machine.brokerPort());
    machine.set("OTHER", "127.0.0.1:" + other.brokerPort());
    machine.set("TLS", "sslEnabled=false");
    machine.set("ZOOKEEPER", quorum.address());
    machine.set("PAIR_PASSWORD", ServerSetup.BROKER_PASSWORD);
    machine.runIn(Machine.PROJECT, Manual.block(PAGE, "-Dpair.self"));
    machine.installUnits();
  }

  private static void startBackupBroker(Machine mq2, String commands) throws IOException {
    long before = readyLogCount(mq2);
    mq2.run(commands);
    await("a backup that can take over")
        .atMost(Duration.ofMinutes(3))
        .until(() -> readyLogCount(mq2) > before);
  }

  private static long readyLogCount(Machine mq2) throws IOException {
    Path log = mq2.path("opt/justonce/broker/log/artemis.log");
    return Files.exists(log)
        ? Files.readString(log)
            .lines()
            .filter(line -> line.contains(BrokerPair.BACKUP_READY_LOG_CODE))
            .count()
        : 0;
  }
}
