package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.fixture.JdbcRows;
import org.justonce.fixture.Ports;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.BuildOutput;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.HardenedDatabase;
import org.justonce.it.rig.Manual;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Tests upgrades and nodes on a {@link HardenedDatabase}, with the jar's commands and psql. */
@Tag("proof")
@OwnServers
@OnLibertyOnly("the embedded broker's folder")
class HardenedUpgradeIT {

  private static final String MIGRATE = "justonce migrate";
  private static final String MIGRATE_BY_PSQL =
      "justonce migrate --sql >upgrade.sql; psql -Xq -h 127.0.0.1 -p $JUSTONCE_DB_PORT -f upgrade.sql $JUSTONCE_DB_NAME $JUSTONCE_DB_USER";

  /** The check of the rights runs once a minute. */
  private static final Duration SEVERAL_RUNS = Duration.ofMinutes(3);

  @TempDir private Path folder;

  private String run(String script, PostgresDatabase database, String user) throws IOException {
    return Manual.run(
        "justonce() { \"$JAVA_HOME/bin/java\" -jar \"$JAR\" \"$@\"; }; " + script,
        folder,
        Map.of(
            "JAR", BuildOutput.serverJar().toString(),
            "JUSTONCE_HTTP_PORT", String.valueOf(Ports.free()),
            "JUSTONCE_DB_PORT", String.valueOf(database.port()),
            "JUSTONCE_DB_NAME", database.name(),
            "JUSTONCE_DB_USER", user,
            "JUSTONCE_DB_PASSWORD", PostgresDatabase.PASSWORD));
  }

  @ParameterizedTest
  @CsvSource({"55, false", "55, true", "71, false", "71, true", "84, false", "84, true"})
  void afterAnUpgradeAnOrderIsPaidRefundedAndJournaled(int schema, boolean byPsql, TestBed bed)
      throws IOException {
    String name = "hardened_" + schema + "_" + byPsql;
    PostgresDatabase database = bed.postgres().create(name);
    ReleasedData data = ReleasedData.onPostgres("schema-" + schema, database);
    data.restore(rows -> {});
    HardenedDatabase.withTheManualsGrants(database.dataSource());

    run(byPsql ? MIGRATE_BY_PSQL : MIGRATE, database, HardenedDatabase.OWNER);

    JsonObject settings = data.recordedValues().getJsonObject(ReleasedData.SETTINGS_FIELD);
    String check =
        "JUSTONCE_SECRETS_KEYS=" + settings.getString("justonce.secrets.keys") + " justonce check";
    assertThat(run(check, database, PostgresDatabase.USER))
        .contains(", 0 pending", "no published table lacks a replica identity");
    ServerSetup setup =
        ReleasedData.withSettings(
            settings, new UpgradeStubs(bed).addTo(data.serverSetup(name, TestArchive.product())));
    try (AppServer server = bed.start(setup)) {
      Site site = new Site(server, database.rows());
      String order = payAnOrder(site);
      site.acme()
          .post(Api.ORDERS + "/" + order + "/refunds", "{\"amountMinor\":290}")
          .key("refund-" + order)
          .send()
          .assertStatus(201);

      await()
          .atMost(SEVERAL_RUNS)
          .untilAsserted(
              () ->
                  assertThat(entriesOf(server, order))
                      .containsExactly("PAYMENT 1290", "REFUND -290"));
      assertThat(Metrics.of(site).value("justonce_jobs_failing")).isZero();
      assertThat(server.log()).doesNotContain("permission denied", "replica identity");
    }
  }

  private static String payAnOrder(Site site) {
    String key = "order-" + System.nanoTime();
    String order =
        site.acme().order("espresso-beans-1kg", 1).key(key).send().assertStatus(201).orderId();
    Settlement payment =
        Settlement.of(order).withProvider(UpgradeStubs.CARD_PROVIDER).withAmount(1290);
    site.acme().pay(payment).key("pay-" + key).send().assertStatus(201);
    return order;
  }

  private static List<String> entriesOf(AppServer server, String order) {
    List<JsonObject> pages =
        new BooksClient(new OrdersClient(server)).journalPages("", BooksClient.MAX_PAGE_SIZE);
    return BooksClient.entriesOf(pages).stream()
        .filter(entry -> order.equals(entry.getString("orderId", null)))
        .map(entry -> entry.getString("kind") + " " + entry.getInt("amountMinor"))
        .toList();
  }

  @Test
  void failingJobsNameTheirCausesAndTheNodeStaysReady(TestBed bed) throws IOException {
    PostgresDatabase database = bed.postgres().create("hardened_faults");
    database.migrate(true);
    Rows owner =
        new JdbcRows(HardenedDatabase.withTheManualsGrants(database.dataSource()).asOwner());
    owner.run(
        """
        INSERT INTO journal_day VALUES (current_date + 30, 1, now() + interval '30 days');
        ALTER TABLE journal_head REPLICA IDENTITY DEFAULT;
        ALTER TABLE heartbeat REPLICA IDENTITY DEFAULT;
        REVOKE INSERT ON order_note FROM justonce""");
    ServerSetup setup = ServerSetup.postgres("hardened-faults", TestArchive.product(), database);
    try (AppServer server = bed.start(new UpgradeStubs(bed).addTo(setup))) {
      Site site = new Site(server, database.rows());
      String order = payAnOrder(site);

      assertThat(site.as(Api.OPERATOR).get(Api.ADMIN + "/journal").send().summary())
          .isEqualTo("503 journal-not-ready");
      await()
          .atMost(SEVERAL_RUNS)
          .until(() -> Metrics.of(site).value("justonce_jobs_failing") == 5);
      String[] causes = {
        "Posting of the journal",
        "Catch-up of the journal",
        "Heartbeat in the database",
        "does not have a replica identity",
        "DELETE ON order_note TO justonce",
        "lies ahead"
      };
      assertThat(server.readiness()).contains("\"degraded\":true").contains(causes);
      assertThat(List.of("ready", "live", "started"))
          .allMatch(probe -> server.status("/health/" + probe) == 200);
      for (String page : List.of("index.xhtml", "node.xhtml")) {
        assertThat(ConsolePages.of(site, Api.OPERATOR).read(page)).contains(causes);
      }
      assertThat(Metrics.of(site).value("justonce_journal_day_ahead")).isOne();
      assertThat(server.log()).contains(causes).doesNotContain("database is unavailable");

      owner.run(
          """
          ALTER TABLE journal_head REPLICA IDENTITY FULL;
          ALTER TABLE heartbeat REPLICA IDENTITY FULL;
          GRANT INSERT ON order_note TO justonce""");
      assertThat(entriesOf(server, order)).containsExactly("PAYMENT 1290");
      owner.run(
          HardenedDatabase.sqlOfTheManual("run/alerts.md", "## The journal's open day lies ahead"));

      await()
          .atMost(SEVERAL_RUNS)
          .until(() -> Metrics.of(site).value("justonce_jobs_failing") == 0);
      assertThat(server.readiness()).doesNotContain("\"degraded\":true");
      assertThat(Metrics.of(site).value("justonce_journal_day_ahead")).isZero();
      assertThat(entriesOf(server, order)).containsExactly("PAYMENT 1290");
    }
  }
}
