package org.justonce.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.fixture.Ports;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Postgres;
import org.justonce.it.rig.PostgresDatabase;

/** Tests the {@code check} command on a PostgreSQL of its own, which asks for passwords. */
@Tag("database")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("landing")
class DatabaseCheckCommandTest {

  private static final String FORGET_MIGRATIONS_AFTER_28 =
      "DELETE FROM schema_history WHERE version::numeric > 28";
  private static final String ANOTHER_OWNER =
      "REASSIGN OWNED BY justonce TO postgres; GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO justonce";

  private Postgres postgres;
  private Rows admin;
  private PostgresDatabase database;
  @TempDir private Path folder;

  @BeforeAll
  void start() throws IOException {
    postgres = Postgres.startForUnitTest();
    postgres.create("migrated").migrate(false);
    admin = postgres.create("admin").rows();
    Path rules = Path.of(admin.run("SHOW hba_file").get(0));
    Files.writeString(
        rules, "host all justonce 127.0.0.1/32 scram-sha-256\n" + Files.readString(rules));
    admin.run("SELECT pg_reload_conf()");
  }

  @AfterAll
  void stop() {
    postgres.close();
  }

  private void createDatabase(String options, String... changes) {
    database = postgres.create("checked");
    admin.run("DROP DATABASE checked");
    admin.run("CREATE DATABASE checked OWNER justonce " + options);
    List.of(changes).forEach(database.rows()::run);
  }

  private void createMigrated(String... changes) {
    createDatabase("TEMPLATE migrated", changes);
  }

  private CheckRun check(String... settings) {
    return CheckRun.of(
        folder,
        List.of(
            "db.port",
            "" + database.port(),
            "db.name",
            "checked",
            "db.password",
            PostgresDatabase.PASSWORD),
        settings);
  }

  @Test
  void anEmptyDatabasePassesAndStaysEmpty() {
    createDatabase("");

    assertThat(check().passed()).containsPattern("migrations: no tables yet, \\d\\d+ pending");
    assertThat(database.rows().run("SELECT tablename FROM pg_tables WHERE schemaname = 'public'"))
        .isEmpty();
  }

  @Test
  void aMigratedDatabasePassesAndEachOfItsTablesIsChecked() {
    createMigrated();
    long tables =
        database.rows().count("SELECT COUNT(*) - 1 FROM pg_tables WHERE schemaname = 'public'");

    assertThat(check().passed())
        .contains(", 0 pending", "all " + tables + " tables")
        .doesNotContain("warning");
  }

  @Test
  void aWrongLoginOrNameFailsWithItsRemedy() {
    createDatabase("");

    await()
        .untilAsserted(
            () ->
                assertThat(check("db.password", "hush").failure())
                    .contains("password authentication failed", "JUSTONCE_DB_PASSWORD")
                    .doesNotContain("hush"));
    assertThat(check("db.name", "nowhere").failure()).contains("nowhere", "JUSTONCE_DB_NAME");
    assertThat(check("db.ssl-mode", "require").failure()).contains("SSL", "_SSL_MODE");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "ENCODING 'SQL_ASCII' LOCALE 'C' TEMPLATE template0 | SELECT 1 | has the encoding SQL_ASCII",
        "\"\" | ALTER DATABASE checked SET default_transaction_read_only = on | a standby, or read-only",
        "\"\" | ALTER DATABASE checked OWNER TO postgres | GRANT USAGE, CREATE ON SCHEMA public TO justonce",
        "\"\" | CREATE TABLE invoice (id int) | is not empty: it has invoice"
      })
  void aNewDatabaseInWhichTheStartFailsFailsTheCheck(String options, String change, String text) {
    createDatabase(options, change);

    assertThat(check().failure()).contains(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        ANOTHER_OWNER + "; " + FORGET_MIGRATIONS_AFTER_28 + " | rights: The tables need an upgrade",
        "ALTER TABLE payment OWNER TO postgres; GRANT ALL ON payment TO justonce; "
            + FORGET_MIGRATIONS_AFTER_28
            + " | migrate' as their owner",
        ANOTHER_OWNER
            + "; REVOKE DELETE ON outbox FROM justonce; REVOKE UPDATE ON inbox FROM justonce | GRANT SELECT, INSERT, UPDATE, DELETE ON inbox, outbox TO justonce;",
        "ALTER TABLE schema_history OWNER TO postgres | GRANT SELECT ON schema_history TO justonce;",
        "UPDATE schema_history SET checksum = 1 WHERE version = '7' | checksum mismatch for migration version 7",
        "UPDATE schema_history SET success = FALSE WHERE version = '7' | failed migration to version 7",
        "DELETE FROM schema_history WHERE version = '7' | not applied to database: 7",
        "DROP TABLE inbox CASCADE | tables are missing: inbox",
        "INSERT INTO webhook_endpoint (id, tenant, url, events, secrets, state, created_at, failures) VALUES ('a', 'a', 'a', '', '$0123abcd$x', 'ON', now(), 0) | secrets: justonce.secrets.keys lacks the key"
      })
  void aMigratedDatabaseThatANodeCannotUseFailsTheCheck(String change, String text) {
    createMigrated(change);

    assertThat(check().failure()).contains(text);
  }

  @Test
  void aUserWhoMayNotCreateTablesPassesWhileNothingIsPending() {
    createMigrated(
        ANOTHER_OWNER,
        "REVOKE INSERT ON schema_history FROM justonce",
        "CREATE TABLE of_others (id int)");

    assertThat(check().passed()).contains(", 0 pending");
  }

  @Test
  void pendingMigrationsPassAndStayPending() {
    createMigrated(FORGET_MIGRATIONS_AFTER_28, "ALTER TABLE webhook_endpoint DROP COLUMN headers");

    assertThat(check().passed()).containsPattern("version 28, \\d\\d+ pending");
    assertThat(database.rows().count("SELECT max(version::int) FROM schema_history")).isEqualTo(28);
  }

  /** An older node runs on the newer schema during a rolling upgrade, and after a rollback. */
  @Test
  void aNewerSchemaIsAWarning() {
    createMigrated(
        "INSERT INTO schema_history VALUES (9999, '9999', 'a', 'SQL', 'V9999__a.sql', 1, 'a', now(), 0, TRUE)");

    assertThat(check().passed())
        .contains("version 9999", "warning  migrations: the schema is newer");
  }

  @Test
  void storedDevelopmentDataIsFoundWithoutItsSetting() {
    createMigrated();
    database.migrate(true);

    assertThat(check().passed()).contains("development data");
  }

  @Test
  void aPrimaryWithoutItsSynchronousStandbyFails() {
    createDatabase("");
    admin.run("ALTER SYSTEM SET synchronous_standby_names = 'absent'");
    try {
      admin.run("SELECT pg_reload_conf()");
      await()
          .untilAsserted(
              () -> assertThat(check().failure()).contains("waits for a synchronous standby"));
    } finally {
      admin.run("ALTER SYSTEM RESET synchronous_standby_names");
      admin.run("SELECT pg_reload_conf()");
      await().until(() -> admin.run("SHOW synchronous_standby_names").equals(List.of("")));
    }
  }

  @ParameterizedTest
  @CsvSource({"prefer", "disable"})
  @Timeout(120)
  void hostsThatAreDownOrHangAreWarningsBesideThePrimary(String sslMode) throws IOException {
    createDatabase("");
    try (ServerSocket hanging = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      String hosts =
          "127.0.0.1:%d,127.0.0.1:%d,127.0.0.1".formatted(Ports.free(), hanging.getLocalPort());

      CheckRun run = check("db.host", hosts, "db.ssl-mode", sslMode);

      assertThat(run.passed()).contains(database.port() + ": logged in to the primary");
      assertThat(run.lines("warning"))
          .satisfiesExactly(
              line -> assertThat(line).contains("refused"),
              line -> assertThat(line).contains("timed out"));
    }
  }

  @Test
  void twoPrimariesFailButOneThatIsNamedTwicePasses() {
    createDatabase("");
    assertThat(check("db.host", "localhost:" + database.port() + ",127.0.0.1").passed())
        .contains("migrations");
    try (Postgres other = Postgres.startForUnitTest()) {
      String hosts = "127.0.0.1:" + other.create("checked").port() + ",127.0.0.1";

      assertThat(check("db.host", hosts).failure()).contains("a second primary");
    }
  }
}
