package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.JdbcRows;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.EventSubscription;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.Receiver;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.Subscriber;
import org.justonce.it.rig.TestBed;
import org.postgresql.ds.PGSimpleDataSource;

/** Tests a failover to a standby database that lacks two payments; one is then reported again. */
@OwnServers
@Tag("proof")
class LostCommitsIT {
  private static final String RECOVERIES = Api.ADMIN + "/recoveries";
  private static final String PAID_EVENT = "2 order.paid";

  private final Receiver receiver = new Receiver();
  private final PostgresProcess primary;
  private final PostgresProcess standby;
  private final AppServer server;
  private final Site app;

  LostCommitsIT(TestBed bed) {
    primary = bed.keep(PostgresProcess.start(bed.postgres(), "lost-1", Optional.empty()));
    standby = bed.keep(PostgresProcess.prepare(bed.postgres(), "lost-2"));
    PostgresDatabase database = primary.createDatabase("lost");
    primary.stop();
    standby.copyDataFrom(primary);
    standby.replicateFrom(primary, "standby");
    primary.restart();
    standby.restart();
    PostgresDatabase failoverDatabase = database.viaPort(List.of(primary.port(), standby.port()));
    server =
        bed.start(
            ServerSetup.postgres("lost-commits", bed.testArchive(), failoverDatabase)
                .with("justonce.order.expiry-interval", "PT0.1S"));
    PGSimpleDataSource currentPrimary = new PGSimpleDataSource();
    currentPrimary.setUrl(
        "jdbc:postgresql://127.0.0.1:%d,127.0.0.1:%d/lost?user=postgres&targetServerType=primary&hostRecheckSeconds=0"
            .formatted(primary.port(), standby.port()));
    app = new Site(server, new JdbcRows(currentPrimary));
  }

  @AfterEach
  void close() {
    server.close();
    primary.close();
    standby.close();
    receiver.close();
  }

  @Test
  void theFailoverIsDetectedExpiryWaitsAndARepeatedEventKeepsItsId() {
    EventSubscription topic =
        EventSubscription.openEmbedded(server.setup().brokerUrl(), "shipping");
    Subscriber shop = new Subscriber(app);
    shop.subscribe(receiver);
    Settlement repeatedPayment = Settlement.of(shop.api.newOrder());
    Settlement lostPayment = Settlement.of(shop.api.newOrder());
    await("a heartbeat").until(() -> app.rows().count("SELECT beat FROM heartbeat") > 0);
    String walPosition = primary.rows().run("SELECT pg_current_wal_lsn()").get(0);
    await("the standby has the orders")
        .until(
            () ->
                standby
                        .rows()
                        .count("SELECT (pg_last_wal_replay_lsn() >= ?::pg_lsn)::int", walPosition)
                    == 1);
    standby.stop();
    assertThat(shop.api.pay(repeatedPayment).send().status()).isEqualTo(201);
    assertThat(shop.api.pay(lostPayment).send().status()).isEqualTo(201);
    await().until(() -> receiver.eventSummaries(repeatedPayment.orderId()).contains(PAID_EVENT));
    awaitOutboxSent();
    assertThat(recoveries()).isEmpty();

    server.pause();
    primary.kill();
    standby.restart();
    standby.rows().run("SELECT pg_promote()");
    app.rows().run("UPDATE customer_order SET expires_at = now() - interval '1 minute'");
    server.resume();

    await().atMost(Duration.ofMinutes(2)).ignoreExceptions().until(() -> recoveries().size() == 1);
    awaitAnExpiry(shop);
    assertThat(shop.api.statusOf(lostPayment.orderId())).isEqualTo("INVENTORY_RESERVED");
    assertThat(shop.api.pay(repeatedPayment).send().status()).isEqualTo(201);
    await()
        .until(
            () ->
                Collections.frequency(
                        receiver.eventSummaries(repeatedPayment.orderId()), PAID_EVENT)
                    > 1);
    awaitOutboxSent();
    assertThat(
            Stream.concat(
                    topic.take().stream()
                        .filter(event -> isPaidEventOf(event.toString(), repeatedPayment))
                        .map(event -> event.getString("id")),
                    receiver.requests().stream()
                        .filter(request -> isPaidEventOf(request.body(), repeatedPayment))
                        .map(Receiver.Request::id))
                .toList())
        .hasSizeGreaterThanOrEqualTo(3)
        .containsOnly(
            app.rows()
                .run("SELECT id FROM outbox WHERE type = 'order.paid'")
                .toArray(String[]::new));

    markRecoveryCheckedInConsole();
    await().until(() -> shop.api.statusOf(lostPayment.orderId()).equals("EXPIRED"));
  }

  private static boolean isPaidEventOf(String event, Settlement settlement) {
    return event.contains("order.paid") && event.contains(settlement.orderId());
  }

  private void awaitOutboxSent() {
    await().until(() -> app.rows().count("SELECT count(*) FROM outbox WHERE sent_at IS NULL") == 0);
  }

  /** Shows that the expiry job runs: an order placed after the failover still expires. */
  private void awaitAnExpiry(Subscriber shop) {
    String order = await().ignoreExceptions().until(shop.api::newOrder, Objects::nonNull);
    app.rows().run("UPDATE customer_order SET expires_at = now() WHERE id = ?", order);
    await().until(() -> shop.api.statusOf(order).equals("EXPIRED"));
  }

  /** Returns the detected failovers and restores, which an operator must check for lost data. */
  private JsonArray recoveries() {
    return app.as(Api.OPERATOR).get(RECOVERIES).send().json().getJsonArray("items");
  }

  private void markRecoveryCheckedInConsole() {
    JsonObject recovery = recoveries().getJsonObject(0);
    assertThat(recovery.getString("cause")).isEqualTo("FAILOVER");
    await().until(() -> Metrics.of(app).value("justonce_recoveries_open") == 1);
    ConsolePages console = ConsolePages.of(app, Api.OPERATOR);
    assertThat(console.read("index.xhtml")).contains("A failover may have lost commits");
    assertThat(console.read("recoveries.xhtml")).contains("API keys that were revoked");
    String id = recovery.getString("id");
    console.submit(
        "recoveries.xhtml",
        "check",
        "do",
        Map.of("check:reason", "compared with the statement", "recovery", id));
    assertThat(app.rows().run("SELECT target FROM audit_entry WHERE action = 'RECOVERY_CHECKED'"))
        .containsExactly(id);
    Answer repeatedCheck =
        app.as(Api.OPERATOR)
            .post(RECOVERIES + "/" + id + "/check", "{\"reason\":\"again\"}")
            .send();
    assertThat(repeatedCheck.json().isNull("checkedAt")).isFalse();
    await().until(() -> Metrics.of(app).value("justonce_recoveries_open") == 0);
  }
}
