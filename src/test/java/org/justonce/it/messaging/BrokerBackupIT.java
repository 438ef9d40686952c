package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.it.rig.PaymentQueue.RESULTS;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.Machine;
import org.justonce.it.rig.Manual;
import org.justonce.it.rig.OwnServers;

/** Backs up and restores the install guide's broker with the commands of src/docs/run/backup.md. */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
class BrokerBackupIT {

  private static final String UNIT = "justonce-broker";

  private final String backup = Manual.block("run/backup.md", "data > broker.tar.gz");
  private final String restore = Manual.block("run/backup.md", "-xz < broker.tar.gz");
  private Machine machine;

  @BeforeEach
  void createBroker() throws IOException {
    machine = new Machine();
    machine.createBroker();
  }

  @AfterEach
  void stop() throws IOException {
    machine.close();
  }

  @Test
  void aMessageThatIsConfirmedAfterTheRestoreSurvivesACrash() throws IOException {
    machine.startBrokerByItsScript();
    machine.sendMessages(RESULTS, 1);
    assertThat(machine.paste(Machine.PROJECT, Manual.block("run/install.md", "useradd")).output())
        .contains("NOT STOPPED");
    assertThat(machine.path("etc/systemd/system")).isEmptyDirectory();
    await().until(() -> machine.paste("$BROKER/bin/artemis-service stop").status() == 0);
    startUnit();
    machine.run(backup);
    machine.sendMessages(RESULTS, 10);

    machine.run(restore);

    assertThat(machine.messageCount(RESULTS)).isOne();
    machine.sendMessages(RESULTS, 2);
    assertMessagesSurviveACrashOf(UNIT, 3);
  }

  @Test
  void nothingIsTouchedUnderABrokerOfTheScript() throws IOException {
    machine.run("tar -C $BROKER -czf broker.tar.gz data");
    machine.startBrokerByItsScript();
    assertBothEndWith("Unit justonce-broker.service not loaded");

    machine.runIn(
        Machine.PROJECT,
        """
        cp src/docs/examples/justonce-stopped /usr/local/sbin/
        cp src/docs/examples/justonce-broker.service /etc/systemd/system/""");
    assertBothEndWith("NOT STOPPED: a program listens");

    machine.sendMessages(RESULTS, 1);
    await().until(() -> machine.paste("$BROKER/bin/artemis-service stop").status() == 0);
    startUnit();
    assertThat(machine.messageCount(RESULTS)).isOne();
  }

  @Test
  void nothingIsTouchedUnderABrokerOfAnotherUnitOnAnotherPort() throws IOException {
    machine.run("tar -C $BROKER -czf broker.tar.gz data");
    machine.installUnits();
    machine.run("cp /etc/systemd/system/{justonce-broker,own}.service; systemctl start own");
    machine.sendMessages(RESULTS, 1);
    machine.replace("127.0.0.1:61616", "127.0.0.1:" + Ports.free());

    assertBothEndWith("NOT STOPPED: process");

    machine.sendMessages(RESULTS, 2);
    assertMessagesSurviveACrashOf("own", 3);
  }

  @Test
  void nothingIsTouchedWhileThePortIsOpenEvenIfItsProgramHangs() throws IOException {
    machine.run("tar -C $BROKER -czf broker.tar.gz data");
    machine.installUnits();
    try (ServerSocket listener =
        new ServerSocket(machine.brokerPort(), 1, InetAddress.getLoopbackAddress())) {
      String message = "listens on 127.0.0.1:" + listener.getLocalPort();
      assertBothEndWith(message);
      // The first two checks have filled the backlog, so further connections time out.
      assertBothEndWith(message);
    }
  }

  @Test
  void aDamagedArchiveOrAFailedCopyLeavesTheBrokerRunningWithItsMessages() throws IOException {
    startUnit();
    machine.sendMessages(RESULTS, 1);
    machine.run(backup + "truncate -s -100 broker.tar.gz");

    assertThat(machine.paste(restore).status()).isNotZero();
    assertThat(machine.messageCount(RESULTS)).isOne();

    machine.run("rm broker.tar.gz; mkdir broker.tar.gz");
    assertThat(machine.paste(backup).status()).isNotZero();
    assertThat(machine.messageCount(RESULTS)).isOne();
  }

  @Test
  void aDataFolderThatIsALinkIsCopiedWithItsContentAndALogReaderDoesNotMatter() throws IOException {
    machine.run("mv $BROKER/data /opt/justonce/disk; ln -s ../disk $BROKER/data");
    startUnit();
    machine.sendMessages(RESULTS, 1);
    machine.run("exec 3< $BROKER/log/artemis.log\n" + backup);
    machine.sendMessages(RESULTS, 10);

    machine.run(restore);

    assertThat(machine.messageCount(RESULTS)).isOne();
  }

  private void startUnit() throws IOException {
    machine.installUnits();
    machine.enable(UNIT);
    machine.awaitBroker();
  }

  private void assertBothEndWith(String message) throws IOException {
    String state = "ls -di $BROKER/data*; cksum broker.tar.gz";
    String before = machine.run(state);
    for (String block : List.of(backup, restore)) {
      Machine.Result result = machine.paste(block);
      assertThat(result.output()).contains(message);
      assertThat(result.status()).isNotZero();
      assertThat(machine.run(state)).isEqualTo(before);
      assertThat(machine.path("run/" + UNIT + ".log")).doesNotExist();
    }
  }

  private void assertMessagesSurviveACrashOf(String unit, int count) throws IOException {
    machine.crash(unit);
    machine.enable(UNIT);
    assertThat(machine.messageCount(RESULTS)).isEqualTo(count);
  }
}
