package org.justonce.it.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSRuntimeException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.Postgres;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestCertificate;
import org.justonce.it.rig.Traces;

/**
 * Tests the shipped WAR in a production setup: TLS to clients, to PostgreSQL and to a stand-alone
 * broker, and a bootstrap operator key from the configuration.
 */
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnLibertyOnly("its settings for TLS")
@Tag("proof")
class ShippedArchiveIT {

  private static final String BOOTSTRAP_KEY = "first-key-of-an-operator-" + UUID.randomUUID();

  private final String id = UUID.randomUUID().toString();
  private final TestCertificate certificate = TestCertificate.create("shipped");
  private final Postgres postgres;
  private final BrokerProcess broker;
  private final Site app;
  private final Api client;

  ShippedArchiveIT(TestBed bed) {
    this.postgres = bed.keep(Postgres.startWithTls(certificate));
    this.broker = bed.keep(BrokerProcess.startWithTls(certificate));
    PostgresDatabase database = postgres.create("shipped");
    ServerSetup setup =
        ServerSetup.postgres("shipped", TestArchive.product(), database)
            .withTls(certificate)
            .withProviders(bed.providerUrl())
            .withBroker("remote")
            .without("justonce.dev-data")
            .without("justonce.broker.acceptor")
            .with("justonce.bootstrap.ops-key", BOOTSTRAP_KEY)
            .with("justonce.db.ssl-mode", "verify-full")
            .withHome(certificate.homeOfPostgresClients())
            .with("justonce.broker.port", String.valueOf(broker.port()))
            .with("justonce.broker.connection-parameters", certificate.ofBrokerClients());
    this.app = new Site(bed.start(setup), database.rows());
    createProduct();
    this.client = app.as(createClientKey());
  }

  private void createProduct() {
    Api operator = app.as(BOOTSTRAP_KEY);
    String product = "/api/v1/products/" + TestArchive.sku(0);
    String json = "{\"name\":\"First\",\"currency\":\"EUR\",\"priceMinor\":100}";
    operator
        .call("PUT", product, json.getBytes(StandardCharsets.UTF_8))
        .header("Content-Type", "application/json")
        .send()
        .assertStatus(201);
    assertThat(operator.moveStock(TestArchive.sku(0), 50, "first").send().status()).isEqualTo(201);
  }

  private String createClientKey() {
    String command =
        """
        {"client":"shop","tenant":"acme","roles":["orders","payments"],"reason":"the first"}""";
    return app.as(BOOTSTRAP_KEY)
        .post(Api.ADMIN + "/api-keys", command)
        .send()
        .assertStatus(201)
        .json()
        .getString("key");
  }

  /** Also asserts a clean shutdown, and that the bootstrap key was neither logged nor stored. */
  @AfterAll
  void stopServers() {
    app.server().stop();
    assertThat(app.server().log())
        .contains("There are no products", "CWWKE0036I")
        .doesNotContain(BOOTSTRAP_KEY);
    assertThat(new Traces(app.rows()).columnsWith(BOOTSTRAP_KEY)).isEmpty();
    broker.close();
    postgres.close();
  }

  @Test
  void noDevelopmentDataExistsAndTheBootstrapKeyIsAudited() {
    assertThat(app.acme().get(Api.ORDERS).send().summary()).isEqualTo("401 unauthenticated");
    assertThat(app.rows().run("SELECT sku FROM product"))
        .as("the product of these tests")
        .containsExactly(TestArchive.sku(0));
    assertThat(app.as(BOOTSTRAP_KEY).get(Api.ADMIN + "/audit").send().items())
        .last()
        .satisfies(
            entry -> {
              assertThat(entry.getString("actor")).isEqualTo("bootstrap");
              assertThat(entry.getString("action")).isEqualTo("API_KEY_CREATED");
              assertThat(entry.getString("reason")).isEqualTo("justonce.bootstrap.ops-key");
            });
  }

  @Test
  void paymentMessagesAreConsumedBeforeAndAfterABrokerCrash() {
    String first = client.newOrder();
    Settlement payment = Settlement.of(first);
    try (PaymentQueue queue = PaymentQueue.at(broker.url())) {
      queue.send(id + "-1", payment.asEvent());
      queue.send(id + "-1", payment.asEvent());
      queue.send(id + "-bad", "unreadable");
      await().until(() -> client.statusOf(first).equals("PAID"));
      await().until(() -> queue.deadMessages().equals(List.of(id + "-bad")));
      app.awaitAllTaken(queue, "first-" + id);
    }
    assertThat(app.rows().payments(first)).isEqualTo(1);

    broker.kill();
    String second = client.newOrder();
    broker.restart();
    try (PaymentQueue queue = PaymentQueue.at(broker.url())) {
      queue.send(id + "-2", Settlement.of(second).asEvent());
      await("consumption resumes").until(() -> client.statusOf(second).equals("PAID"));
    }
    assertThat(app.rows().events(second, "order.paid")).isEqualTo(1);
  }

  @Test
  void ordersArePlacedAndPaidOverEncryptedConnectionsOnly() {
    Settlement payment = Settlement.of(client.newOrder());
    try (PaymentQueue queue = PaymentQueue.at(broker.url())) {
      queue.send(id, payment.asEvent());
    }
    await().until(() -> app.rows().payments(payment.orderId()) == 1);
    assertThat(
            app.rows()
                .run(
                    """
                    SELECT DISTINCT s.ssl FROM pg_stat_ssl s JOIN pg_stat_activity a USING (pid)
                    WHERE a.usename = ?""",
                    PostgresDatabase.USER))
        .containsExactly("t");
    assertThatThrownBy(() -> PaymentQueue.at("tcp://127.0.0.1:" + broker.port()))
        .isInstanceOf(JMSRuntimeException.class);
  }

  /** Over TLS, clients negotiate HTTP/2 unless they are restricted. */
  @Test
  void idempotencyKeysAndWebhooksWorkOverHttp2() {
    Call order = client.order(TestArchive.sku(0), 1).key(id);
    Answer first = order.send();
    assertThat(first.response().version()).isEqualTo(HttpClient.Version.HTTP_2);
    assertThat(first.status()).as(first.text()).isEqualTo(201);
    Answer replay = order.send();
    assertThat(replay.isReplay()).isTrue();
    assertThat(replay.body()).isEqualTo(first.body());
    assertThat(client.get(Api.ORDERS + "?limit=1").send().text()).contains(first.orderId());
    String webhook = Settlement.of(first.orderId()).asCallback();
    assertThat(app.webhooks().deliver(id, webhook).send().text()).contains("\"APPLIED\"");
  }

  @Test
  void theConsoleChecksTheOriginOverHttp2() {
    ConsolePages operator = ConsolePages.of(app, BOOTSTRAP_KEY);
    String viewState = ConsolePages.view(operator.open("index.xhtml").text());
    String ownOrigin = app.server().uri("").toString();
    for (String origin : List.of("https://evil.example", ownOrigin)) {
      Answer response =
          operator
              .sending("index.xhtml", "session", viewState, Map.of("session:logout", ""))
              .header("Origin", origin)
              .send();
      assertThat(response.response().version()).isEqualTo(HttpClient.Version.HTTP_2);
      assertThat(response.status()).as(origin).isEqualTo(origin.equals(ownOrigin) ? 302 : 403);
    }
  }

  @Test
  void loginSetsHstsAndSecureCookies() {
    Answer login = ConsolePages.login(app, BOOTSTRAP_KEY);
    assertThat(login.status()).isEqualTo(302);
    assertThat(login.headers("Strict-Transport-Security")).containsExactly("max-age=31536000");
    assertThat(login.headers("Set-Cookie"))
        .anyMatch(cookie -> cookie.startsWith(ConsolePages.SESSION))
        .allSatisfy(cookie -> assertThat(cookie).contains("Secure", "HttpOnly", "SameSite=Strict"));
  }

  @Test
  void plainHttpGetsNoResponse() {
    HttpRequest plain =
        HttpRequest.newBuilder(
                URI.create(app.server().uri("/health/live").toString().replace("https", "http")))
            .build();
    assertThatThrownBy(
            () ->
                HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .build()
                    .send(plain, HttpResponse.BodyHandlers.discarding()))
        .isInstanceOf(IOException.class);
  }

  @Test
  void onlyTls12AndTls13AreAccepted() throws IOException {
    assertThat(List.of(negotiate("TLSv1.3"), negotiate("TLSv1.2")))
        .containsExactly("TLSv1.3", "TLSv1.2");
    assertThatThrownBy(() -> negotiate("TLSv1.1")).isInstanceOf(SSLException.class);
  }

  private String negotiate(String version) throws IOException {
    var sockets = TestCertificate.trusting(certificate.keystore()).getSocketFactory();
    try (SSLSocket socket =
        (SSLSocket) sockets.createSocket("127.0.0.1", app.server().setup().httpPort())) {
      socket.setEnabledProtocols(new String[] {version});
      socket.startHandshake();
      return socket.getSession().getProtocol();
    }
  }
}
