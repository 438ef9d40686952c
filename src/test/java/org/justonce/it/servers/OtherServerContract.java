package org.justonce.it.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.EventSubscription;
import org.justonce.it.rig.MessagePartner;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.StalledBroker;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * Runs the exactly-once tests and the server-specific checks on an application server other than
 * Open Liberty. It is a short alternative to the full runs of {@code -Pwildfly} and {@code
 * -Ppayara}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class OtherServerContract extends ProofsOnPostgres {
  private final BrokerProcess broker;

  OtherServerContract(TestBed bed, ServerKind kind) {
    this(bed, start(bed, kind));
  }

  private OtherServerContract(TestBed bed, SiteAndBroker parts) {
    super(bed, parts.site());
    broker = parts.broker();
  }

  private record SiteAndBroker(Site site, BrokerProcess broker) {}

  private static SiteAndBroker start(TestBed bed, ServerKind kind) {
    String name = kind.name().toLowerCase(Locale.ROOT);
    PostgresDatabase database = bed.postgres().create(name);
    ServerSetup setup =
        ServerSetup.postgres(name, TestArchive.product(), database)
            .withProviders(bed.providerUrl());
    BrokerProcess broker = bed.keep(BrokerProcess.startAsEmbedded(setup));
    AppServer server =
        bed.launch(
            setup.withBroker("remote").with("justonce.broker.port", String.valueOf(broker.port())),
            kind);
    server.awaitReady();
    database.rows().run(TestArchive.products());
    return new SiteAndBroker(new Site(server, database.rows()), broker);
  }

  /** How many ports the manual says that the server listens on. */
  abstract int portCount();

  @AfterAll
  void close() {
    site.server().close();
    broker.close();
  }

  /** The shipped WAR has no hook to pause a request, so a trigger blocks the product update. */
  @Test
  @Override
  void aRetryThatArrivesWhileTheFirstRequestIsInsideIsTurnedAway() {
    site.rows().run("CREATE TABLE gate (passed BOOLEAN)");
    site.rows()
        .run(
            """
        CREATE FUNCTION gate() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS
          'BEGIN WHILE NOT EXISTS (SELECT 1 FROM gate) LOOP PERFORM pg_sleep(0.1); END LOOP; RETURN NEW; END'""");
    site.rows()
        .run("CREATE TRIGGER gate BEFORE UPDATE ON product FOR EACH ROW EXECUTE FUNCTION gate()");
    CompletableFuture<Answer> first =
        site.acme().order(TestArchive.sku(3), 1).key("held").sendAsync();
    try {
      await()
          .until(
              () ->
                  site.rows()
                          .count(
                              "SELECT COUNT(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'PgSleep'")
                      == 1);
      assertThat(site.acme().order(TestArchive.sku(3), 1).key("held").send().summary())
          .isEqualTo("409 idempotency-request-in-progress");
    } finally {
      site.rows().run("INSERT INTO gate VALUES (TRUE)");
    }
    assertThat(first.join().status()).isEqualTo(201);
  }

  @Test
  void anEventStaysUnsentWhileTheDiskOfTheBrokerStalls() throws IOException {
    awaitAllEventsSent();
    try (StalledBroker stall = new StalledBroker(broker)) {
      site.acme().newOrder();
      stall.awaitSends(2);
      assertThat(site.rows().count("SELECT COUNT(*) FROM outbox WHERE sent_at IS NULL"))
          .isPositive();
    }
    awaitAllEventsSent();
  }

  private void awaitAllEventsSent() {
    await()
        .until(() -> site.rows().count("SELECT COUNT(*) FROM outbox WHERE sent_at IS NULL") == 0);
  }

  @Test
  void aRepeatedWebhookOrManualPaymentIsAppliedOnce() {
    Settlement webhookPayment = Settlement.of(site.acme().newOrder());
    Settlement manualPayment = Settlement.of(site.acme().newOrder());
    for (int i = 0; i < 2; i++) {
      assertThat(
              site.webhooks()
                  .deliver(webhookPayment.providerRef(), webhookPayment.asCallback())
                  .send()
                  .status())
          .isBetween(200, 204);
      assertThat(site.as(Api.OPERATOR).markPaid(manualPayment).send().status()).isBetween(200, 201);
    }

    assertThat(site.rows().payments(webhookPayment.orderId())).isOne();
    assertThat(site.rows().payments(manualPayment.orderId())).isOne();
  }

  @Test
  void anOrderMessageGetsAReplyAndItsEventIsSent() {
    EventSubscription events =
        EventSubscription.openEmbedded(site.server().setup().brokerUrl(), "shop");
    try (MessagePartner partner = MessagePartner.of(site)) {
      MessagePartner.Reply reply =
          partner.request(
              "justonce.orders",
              "by-message",
              Api.orderBody(TestArchive.sku(5), 1)
                  .replaceFirst("\\{", "{\"tenant\":\"acme\",\"reference\":\"by-message\","));

      assertThat(reply.status()).isEqualTo(201);
      await().until(() -> events.takeByOrder().containsKey(reply.body().getString("id")));
    }
  }

  @Test
  void anApiKeyGrantsOnlyTheAccessOfItsRoles() {
    assertThat(site.as(null).get(Api.ADMIN + "/api-keys").send().summary())
        .isEqualTo("401 unauthenticated");
    assertThat(site.acme().get(Api.ADMIN + "/api-keys").send().summary())
        .isEqualTo("403 forbidden");
    assertThat(
            site.acme()
                .post(
                    "/api/v1/products/sku-009/stock-movements",
                    "{\"quantity\":1,\"reference\":\"r\"}")
                .send()
                .summary())
        .isEqualTo("403 forbidden");
    assertThat(site.as(Api.OPERATOR).get(Api.ADMIN + "/api-keys").send().status()).isEqualTo(200);
  }

  @Test
  void anOperatorLogsInWithAStrictCookieAndFindsAnOrder() {
    String order = site.acme().newOrder();

    assertThat(ConsolePages.login(site, Api.OPERATOR).headers("Set-Cookie"))
        .filteredOn(cookie -> cookie.startsWith(ConsolePages.SESSION))
        .last()
        .asString()
        .contains("HttpOnly")
        .containsIgnoringCase("SameSite=Strict");
    assertThat(ConsolePages.of(site, Api.OPERATOR).open("orders.xhtml").text()).contains(order);
    assertThat(ConsolePages.of(site, Api.OPERATOR).open("money.xhtml").status()).isEqualTo(200);
    assertThat(site.server().status("/admin/orders.xhtml")).isEqualTo(302);
  }

  @Test
  void healthMetricsAndOpenApiAreServed() {
    Metrics before = Metrics.of(site);
    site.acme().order(TestArchive.sku(6), 1).key("counted").send();
    site.acme().order(TestArchive.sku(6), 1).key("counted").send();

    await()
        .untilAsserted(
            () ->
                assertThat(Metrics.of(site).outcomesSince(before))
                    .containsEntry(Metrics.outcome("api", "replayed"), 1));
    assertThat(site.server().readiness()).contains("database", "schema", "broker");
    assertThat(site.as(null).get("/openapi").send().text())
        .contains("openapi: 3.1", "/api/v1/orders", "idempotency-key-reused")
        .contains("webhooks:", "onOrderPaid", "shortages")
        .doesNotContain("ProblemExtensions");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void onlyTheDocumentedPortsAreOpenAllOnLoopback() throws IOException {
    assertThat(OpenPorts.of(site.server().pid())).hasSize(portCount()).containsOnly("loopback");
  }

  /** Each server reports a connection lost during the commit with a different exception. */
  @Test
  void aLostCommitOfAnOrderWithoutAKeyIsReportedAsUnknown() {
    site.rows()
        .run(
            "CREATE FUNCTION lose() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS 'BEGIN PERFORM pg_terminate_backend(pg_backend_pid()); PERFORM pg_sleep(5); RETURN NEW; END'");
    site.rows()
        .run(
            "CREATE CONSTRAINT TRIGGER lose AFTER INSERT ON order_line DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (NEW.quantity = 555) EXECUTE FUNCTION lose()");

    assertThat(site.acme().order(TestArchive.sku(7), 555).send().summary())
        .isEqualTo("503 effect-unknown");
  }

  @Test
  void sessionsThatTheDatabaseHasEndedOrMadeReadOnlyAreReplaced() {
    String database = site.server().setup().settings().get("justonce.db.name");
    site.rows()
        .run(
            "CREATE FUNCTION spoil() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN SET default_transaction_read_only = on; RETURN NEW; END'");
    site.rows()
        .run(
            "CREATE TRIGGER spoil AFTER INSERT ON order_line FOR EACH ROW WHEN (NEW.quantity = 444) EXECUTE FUNCTION spoil()");
    site.rows()
        .run(
            "SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE datname = ? AND application_name = 'justonce'",
            database);

    // send more orders than the pool has connections
    for (int i = 0; i < 50; i++) {
      assertThat(site.acme().order(TestArchive.sku(8), 444).send().status()).isEqualTo(201);
    }
  }

  @Test
  void aLostCommitOfAMessageIsRecordedAsAFailure() {
    String order = site.acme().newOrder();
    site.rows()
        .run(
            "CREATE FUNCTION lose_payment() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS 'BEGIN PERFORM pg_terminate_backend(pg_backend_pid()); PERFORM pg_sleep(5); RETURN NEW; END'");
    site.rows()
        .run(
            "CREATE CONSTRAINT TRIGGER lose AFTER INSERT ON payment DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (NEW.provider = 'lost') EXECUTE FUNCTION lose_payment()");

    try (PaymentQueue queue = site.queue()) {
      queue.send(order, Settlement.of(order).withProvider("lost").asEvent());
      await().until(() -> queue.deadMessages().contains(order));
    }

    assertThat(
            site.rows().count("SELECT COUNT(*) FROM message_failure WHERE message_id = ?", order))
        .isOne();
  }

  @Test
  void sendingAndConsumingResumeAfterABrokerCrash() {
    EventSubscription events = EventSubscription.openEmbedded(broker.url(), "patient");
    broker.kill();
    String order;
    try {
      order = site.acme().newOrder();
      await().until(() -> site.server().readiness().replace("\"", "").contains("degraded:true"));
    } finally {
      broker.restart();
    }
    try (PaymentQueue queue = site.queue()) {
      queue.send(order, Settlement.of(order).asEvent());
    }

    await("the order is paid").until(() -> site.acme().statusOf(order).equals("PAID"));
    await("the order.paid event arrives")
        .until(() -> events.takeByOrder().getOrDefault(order, List.of()).contains("2 order.paid"));
  }
}
