package org.justonce.it.rig;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.justonce.fixture.Ports;

/** A primary broker and its backup as the manual configures them, with connectors and TLS. */
public final class BrokerPair implements AutoCloseable {

  public static final String BACKUP_READY_LOG_CODE = "AMQ221031";

  private static final Duration TAKEOVER_TIMEOUT = Duration.ofMinutes(3);

  /** Small journal files speed up failback, which copies all files and could take minutes. */
  private static final String SMALL_JOURNAL = "-Dbrokerconfig.journalFileSize=1048576";

  private final Path folder = BrokerProcess.newFolder();
  private final TestCertificate certificate = TestCertificate.create("pair", folder);
  private final boolean sharesStore;
  public final BrokerProcess primary;
  public final BrokerProcess backup;

  /** Starts a pair with a shared store, applying the change to the documented broker.xml. */
  public BrokerPair(UnaryOperator<String> change) throws IOException {
    this("shared-store", change, List.of());
  }

  private BrokerPair(String policy, UnaryOperator<String> change, List<String> options)
      throws IOException {
    this.sharesStore = policy.equals("shared-store");
    int first = Ports.free();
    int second = Ports.free();
    primary = start(copyExamples(policy + "-primary", change), options, first, second);
    backup = start(copyExamples(policy + "-backup", change), options, second, first);
    awaitReplica();
  }

  /** Starts a pair in which each broker has its own store, and waits until they are in sync. */
  public static BrokerPair replicated(ZooKeeper quorum) throws IOException {
    return new BrokerPair(
        "replication",
        UnaryOperator.identity(),
        List.of(SMALL_JOURNAL, "-Dpair.zookeeper=" + quorum.address()));
  }

  /** Starts a replicated pair in which both brokers can become active (split brain). */
  public static BrokerPair withoutQuorum() throws IOException {
    return new BrokerPair(
        "replication", file -> file.replaceAll("(?s)<manager>.*</manager>", ""), List.of());
  }

  /** Copies a broker's two files as the manual says, and returns their folder. */
  private Path copyExamples(String policy, UnaryOperator<String> change) throws IOException {
    Path etc = Files.createDirectories(folder.resolve(policy).resolve("etc"));
    Files.writeString(etc.resolve("broker.xml"), change.apply(readExample("broker.xml")));
    Files.writeString(etc.resolve("ha-policy.xml"), change.apply(readExample(policy + ".xml")));
    return etc;
  }

  private static String readExample(String name) throws IOException {
    return Files.readString(BrokerProcess.CONFIGURATION.resolveSibling("pair").resolve(name));
  }

  private BrokerProcess start(Path etc, List<String> policyOptions, int port, int otherPort) {
    List<String> options = new ArrayList<>(policyOptions);
    options.addAll(
        List.of(
            "-Dpair.self=tcp://127.0.0.1:" + port + "?sslEnabled=true",
            "-Dpair.other=tcp://127.0.0.1:" + otherPort + "?sslEnabled=true",
            "-Dpair.password=" + ServerSetup.BROKER_PASSWORD,
            "-D" + BrokerMain.ATTEMPTS + "=" + (sharesStore ? 10 : 15),
            "-Dartemis.instance=" + (sharesStore ? folder : etc.getParent()),
            "-Dartemis.instance.etc=" + etc,
            "-Djustonce.broker.ssl=true",
            "-Djustonce.broker.keystore=" + certificate.keystore(),
            "-Djustonce.broker.keystore.password=" + TestCertificate.PASSWORD,
            // The connectors that brokers announce name no trust store, so set the JVM's.
            "-Djavax.net.ssl.trustStore=" + certificate.keystore(),
            "-Djavax.net.ssl.trustStorePassword=" + TestCertificate.PASSWORD));
    return BrokerProcess.start(
        etc.resolve("broker.xml"),
        port,
        options,
        "?" + certificate.ofBrokerClients(),
        Optional.empty());
  }

  public ServerSetup applyTo(ServerSetup setup) {
    return setup
        .withBroker("remote")
        .without("justonce.broker.acceptor")
        .with(
            "justonce.broker.host",
            "127.0.0.1:%d,127.0.0.1:%d".formatted(primary.port(), backup.port()))
        .with("justonce.broker.connection-parameters", certificate.ofBrokerClients());
  }

  /** The URL with which a client connects to whichever broker is active. */
  public String url() {
    return "(%s,%s)?callTimeout=5000".formatted(primary.url(), backup.url());
  }

  /** Kills the primary, and waits until the backup is active. */
  public void killPrimary() {
    primary.kill();
    awaitActive(backup.url());
  }

  /** Freezes the primary, and waits until the backup is active. Needs a replicated pair. */
  public void freezePrimary() {
    primary.pause();
    awaitActive(backup.url());
  }

  /** Resumes a frozen primary, waits until it shuts itself down, and then fails back to it. */
  public void thawAndFailBack() {
    primary.resume();
    await("the primary has shut itself down").until(primary::hasShutDown);
    failBack();
  }

  /** Restarts the primary, and waits until it is active and the backup could take over again. */
  public void failBack() {
    primary.kill();
    primary.restart();
    awaitActive(primary.url());
    if (!sharesStore) {
      // The backup's JVM may exit during a failback. A service manager would restart it too.
      backup.kill();
      backup.restart();
    }
    awaitReplica();
  }

  private void awaitReplica() {
    if (!sharesStore) {
      await("the backup is in sync")
          .atMost(TAKEOVER_TIMEOUT)
          .until(() -> backup.log().contains(BACKUP_READY_LOG_CODE));
    }
  }

  public static void awaitActive(String url) {
    await("an active broker")
        .atMost(TAKEOVER_TIMEOUT)
        .pollInterval(Duration.ofMillis(500))
        .ignoreExceptions()
        .untilAsserted(() -> BrokerWatch.at(url).close());
  }

  @Override
  public void close() {
    backup.close();
    primary.close();
  }
}
