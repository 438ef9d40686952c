package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Ports;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.Manual;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PayLaterOrders;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ProviderServer;
import org.justonce.it.rig.Receiver;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.StripeServer;
import org.justonce.it.rig.Subscriber;
import org.justonce.it.rig.TestBed;
import org.justonce.stripe.StripeApi.Fault;

/**
 * Copies a database with the commands of src/docs/run/staging.md. To test the setting by itself,
 * the copy gets production's providers, gateway route and endpoint address, against the manual's
 * advice.
 */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
class StagingCopyIT {
  private static final String SETTING = "justonce.outbound.enabled";
  private static final String NOTICE = SETTING + "=false";
  private static final String STRIPE_REQUEST =
      "{\"provider\":\"stripe\",\"returnUrl\":\"https://shop.example/\"}";

  private final TestBed bed;
  private final Receiver endpoint;
  private final Receiver gatewayService;
  private final Receiver identityProvider;
  private final StripeServer stripe;
  private final int providerPort = Ports.free();
  private final String stagingKey = UUID.randomUUID().toString();

  /** Production's orders, named after the work that is pending for them. */
  private record Pending(
      String endpointId,
      String expiry,
      String capture,
      String release,
      String refund,
      String page) {}

  StagingCopyIT(TestBed bed) {
    this.bed = bed;
    endpoint = bed.keep(new Receiver());
    gatewayService = bed.keep(new Receiver());
    identityProvider = bed.keep(new Receiver());
    stripe = bed.keep(new StripeServer());
  }

  @Test
  void aCopyCallsNobodyAndDoesItsPendingWorkOnceCallsAreAllowed() throws Exception {
    try (PostgresProcess postgres =
        PostgresProcess.start(Path.of(PatroniAccount.POSTGRES_BIN), "staging", Optional.empty())) {
      PostgresDatabase production = postgres.createDatabase("production");
      PostgresDatabase staging = postgres.createDatabase("staging");
      Pending pending;
      Properties settings;
      try (AppServer server = bed.start(setup("production", production))) {
        pending = leavePendingWork(new Site(server, production.rows()));
        settings = copyByTheManual(production, staging);
      }
      assertSecretsAreReplaced(production.rows(), staging.rows());
      makeEverythingDue(staging.rows());
      endpoint.start();
      stripe.api.injectFaults(call -> Fault.NONE);
      try (ProviderServer provider = new ProviderServer(providerPort)) {
        int stripeCalls = stripe.api.calls().size();
        String operatorKey = settings.getProperty("JUSTONCE_BOOTSTRAP_OPS_KEY");
        try (AppServer server =
            bed.start(
                setup("staging", staging)
                    .with(SETTING, settings.getProperty("JUSTONCE_OUTBOUND_ENABLED"))
                    .with("justonce.bootstrap.ops-key", operatorKey)
                    .with("justonce.oidc.issuer", identityProvider.url())
                    .with("justonce.oidc.client-id", "staging")
                    .with("justonce.oidc.client-secret", "of-the-tests")
                    .with("justonce.oidc.groups", "operators=ops"))) {
          useTheCopy(new Site(server, staging.rows()), operatorKey, pending);
        }
        assertThat(endpoint.requests()).isEmpty();
        assertThat(gatewayService.requests()).isEmpty();
        assertThat(stripe.api.calls()).hasSize(stripeCalls);
        assertThat(provider.requests(pending.capture())).isEmpty();
        assertThat(provider.requests(pending.release())).isEmpty();
        assertThat(identityProvider.requests()).as("single sign-on").isNotEmpty();

        try (AppServer server = bed.start(setup("switched-back", staging))) {
          assertNothingWasLost(new Site(server, staging.rows()), pending);
        }
      }
    }
  }

  private ServerSetup setup(String name, PostgresDatabase database) {
    return stripe
        .applyTo(ServerSetup.postgres(name, bed.testArchive(), database), "PT1S")
        .withProviders("http://127.0.0.1:" + providerPort)
        .with("justonce.gateway.routes.shop.url", gatewayService.url())
        .with("justonce.gateway.routes.shop.delivery", "at-most-once");
  }

  /** The endpoint and both providers are down, so the work for them stays pending. */
  private Pending leavePendingWork(Site app) {
    Api shop = app.acme();
    endpoint.stop();
    String endpointId =
        shop.post(Subscriber.ENDPOINTS, "{\"url\":\"" + endpoint.url() + "\"}")
            .send()
            .json()
            .getString("id");
    PayLaterOrders orders = new PayLaterOrders(app, shop);
    Pending pending =
        new Pending(
            endpointId,
            shop.newOrder(),
            orders.placeAuthorizedOrder(),
            orders.placeAuthorizedOrder(),
            shop.newOrder(),
            shop.newOrder());
    post(shop, pending.page(), "payment-requests", STRIPE_REQUEST).assertStatus(202);
    stripe.pay(
        post(shop, pending.refund(), "payment-requests", STRIPE_REQUEST)
            .json()
            .getString("providerPaymentId"));
    await().until(() -> shop.statusOf(pending.refund()).equals("PAID"));
    stripe.api.injectFaults(call -> Fault.ERROR_BEFORE_EFFECT);
    post(shop, pending.refund(), "refunds", "{\"amountMinor\":30,\"reference\":\"R-1\"}")
        .assertStatus(201);
    post(shop, pending.capture(), "capture", "{}").assertStatus(202);
    shop.cancel(pending.release()).send().assertStatus(200);
    await("a heartbeat").until(() -> app.rows().count("SELECT beat FROM heartbeat") > 0);
    return pending;
  }

  private static Answer post(Api shop, String order, String action, String body) {
    return shop.post(Api.ORDERS + "/" + order + "/" + action, body).send();
  }

  private static Properties copyByTheManual(PostgresDatabase production, PostgresDatabase staging)
      throws IOException {
    String server = "host=127.0.0.1 user=justonce port=" + production.port() + " dbname=";
    Map<String, String> variables =
        Map.of("PRODUCTION", server + production.name(), "STAGING", server + staging.name());
    try (PatroniAccount shell = new PatroniAccount("staging")) {
      for (String command : List.of("pg_dump", "UPDATE api_key", "cat > staging.env")) {
        shell.run(Manual.block("run/staging.md", command), variables, "");
      }
      try (Reader file = Files.newBufferedReader(shell.folder().resolve("staging.env"))) {
        Properties settings = new Properties();
        settings.load(file);
        return settings;
      }
    }
  }

  private void assertSecretsAreReplaced(Rows production, Rows staging) {
    for (String sql :
        List.of("SELECT secrets FROM webhook_endpoint", "SELECT url FROM webhook_endpoint")) {
      assertThat(staging.run(sql)).doesNotContainAnyElementsOf(production.run(sql));
    }
  }

  /** Also ages the deliveries beyond the time after which they are given up. */
  private void makeEverythingDue(Rows rows) {
    rows.run("UPDATE webhook_endpoint SET url = ?, paused_until = NULL", endpoint.url());
    rows.run(
        "UPDATE webhook_delivery SET (due_at, waiting_since) = (SELECT t, t FROM (SELECT now() - interval '9 days') AS old (t))");
    rows.run("UPDATE work_item SET due_at = now() - interval '5 minutes'");
  }

  private void useTheCopy(Site copy, String operatorKey, Pending pending) {
    assertThat(copy.acme().get(Api.ORDERS).send().status()).as("a copied key").isEqualTo(401);
    ApiKeys.add(copy.rows(), stagingKey, "acme", "orders,payments,gateway");
    Api shop = copy.as(stagingKey);
    ConsolePages console = ConsolePages.of(copy, operatorKey);
    await("the copy is noticed").until(() -> !copy.rows().run("SELECT id FROM recovery").isEmpty());
    assertThat(console.read("recoveries.xhtml")).contains("for staging must run with " + NOTICE);
    copy.rows().run("UPDATE recovery SET checked_at = now()");
    copy.rows().run("UPDATE customer_order SET expires_at = now() WHERE id = ?", pending.expiry());
    await().until(() -> shop.statusOf(pending.expiry()).equals("EXPIRED"));

    String endpointPath = Subscriber.ENDPOINTS + "/" + pending.endpointId();
    String refundId = copy.rows().run("SELECT id FROM refund").get(0);
    assertStopped(
        post(shop, pending.page(), "payment-requests", STRIPE_REQUEST), "502 provider-failed");
    assertStopped(shop.requestPayment(shop.newOrder(), "test-pay").send(), "502 provider-failed");
    assertStopped(shop.post(endpointPath + "/test").send(), "409 endpoint-off");
    assertStopped(
        shop.post("/gateway/shop/orders", "{}").key("k").send(), "502 service-unreachable");
    assertStopped(
        copy.as(operatorKey)
            .post(
                Api.ADMIN + "/refunds/" + refundId + "/resolution",
                "{\"outcome\":\"failed\",\"note\":\"a trial\"}")
            .send(),
        "502 provider-failed");

    copy.as(null).get("/sso/login").send();
    assertThat(console.read("orders.xhtml")).contains("Outbound calls are stopped", NOTICE);
    assertThat(console.read("index.xhtml"))
        .contains("refunds wait, because outbound calls are stopped");
    assertThat(copy.server().readiness()).contains(NOTICE);
    assertThat(Metrics.of(copy).value("justonce_outbound_stopped")).isOne();
    long beat = copy.rows().count("SELECT beat FROM heartbeat");
    await("runs of each job")
        .until(() -> copy.rows().count("SELECT beat FROM heartbeat") >= beat + 3);
    assertThat(copy.server().log().lines().filter(line -> line.contains(NOTICE)))
        .as("the notices of the start and of the recovery")
        .hasSize(2);
  }

  private static void assertStopped(Answer response, String summary) {
    assertThat(response.summary()).as(response.text()).isEqualTo(summary);
    assertThat(response.text()).contains("Nothing was sent", NOTICE);
  }

  private void assertNothingWasLost(Site app, Pending pending) {
    PayLaterOrders orders = new PayLaterOrders(app, app.as(stagingKey));
    orders.awaitAuthorization(pending.capture(), "CAPTURED");
    orders.awaitAuthorization(pending.release(), "RELEASED");
    await("the refund").until(() -> orders.read(pending.refund()).getInt("refundedMinor") == 30);
    await("all deliveries")
        .atMost(Duration.ofMinutes(2))
        .until(
            () -> app.rows().run("SELECT DISTINCT state FROM webhook_delivery"),
            List.of("TAKEN")::equals);
    assertThat(endpoint.eventSummaries(pending.expiry()))
        .contains("1 order.placed", "2 order.expired");
    assertThat(app.server().readiness()).doesNotContain(NOTICE);
  }
}
