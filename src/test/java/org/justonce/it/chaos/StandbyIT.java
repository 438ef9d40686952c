package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Tests how a node detects misconfigured replication between a primary and a standby. */
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("proof")
@Tag("not-per-server")
class StandbyIT {

  private static final String STANDBY_NAME = "standby";
  private static final String ASYNCHRONOUS_METRIC = "justonce_replication_asynchronous";
  private static final String WAITING_METRIC = "justonce_replication_waiting";
  private static final int READS = 20;

  private final PostgresProcess primary;
  private final PostgresProcess standby;
  private final Site app;
  private final TestBed bed;
  private final PostgresDatabase viaBothHosts;

  StandbyIT(TestBed bed) {
    this.bed = bed;
    primary = bed.keep(PostgresProcess.start(bed.postgres(), "by-hand-1", Optional.empty()));
    standby = bed.keep(PostgresProcess.prepare(bed.postgres(), "by-hand-2"));
    PostgresDatabase database = primary.createDatabase("by_hand");
    primary.stop();
    standby.copyDataFrom(primary);
    standby.replicateFrom(primary, STANDBY_NAME);
    primary.restart();
    standby.restart();
    viaBothHosts = database.viaPort(List.of(primary.port(), standby.port()));
    app =
        new Site(
            bed.start(ServerSetup.postgres("by-hand", bed.testArchive(), viaBothHosts)),
            database.rows());
  }

  @AfterEach
  void resetReplication() {
    primary.restart();
    standby.restart();
    standby.rows().run("SELECT pg_wal_replay_resume()");
    setOnPrimary("synchronous_standby_names", "");
    setOnPrimary("synchronous_commit", "on");
    awaitHealth(200, "asynchronous");
    await("an order").until(() -> app.acme().order(TestArchive.sku(1), 1).send().status() == 201);
  }

  @AfterAll
  void close() {
    app.server().close();
    primary.close();
    standby.close();
  }

  @Test
  void asynchronousStandbysAreReported() {
    assertThat(awaitHealth(200, "asynchronous")).contains("\"degraded\":true");
    assertThat(Metrics.of(app).value(ASYNCHRONOUS_METRIC)).isOne();
    assertThat(app.server().log())
        .contains("standbys are asynchronous", "justonce.db.async-standbys=read-replicas");

    setOnPrimary("synchronous_standby_names", STANDBY_NAME);
    assertThat(awaitHealth(200, "synchronous")).doesNotContain("\"degraded\":true");
    assertThat(Metrics.of(app).value(ASYNCHRONOUS_METRIC)).isZero();

    setOnPrimary("synchronous_commit", "local");
    await().until(() -> primary.rows().run("SHOW synchronous_commit").contains("local"));
    standby.stop();
    awaitHealth(503, "waiting-for-standby");
    standby.restart();

    setOnPrimary("synchronous_standby_names", "");
    awaitHealth(200, "asynchronous");

    standby.stop();
    awaitHealth(200, "none");
  }

  @Test
  void readReplicasDoNotDegradeANodeThatIsToldOfThem() {
    ServerSetup setup =
        ServerSetup.postgres("read-replicas", bed.testArchive(), viaBothHosts)
            .with("justonce.db.async-standbys", "read-replicas");
    try (AppServer server = bed.start(setup)) {
      assertThat(await().until(server::readiness, health -> health.contains("\"read-replicas\"")))
          .doesNotContain("\"degraded\":true");
      assertThat(Metrics.of(new Site(server, app.rows())).value(ASYNCHRONOUS_METRIC)).isZero();
      assertThat(server.log()).doesNotContain("standbys are asynchronous");
    }
  }

  @Test
  void forbiddenWalFunctionsAreReportedInHealthAndOnceInTheLog() {
    String function = "EXECUTE ON FUNCTION pg_control_system";
    app.rows().run("REVOKE " + function + " FROM PUBLIC");
    try {
      assertThat(await().until(app.server()::readiness, health -> health.contains("\"limited\"")))
          .contains("UPDATE heartbeat SET copy_id");
      long beat = app.rows().count("SELECT beat FROM heartbeat");
      await().until(() -> app.rows().count("SELECT beat FROM heartbeat") > beat + 1);
      assertThat(app.server().log()).containsOnlyOnce("The detection of restores is limited");
      assertThat(app.rows().run("SELECT cause FROM recovery")).isEmpty();
    } finally {
      app.rows().run("GRANT " + function + " TO PUBLIC");
    }
  }

  @Test
  void aLaggingStandbyIsNotRead() {
    await("the standby has the schema").until(() -> isReplayed(currentWalPosition()));
    standby.rows().run("SELECT pg_wal_replay_pause()");
    Call read = app.acme().get(Api.ORDERS + "/" + app.acme().newOrder());
    primary.stop();
    for (int i = 0; i < READS; i++) {
      assertThat(read.send().summary()).isEqualTo("503 store-unavailable");
    }
    primary.restart();
    assertThat(await().until(read::send, response -> response.status() != 503).status())
        .isEqualTo(200);
  }

  private String currentWalPosition() {
    return primary.rows().run("SELECT pg_current_wal_flush_lsn()").get(0);
  }

  private boolean isReplayed(String position) {
    return standby.rows().count("SELECT (pg_last_wal_replay_lsn() >= ?::pg_lsn)::int", position)
        == 1;
  }

  @Test
  void commitsThatWaitForAStandbyOfAnotherNameAreReported() {
    setOnPrimary("synchronous_standby_names", "gone");
    await("the new standby name is in effect")
        .until(() -> primary.rows().run("SHOW synchronous_standby_names").contains("gone"));
    CompletableFuture<Answer> order = app.acme().order(TestArchive.sku(0), 1).sendAsync();
    awaitHealth(503, "waiting-for-standby");
    assertThat(Metrics.of(app).value(WAITING_METRIC)).isOne();

    setOnPrimary("synchronous_standby_names", STANDBY_NAME);
    awaitHealth(200, "synchronous");
    assertThat(order.join().summary()).isIn("201", "503 outcome-unknown");
  }

  /** A primary that has lost its standby looks like a former primary after a failover. */
  @Test
  void aPrimaryWithoutItsSynchronousStandbyIsReportedAndNotRead() {
    Call read = app.acme().get(Api.ORDERS + "/" + app.acme().newOrder());
    setOnPrimary("synchronous_standby_names", STANDBY_NAME);
    standby.stop();
    awaitHealth(503, "waiting-for-standby");
    for (int i = 0; i < READS; i++) {
      assertThat(read.send().summary()).isEqualTo("503 store-unavailable");
    }
    assertThat(app.server().log()).contains("it waits for a synchronous standby");
    await("no rejected connection stays open")
        .until(
            () ->
                primary
                        .rows()
                        .count(
                            "SELECT count(*) FROM pg_stat_activity WHERE usename = ? AND state = 'idle'",
                            PostgresDatabase.USER)
                    == 0);

    standby.restart();
    awaitHealth(200, "synchronous");
  }

  private void setOnPrimary(String setting, String value) {
    primary.rows().run("ALTER SYSTEM SET %s = '%s'".formatted(setting, value));
    primary.rows().run("SELECT pg_reload_conf()");
  }

  private String awaitHealth(int status, String replication) {
    return await("health " + status + " with the replication " + replication)
        .until(
            () -> app.as(null).get("/health/ready").send(),
            health ->
                health.status() == status
                    && health.text().contains("\"replication\":\"" + replication + "\""))
        .text();
  }
}
