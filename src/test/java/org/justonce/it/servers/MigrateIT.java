package org.justonce.it.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.TestBed;
import org.justonce.node.schema.SchemaMigration;

/** Tests the server jar's {@code migrate} command, with real psql and PgBouncer processes. */
@OwnServers
@Tag("not-per-server")
@Tag("proof")
class MigrateIT {

  @TempDir private Path folder;

  /** Runs the jar and asserts its exit status. Returns stdout on success, and stderr otherwise. */
  private String runJar(int status, Map<String, String> variables, String... arguments)
      throws IOException {
    try (PackagedServer command = new PackagedServer(folder, variables, arguments)) {
      assertThat(command.awaitExit()).as(Files.readString(command.stderrFile())).isEqualTo(status);
      return status == 0
          ? String.join("\n", command.outputLines())
          : Files.readString(command.stderrFile());
    }
  }

  private int psql(PostgresDatabase database, String sql) throws Exception {
    return new ProcessBuilder(
            "psql",
            "-X",
            "-f",
            Files.writeString(folder.resolve("upgrade.sql"), sql).toString(),
            "postgresql://%s@127.0.0.1:%d/%s"
                .formatted(PostgresDatabase.USER, database.port(), database.name()))
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("psql.log").toFile())
        .start()
        .waitFor();
  }

  private static List<String> schemaOf(PostgresDatabase database) {
    return database
        .rows()
        .run(
            """
            SELECT concat_ws(' ', table_name, column_name, data_type, is_nullable) FROM information_schema.columns WHERE table_schema = 'public'
            UNION SELECT indexdef FROM pg_indexes WHERE schemaname = 'public'
            UNION SELECT concat_ws(' ', installed_rank, version, description, checksum) FROM schema_history ORDER BY 1""");
  }

  @Test
  void thePrintedSqlCreatesTheSameSchemaAsTheCommandAndCannotRunTwice(TestBed bed)
      throws Exception {
    PostgresDatabase byCommand = bed.postgres().create("migrated");
    PostgresDatabase byHand = bed.postgres().create("migrated_by_hand");

    assertThat(runJar(0, PackagedServer.environmentFor(byCommand), "migrate"))
        .startsWith("The schema has version");
    String sql = runJar(0, PackagedServer.environmentFor(byHand), "migrate", "--sql");
    assertThat(byHand.rows().count("SELECT COUNT(*) FROM pg_tables WHERE schemaname = 'public'"))
        .isZero();
    assertThat(psql(byHand, sql.substring(0, sql.lastIndexOf("BEGIN;", sql.indexOf("V31__")))))
        .as("up to schema 30")
        .isZero();
    String remainingSql = runJar(0, PackagedServer.environmentFor(byHand), "migrate", "--sql");

    assertThat(psql(byHand, remainingSql)).isZero();
    assertThat(psql(byHand, remainingSql)).isNotZero();
    assertThat(schemaOf(byHand)).isEqualTo(schemaOf(byCommand));
    assertThat(folder.resolve("justonce-data")).doesNotExist();
  }

  @Test
  void thePrintedSqlReplacesAnIndexThatAFailedBuildHasLeft(TestBed bed) throws Exception {
    PostgresDatabase database = bed.postgres().create("migrated_again");
    String sql = runJar(0, PackagedServer.environmentFor(database), "migrate", "--sql");
    assertThat(psql(database, sql.substring(0, sql.lastIndexOf("BEGIN;", sql.indexOf("V39__")))))
        .isZero();
    String failingBuild =
        """
        CREATE INDEX CONCURRENTLY order_line_product ON schema_history ((installed_rank / 0));""";
    assertThat(psql(database, failingBuild)).isZero();
    String index =
        "SELECT indrelid::regclass || ' ' || indisvalid FROM pg_index WHERE indexrelid = 'order_line_product'::regclass";
    assertThat(database.rows().run(index)).containsExactly("schema_history false");
    String remainingSql = runJar(0, PackagedServer.environmentFor(database), "migrate", "--sql");

    assertThat(remainingSql).contains("CREATE INDEX CONCURRENTLY", "SHARE UPDATE EXCLUSIVE");
    assertThat(
            psql(
                database,
                "SET statement_timeout = '3s';\n" + remainingSql + "SELECT pg_sleep(3.5);"))
        .isZero();
    assertThat(database.rows().run(index)).containsExactly("order_line true");
  }

  @Test
  void withoutDdlRightsTheErrorNamesTheRequiredGrant(TestBed bed) throws IOException {
    PostgresDatabase database = bed.postgres().create("not_ours");
    database.rows().run("ALTER DATABASE not_ours OWNER TO postgres");

    assertThat(runJar(1, PackagedServer.environmentFor(database), "migrate"))
        .contains("GRANT USAGE, CREATE ON SCHEMA public", "as their owner", "permission denied");

    SchemaMigration.migrate(database.dataSource(), false);
    Map<String, String> misspeltEnvironment = PackagedServer.environmentFor(database);
    misspeltEnvironment.put("JUSTONCE_DB_USRE", "postgres");
    assertThat(runJar(78, misspeltEnvironment, "migrate"))
        .contains("JUSTONCE_DB_USRE", "did you mean JUSTONCE_DB_USER?");
    assertThat(runJar(1, PackagedServer.environmentFor(database), "migrate"))
        .contains("permission denied for table")
        .doesNotContain("\tat ");
  }

  @ParameterizedTest
  @CsvSource({"session, 0, The schema has", "transaction, 1, pool_mode = session"})
  void aConnectionPoolerMustRunInSessionMode(
      String mode, int status, String expectedOutput, TestBed bed) throws IOException {
    PostgresDatabase database = bed.postgres().create("pooled_" + mode);
    int port = Ports.free();
    Path log = folder.resolve("pgbouncer.log");
    Path config =
        Files.writeString(
            folder.resolve("pgbouncer.ini"),
            """
            [databases]
            * = host=127.0.0.1 port=%d user=%s
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %d
            unix_socket_dir =
            auth_type = any
            ignore_startup_parameters = extra_float_digits
            pool_mode = %s
            %s
            """
                .formatted(
                    database.port(),
                    PostgresDatabase.USER,
                    port,
                    mode,
                    System.getProperty("user.name").equals("root") ? "user = nobody" : ""));
    Process pooler =
        new ProcessBuilder("/usr/sbin/pgbouncer", config.toString())
            .redirectError(log.toFile())
            .start();
    try {
      await("PgBouncer").until(() -> Files.readString(log).contains("process up"));
      assertThat(runJar(status, PackagedServer.environmentFor(database.viaPort(port)), "migrate"))
          .contains(expectedOutput);
    } finally {
      pooler.destroyForcibly();
    }
  }
}
