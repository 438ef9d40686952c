package org.justonce.it.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.importer.ZipImporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.fixture.Ports;
import org.justonce.it.archive.refused.AsyncSalesResource;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerFolder;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * Tests that unsafe deployments fail at startup: an operation that the idempotency layer cannot
 * protect, or the public development keys on a server that is reachable from the network.
 *
 * <p>The broker is configured to listen on all interfaces, but no deployment gets far enough to
 * start it.
 */
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnLibertyOnly("its way to deploy")
@Tag("proof")
class UnsafeDeploymentIT {

  private static final String DEVELOPMENT_SECRET = "whsec_anVzdG9uY2UtZGV2ZWxvcG1lbnQtc2VjcmV0LTE=";
  private static final String BROKER_HOST = "0.0.0.0";

  /** An address that no machine has: RFC 5737 reserves it for documentation. */
  private static final String HTTP_HOST = "192.0.2.1";

  private final PostgresDatabase database;
  @AutoClose private final AppServer server;
  private int logOffset;

  UnsafeDeploymentIT(TestBed bed) throws IOException {
    this.database = bed.postgres().create("refused");
    this.server =
        bed.launch(
            ServerSetup.postgres("refused", withAsyncResource(), database)
                .without("justonce.dev-data")
                .with("justonce.broker.acceptor", "tcp://" + BROKER_HOST + ":" + Ports.free()));
  }

  private static Path withAsyncResource() throws IOException {
    Path war =
        Files.createDirectories(ServerFolder.ofTests()).resolve("justonce-with-async-resource.war");
    ShrinkWrap.create(ZipImporter.class, "justonce.war")
        .importFrom(TestArchive.product().toFile())
        .as(WebArchive.class)
        .addClass(AsyncSalesResource.class)
        .as(ZipExporter.class)
        .exportTo(war.toFile(), true);
    return war;
  }

  @BeforeEach
  void awaitServer() {
    await("the server has started, without its application")
        .atMost(AppServer.START)
        .until(() -> server.log().contains("CWWKF0011I"));
    logOffset = server.log().length();
  }

  @AfterEach
  void resetConfiguration() {
    server.configure("");
  }

  @Test
  void anAsynchronousIdempotentOperationFailsTheStartup() {
    String reason =
        AsyncSalesResource.class.getName() + ".sellLater is @Idempotent but answers asynchronously";
    await().atMost(AppServer.START).until(() -> server.log().contains(reason));
    assertNothingIsServed();
  }

  @Test
  void developmentDataFailsTheStartupIfHttpIsExposed() {
    String endpoint =
        "<httpEndpoint id='open' host='%s' httpPort='%d' httpsPort='-1'/>"
            .formatted(HTTP_HOST, Ports.free());
    server.configure(endpoint);
    await("the server tries to bind the address").until(() -> server.log().contains(HTTP_HOST));
    server.configure(endpoint + application("development", "justonce.dev-data", "true"));
    assertStartupFails("development", "The database contains development data", HTTP_HOST);
    assertNothingIsServed();
  }

  @Test
  void leftoverDevelopmentDataFailsTheStartupIfTheBrokerIsExposed() {
    database.migrate(true);
    try {
      server.configure(application("left-over", "justonce.dev-data", "false"));
      assertStartupFails("left-over", "The database contains development data", BROKER_HOST);
      assertNothingIsServed();
    } finally {
      database.rows().run("DROP TABLE development_data_history");
    }
  }

  @Test
  void theDevelopmentWebhookSecretFailsTheStartupIfTheBrokerIsExposed() {
    server.configure(
        application(
            "callbacks", "justonce.payment.providers.demo.webhook-secrets", DEVELOPMENT_SECRET));
    assertStartupFails("callbacks", "the published development secret", BROKER_HOST);
    assertThat(server.log()).doesNotContain(DEVELOPMENT_SECRET);
    assertNothingIsServed();
  }

  /** Returns the server.xml element that deploys the shipped WAR with one setting. */
  private static String application(String name, String setting, String value) {
    return """
        <webApplication id='%1$s' name='%1$s' location='%2$s' contextRoot='/'>
          <appProperties><property name='%3$s' value='%4$s'/></appProperties>
        </webApplication>"""
        .formatted(name, TestArchive.product().toAbsolutePath(), setting, value);
  }

  private void assertStartupFails(String name, String reason, String host) {
    await(name)
        .atMost(AppServer.START)
        .until(() -> server.log().contains("while starting the application " + name + "."));
    assertThat(server.log().substring(logOffset))
        .contains(reason, "but the server listens on '" + host + "'");
  }

  private void assertNothingIsServed() {
    assertThat(server.isServing()).isFalse();
    assertThat(server.status("/health/ready")).isEqualTo(503);
    for (String path : List.of(Api.ORDERS, "/problems/")) {
      await(path).until(() -> server.status(path) == 503);
    }
    int brokerPort = URI.create(server.setup().brokerUrl()).getPort();
    await("the broker port is closed").until(() -> Ports.isFree(brokerPort));
  }
}
