package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Manual;
import org.justonce.it.rig.MessagePartner;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Backs up and restores a Patroni cluster with the commands of src/docs/run/backup.md. */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
class RestoreIT {

  private static final String MANUAL_PAGE = "run/backup.md";

  private static final List<String> REFERENCES = List.of("W-1", "W-2", "W-3");

  private final TestBed bed;

  RestoreIT(TestBed bed) {
    this.bed = bed;
  }

  @Test
  void aRestoredClusterHasTheOrdersFromBeforeTheBackupAndGivesLostOnesTheirOldIds()
      throws Exception {
    try (PatroniCluster cluster = PatroniCluster.start(bed, "restore")) {
      PostgresDatabase database = cluster.createDatabase("restored").viaPort(cluster.ports());
      try (AppServer server =
          bed.start(
              ServerSetup.postgres("restore", bed.testArchive(), database)
                  .withProviders(bed.providerUrl()))) {
        Site app = new Site(server, database.rows());
        Api api = app.acme();
        await("a heartbeat").until(() -> app.rows().count("SELECT beat FROM heartbeat") > 0);
        PatroniMember standby = cluster.members().get(2);
        standby.rows().run("SELECT pg_wal_replay_pause()");
        Answer orderResponse = api.order(TestArchive.sku(0), 1).key("before").send();
        assertThat(api.pay(Settlement.of(orderResponse.orderId())).send().status()).isEqualTo(201);
        backUpFromLaggingStandby(cluster, standby);
        String lostOrder = api.newOrder();
        List<Settlement> lostPayments =
            REFERENCES.stream().map(reference -> placeAndPay(app, reference)).toList();
        List<String> sentEventIds = eventIdsOfReferences(app);

        server.stop();
        restore(cluster);
        server.restart();

        assertRestored(app, orderResponse, lostOrder);
        repeatInThreeSequences(app, lostPayments);
        assertThat(eventIdsOfReferences(app)).hasSize(6).isEqualTo(sentEventIds);
        assertThat(app.rows().run("SELECT order_id FROM payment WHERE claimed_order_id LIKE '00%'"))
            .containsExactlyInAnyOrderElementsOf(
                lostPayments.stream().map(Settlement::orderId).toList());
      }
    }
  }

  private static Answer place(Site app, String reference) {
    return app.acme().post(Api.ORDERS, body("", reference)).key(reference).send().assertStatus(201);
  }

  private static String body(String furtherFields, String reference) {
    return """
        {%s"reference":"%s","currency":"EUR","lines":[{"sku":"%s","quantity":1}]}"""
        .formatted(furtherFields, reference, TestArchive.sku(0));
  }

  private static Settlement placeAndPay(Site app, String reference) {
    Settlement payment = Settlement.of(place(app, reference).orderId());
    app.acme().pay(payment).send().assertStatus(201);
    deliverWebhook(app, payment);
    return payment;
  }

  private static void deliverWebhook(Site app, Settlement payment) {
    app.webhooks().deliver(payment.providerRef(), payment.asCallback()).send().assertStatus(200);
  }

  private static List<String> eventIdsOfReferences(Site app) {
    return app.rows().run("SELECT id FROM outbox WHERE payload LIKE '%\"W-%' ORDER BY id");
  }

  /** The webhook comes last, comes first, and comes before an order by message. */
  private static void repeatInThreeSequences(Site app, List<Settlement> payments) {
    place(app, REFERENCES.get(0));
    app.acme().pay(payments.get(0)).send().assertStatus(201);
    payments.forEach(payment -> deliverWebhook(app, payment));

    assertThat(place(app, REFERENCES.get(1)).json().getString("status")).isEqualTo("PAID");
    app.acme().pay(payments.get(1)).send().assertStatus(200);

    try (MessagePartner partner = MessagePartner.of(app)) {
      String message = body("\"tenant\":\"acme\",", REFERENCES.get(2));
      assertThat(partner.request("justonce.orders", "again", message).body().getString("status"))
          .isEqualTo("PAID");
    }
  }

  private static void assertRestored(Site app, Answer orderResponse, String lostOrder) {
    Api api = app.acme();
    assertThat(api.statusOf(orderResponse.orderId())).isEqualTo("PAID");
    assertThat(api.order(TestArchive.sku(0), 1).key("before").send().body())
        .isEqualTo(orderResponse.body());
    assertThat(api.get(Api.ORDERS + "/" + lostOrder).send().status()).isEqualTo(404);
    assertThat(api.statusOf(api.newOrder())).isEqualTo("INVENTORY_RESERVED");
    assertThat(app.server().readiness()).contains("\"replication\":\"synchronous\"");
    await("the restore is noticed")
        .until(() -> app.rows().count("SELECT count(*) FROM recovery") > 0);
    assertThat(app.rows().run("SELECT cause FROM recovery")).containsExactly("RESTORE");
  }

  /** Lets the lagging standby catch up only after the backup commands have queried it twice. */
  private static void backUpFromLaggingStandby(PatroniCluster cluster, PatroniMember standby) {
    String ports = cluster.ports().stream().map(String::valueOf).collect(Collectors.joining(","));
    Map<String, String> variables =
        Map.of(
            "PGPASSWORD", PatroniCluster.PASSWORD,
            "ALL", "host=127.0.0.1,127.0.0.1,127.0.0.1 user=postgres port=" + ports,
            "STANDBY", "host=127.0.0.1 user=postgres dbname=template1 port=" + standby.port());
    String sessionCountSql = "SELECT sessions FROM pg_stat_database WHERE datname = 'template1'";
    long before = standby.rows().count(sessionCountSql);
    CompletableFuture<Void> backup =
        CompletableFuture.runAsync(
            () -> cluster.runDocumented(MANUAL_PAGE, "pg_basebackup", variables, ""));
    await().until(() -> backup.isDone() || standby.rows().count(sessionCountSql) >= before + 2);
    standby.rows().run("SELECT pg_wal_replay_resume()");
    backup.join();
  }

  private static void restore(PatroniCluster cluster) {
    assertARunningMemberKeepsItsData(cluster, cluster.members().get(0));
    for (int i = cluster.members().size() - 1; i >= 0; i--) {
      cluster.members().get(i).stop();
    }
    cluster.runDocumented(MANUAL_PAGE, "patronictl remove", Map.of(), "justonce\nYes I am aware\n");
    cluster
        .members()
        .forEach(
            member -> cluster.runDocumented(MANUAL_PAGE, "mv \"$PGDATA", pgDataOf(member), ""));
    cluster.runDocumented(MANUAL_PAGE, "cp -a", pgDataOf(cluster.members().get(0)), "");
    cluster.startMembers();
  }

  private static void assertARunningMemberKeepsItsData(
      PatroniCluster cluster, PatroniMember member) {
    for (String command : List.of("mv \"$PGDATA", "cp -a")) {
      cluster.run(
          "export PGDATA=%s; if (%s); then exit 1; fi"
              .formatted(member.dataFolder(), Manual.block(MANUAL_PAGE, command)));
    }
    assertThat(member.dataFolder().resolve("postmaster.pid")).exists();
    assertThat(member.dataFolder().resolve("database")).doesNotExist();
  }

  private static Map<String, String> pgDataOf(PatroniMember member) {
    return Map.of("PGDATA", member.dataFolder().toString());
  }
}
