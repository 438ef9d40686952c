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

/** A primary broker and its backup as the manual configures them, with connectors and TLS. */
public final class BrokerPair implements AutoCloseable {

  public static final String BACKUP_READY_LOG_CODE = "AMQ221031";

  private static final Duration TAKEOVER_TIMEOUT = Duration.ofMinutes(3);

  /** Small journal files speed up failback, which copies all files and could take minutes. */
  private static final String SMALL_JOURNAL = "<journal-file-size>1048576</journal-file-size>";

  private final Path folder = BrokerProcess.newFolder();
  private final TestCertificate certificate = TestCertificate.create("pair", folder);
  private final boolean sharesStore;
  public final BrokerProcess primary;
  public final BrokerProcess backup;

  /** Starts a pair with a shared store, applying the change to the documented broker.xml. */
  public BrokerPair(UnaryOperator<String> change) throws IOException {
    this(true, role -> change.apply(configuration(sharedStorePolicy(role))));
  }

  private BrokerPair(boolean sharesStore, UnaryOperator<String> configuration) throws IOException {
    this.sharesStore = sharesStore;
    int first = Ports.free();
    int second = Ports.free();
    primary = start("primary", configuration, first, second);
    backup = start("backup", configuration, second, first);
    awaitReplica();
  }

  /** Starts a pair in which each broker has its own store, and waits until they are in sync. */
  public static BrokerPair replicated(ZooKeeper quorum) throws IOException {
    return new BrokerPair(false, role -> configuration(SMALL_JOURNAL + quorum.policy(role)));
  }

  /** Starts a replicated pair in which both brokers can become active (split brain). */
  public static BrokerPair withoutQuorum() throws IOException {
    return new BrokerPair(
        false,
        role -> configuration(replicationPolicy(role).replaceAll("(?s)<manager>.*</manager>", "")));
  }

  /** The documented {@code broker.xml} of one broker of a pair, with this {@code ha-policy}. */
  public static String configuration(String policy) {
    String pair = readExample("broker-pair.xml");
    return readExample("broker.xml")
        .replace("</core>", policy + pair.substring(pair.indexOf("<connectors>")));
  }

  private static String sharedStorePolicy(String role) {
    String pair = readExample("broker-pair.xml");
    return pair.substring(pair.indexOf("<ha-policy>"), pair.indexOf("<connectors>"))
        .replace("primary>", role + ">");
  }

  static String replicationPolicy(String role) {
    String both = readExample("broker-replication.xml");
    return both.substring(both.indexOf("<ha-policy"))
        .replaceAll(
            "(?s)<(%s)>.*</\\1>".formatted(role.equals("primary") ? "backup" : "primary"), "");
  }

  private static String readExample(String name) {
    return UncheckedIo.get(
        () -> Files.readString(BrokerProcess.CONFIGURATION.resolveSibling(name)));
  }

  private BrokerProcess start(
      String role, UnaryOperator<String> configuration, int port, int otherPort)
      throws IOException {
    List<String> options = new ArrayList<>(options(port, otherPort, "?sslEnabled=true"));
    options.addAll(
        List.of(
            "-D" + BrokerMain.ATTEMPTS + "=" + (sharesStore ? 10 : 15),
            "-Dartemis.instance=" + (sharesStore ? folder : folder.resolve(role)),
            "-Djustonce.broker.ssl=true",
            "-Djustonce.broker.keystore=" + certificate.keystore(),
            "-Djustonce.broker.keystore.password=" + TestCertificate.PASSWORD,
            // The connectors that brokers announce name no trust store, so set the JVM's.
            "-Djavax.net.ssl.trustStore=" + certificate.keystore(),
            "-Djavax.net.ssl.trustStorePassword=" + TestCertificate.PASSWORD));
    return BrokerProcess.start(
        Files.writeString(folder.resolve(role + ".xml"), configuration.apply(role)),
        port,
        options,
        "?" + certificate.ofBrokerClients(),
        Optional.empty());
  }

  /** Returns the JVM options that set the variables of {@code broker-pair.xml}. */
  public static List<String> options(int port, int otherPort, String parameters) {
    return List.of(
        "-Dpair.self=tcp://127.0.0.1:" + port + parameters,
        "-Dpair.other=tcp://127.0.0.1:" + otherPort + parameters,
        "-Dpair.password=" + ServerSetup.BROKER_PASSWORD);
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
