package org.justonce.it.rig;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A primary and its backup as the manual configures them: shared store, static connectors, TLS. */
public final class BrokerPair implements AutoCloseable {
  private final Path folder = BrokerProcess.newFolder();
  private final TestCertificate certificate = TestCertificate.create("pair", folder);
  public final BrokerProcess primary;
  public final BrokerProcess backup;

  /** With a change of the documented {@code broker.xml}. */
  public BrokerPair(UnaryOperator<String> change) throws IOException {
    int first = Ports.free();
    int second = Ports.free();
    String common = change.apply(Files.readString(BrokerProcess.CONFIGURATION));
    primary = start("primary", common, first, second);
    backup = start("backup", common, second, first);
  }

  private BrokerProcess start(String role, String common, int port, int other) throws IOException {
    String pair = Files.readString(BrokerProcess.CONFIGURATION.resolveSibling("broker-pair.xml"));
    Path configuration =
        Files.writeString(
            folder.resolve(role + ".xml"),
            common.replace(
                "</core>",
                pair.substring(pair.indexOf("<ha-policy>")).replace("primary>", role + ">")));
    return BrokerProcess.start(
        configuration,
        port,
        List.of(
            "-D" + BrokerMain.ATTEMPTS + "=10",
            "-Dartemis.instance=" + folder,
            "-Djustonce.broker.ssl=true",
            "-Djustonce.broker.keystore=" + certificate.keystore(),
            "-Djustonce.broker.keystore.password=" + TestCertificate.PASSWORD,
            // what they announce to clients is of no use without their own trust store
            "-Djavax.net.ssl.trustStore=" + certificate.keystore(),
            "-Djavax.net.ssl.trustStorePassword=" + TestCertificate.PASSWORD,
            "-Dpair.self=tcp://127.0.0.1:" + port + "?sslEnabled=true",
            "-Dpair.other=tcp://127.0.0.1:" + other + "?sslEnabled=true",
            "-Dpair.password=" + ServerSetup.BROKER_PASSWORD),
        "?" + certificate.ofBrokerClients(),
        Optional.empty());
  }

  /** The setup with this as its broker. */
  public ServerSetup brokerOf(ServerSetup setup) {
    return setup
        .withBroker("remote")
        .without("justonce.broker.acceptor")
        .with(
            "justonce.broker.host",
            "127.0.0.1:%d,127.0.0.1:%d".formatted(primary.port(), backup.port()))
        .with("justonce.broker.connection-parameters", certificate.ofBrokerClients());
  }

  /** For a client that takes whichever is active. */
  public String url() {
    return "(%s,%s)?callTimeout=5000".formatted(primary.url(), backup.url());
  }

  /** Returns when the backup serves. */
  public void killPrimary() {
    primary.kill();
    awaitActive(backup);
  }

  /** Returns when the primary serves again. */
  public void failBack() {
    primary.restart();
    awaitActive(primary);
  }

  private static void awaitActive(BrokerProcess broker) {
    await("an active broker")
        .ignoreExceptions()
        .untilAsserted(() -> BrokerWatch.at(broker.url()).close());
  }

  @Override
  public void close() {
    backup.close();
    primary.close();
  }
}
