package org.justonce.node.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.JdbcRows;
import org.justonce.fixture.OnPostgres;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.Rows;
import org.justonce.fixture.TestDatabase;
import org.postgresql.ds.PGSimpleDataSource;

/** Tests schema migration at startup with PostgreSQL's locks, encodings and privileges. */
@OnPostgres
@Tag("landing")
class SchemaMigrationPostgresTest extends SchemaMigrationContract {

  private static final Duration FAST_POLL = Duration.ofMillis(10);

  private final Logger log = Logger.getLogger(SchemaUpgrade.class.getName());

  /** Flyway's default of 50 attempts, one per second, would run out during a long migration. */
  @Test
  void flywayIsConfiguredToWaitIndefinitelyForAnotherNodesMigration(DataSource dataSource) {
    assertThat(
            SchemaUpgrade.configure(dataSource, "classpath:sql/migration", "any")
                .getLockRetryCount())
        .isEqualTo(-1);
  }

  /** Without statistics, PostgreSQL expects a lookup by a new column to find 0.5 % of the table. */
  @Test
  void anUpgradeCollectsStatisticsOfNewColumns(DataSource dataSource) {
    SchemaUpgrade.configure(dataSource, "classpath:sql/migration", "schema_history")
        .target("55")
        .load()
        .migrate();
    Rows rows = new JdbcRows(dataSource);
    rows.run(
        "INSERT INTO payment (id, provider, provider_ref, status, amount_minor, currency, reason, door, recorded_at)"
            + " VALUES ('p', 'bank', 'tx', 'UNAPPLIED', 1, 'EUR', 'order-not-found', 'QUEUE', now())");
    rows.run("ANALYZE payment");

    SchemaMigration.migrate(dataSource, false);

    assertThat(
            rows.run(
                "SELECT attname FROM pg_stats WHERE schemaname = current_schema() AND tablename = 'payment'"))
        .contains("receipt_id")
        .containsAll(
            rows.run(
                "SELECT column_name FROM information_schema.columns WHERE table_schema = current_schema() AND table_name = 'payment'"));
  }

  /** The lock stands for a long transaction on a node that is not upgraded yet. */
  @Test
  void startupWaitsForALockedTable(DataSource dataSource) throws Exception {
    SchemaMigration.migrate(dataSource, false);
    ((PGSimpleDataSource) dataSource).setOptions("-c lock_timeout=1s -c timezone=UTC");
    try (EntityManagerFactory unit = TestDatabase.persistenceUnit(dataSource);
        EntityManager entityManager = unit.createEntityManager();
        Rivals threads = new Rivals();
        Connection lockHolder = dataSource.getConnection();
        Statement statement = lockHolder.createStatement()) {
      lockHolder.setAutoCommit(false);
      statement.execute("LOCK TABLE customer_order IN ACCESS EXCLUSIVE MODE");
      SchemaMigration migration =
          new SchemaMigration(dataSource, entityManager, Duration.ofMinutes(1));
      Future<Boolean> startup = threads.start(Executors.callable(migration::prepare, true));
      await("the migration is blocked").until(() -> hasLockWaiter(statement));
      await("the migration's lock wait times out").until(() -> !hasLockWaiter(statement));
      lockHolder.rollback();
      assertThat(Rivals.result(startup)).isTrue();
    }
  }

  /** A backup holds its locks until it ends, and writers queue behind a waiting ALTER TABLE. */
  @Test
  void anUpgradeWaitsForABackupToEndAndWritersGetThroughMeanwhile(DataSource dataSource)
      throws Exception {
    SchemaUpgrade.configure(dataSource, "classpath:sql/migration", "schema_history")
        .target("16")
        .load()
        .migrate();
    // Without a session timeout, only the upgrade's own lock timeout lets a writer through.
    ((PGSimpleDataSource) dataSource).setOptions("-c lock_timeout=0 -c timezone=UTC");
    assertThat(OnlineMigration.LOCK_WAIT_MS).isLessThan(500);
    List<LogRecord> logRecords = new CopyOnWriteArrayList<>();
    log.setFilter(logRecords::add);
    try (EntityManagerFactory unit = TestDatabase.persistenceUnit(dataSource);
        EntityManager entityManager = unit.createEntityManager();
        Rivals threads = new Rivals();
        Connection backup = dataSource.getConnection();
        Connection client = dataSource.getConnection();
        Statement dump = backup.createStatement();
        Statement write = client.createStatement()) {

      write.execute("SET lock_timeout = '30s'");
      dump.execute("SET application_name = 'pg_dump'");
      backup.setAutoCommit(false);
      dump.execute("LOCK TABLE customer_order IN ACCESS SHARE MODE");
      SchemaMigration migration = new SchemaMigration(dataSource, entityManager, Duration.ZERO);
      Future<Boolean> startup = threads.start(Executors.callable(migration::prepare, true));
      for (int attempt = 0; attempt < 3; attempt++) {
        await("the migration is blocked").pollInterval(FAST_POLL).until(() -> hasLockWaiter(dump));
        assertThatCode(() -> write.execute("DELETE FROM customer_order"))
            .doesNotThrowAnyException();
        await("the migration backs off").pollInterval(FAST_POLL).until(() -> !hasLockWaiter(dump));
      }
      assertThat(startup).isNotDone();
      assertThat(logRecords)
          .singleElement()
          .extracting(LogRecord::getMessage)
          .asString()
          .startsWith("Waiting to upgrade the database schema")
          .contains("in use by pg_dump (process ");
      backup.rollback();
      assertThat(Rivals.result(startup)).isTrue();
      assertThat(migration.applied()).contains(migration.needed());
    } finally {
      log.setFilter(null);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"SQL_ASCII", "LATIN1"})
  void aDatabaseThatIsNotUtf8IsRejected(String encoding, DataSource dataSource) throws Exception {
    PGSimpleDataSource other = (PGSimpleDataSource) dataSource;
    String name = encoding.toLowerCase(Locale.ROOT) + "_" + other.getDatabaseName();
    try (Connection connection = other.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE DATABASE %s ENCODING '%s' TEMPLATE template0 LC_COLLATE 'C' LC_CTYPE 'C'"
              .formatted(name, encoding));
    }
    other.setDatabaseName(name);
    SchemaMigration migration = new SchemaMigration(other, null, Duration.ZERO);
    assertThatThrownBy(migration::prepare)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContainingAll(name, encoding, "ENCODING 'UTF8' TEMPLATE template0");
  }

  /** On Azure, the owner of a database does not own its schema and so cannot create tables. */
  @ParameterizedTest
  @ValueSource(strings = {"CREATE", "ALL"})
  void aUserWhoMayNotCreateTablesIsToldTheGrant(String revoked, DataSource dataSource)
      throws Exception {
    PGSimpleDataSource database = (PGSimpleDataSource) dataSource;
    String user = "owner_of_" + database.getDatabaseName();
    try (Connection connection = database.getConnection();
        Statement admin = connection.createStatement()) {
      admin.execute(
          """
          CREATE ROLE %1$s LOGIN; ALTER DATABASE %2$s OWNER TO %1$s;
          ALTER SCHEMA public OWNER TO postgres; REVOKE %3$s ON SCHEMA public FROM PUBLIC"""
              .formatted(user, database.getDatabaseName(), revoked));
      database.setUser(user);
      String grant = "GRANT USAGE, CREATE ON SCHEMA public TO " + user + ";";
      assertThatThrownBy(new SchemaMigration(database, null, Duration.ZERO)::prepare)
          .hasMessageContaining("its owner, postgres, run: " + grant);

      admin.execute(grant);
      SchemaMigration.migrate(database, false);
    }
  }

  @Test
  void aUserWhoDoesNotOwnTheTablesIsToldToMigrateSeparately(DataSource dataSource)
      throws Exception {
    PGSimpleDataSource database = (PGSimpleDataSource) dataSource;
    String user = "user_of_" + database.getDatabaseName();
    SchemaUpgrade.configure(database, "classpath:sql/migration", "schema_history")
        .target("1")
        .load()
        .migrate();
    execute(
        database,
        "CREATE ROLE %1$s LOGIN; GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO %1$s"
            .formatted(user));
    database.setUser(user);
    assertThatThrownBy(() -> SchemaMigration.migrate(database, false))
        .hasMessageContaining("migrate' as their owner")
        .hasMessageNotContaining("GRANT");
  }

  /** PostgreSQL imitates each engine, with a function and a view that shadow its catalog. */
  @ParameterizedTest
  @CsvSource({
    "CockroachDB CCL v24.3.0 (x86_64-pc-linux-gnu), plpgsql, CockroachDB",
    "PostgreSQL 15.2-YB-2.25.0.0-b0 on x86_64-pc-linux-gnu, plpgsql, YugabyteDB",
    "PostgreSQL 17.5 on x86_64-pc-linux-gnu, citus, Citus",
    "PostgreSQL 17.5 on x86_64-pc-linux-gnu, plpgsql,"
  })
  void theStartWarnsOfADistributedEngine(
      String version, String extension, String engine, DataSource dataSource) throws Exception {
    execute(
        dataSource,
        "CREATE FUNCTION version() RETURNS text RETURN '%s'; CREATE VIEW pg_extension AS SELECT '%s' AS extname"
            .formatted(version, extension));
    ((PGSimpleDataSource) dataSource).setCurrentSchema("public,pg_catalog");
    List<String> warnings = new CopyOnWriteArrayList<>();
    Logger engineLog = Logger.getLogger(DistributedEngine.class.getName());
    engineLog.setFilter(entry -> warnings.add(entry.getMessage()));
    try {
      SessionCheck.verify(dataSource);
    } finally {
      engineLog.setFilter(null);
    }
    assertThat(warnings)
        .hasSize(engine == null ? 0 : 1)
        .allSatisfy(warning -> assertThat(warning).contains(engine, "untested", "purges may fail"));
  }

  private static boolean hasLockWaiter(Statement statement) throws Exception {
    try (var row =
        statement.executeQuery(
            """
            SELECT count(*) > 0 FROM pg_locks WHERE NOT granted AND relation = 'customer_order'::regclass""")) {
      row.next();
      return row.getBoolean(1);
    }
  }
}
