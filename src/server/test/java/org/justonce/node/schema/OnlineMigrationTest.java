package org.justonce.node.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.OnPostgres;
import org.justonce.fixture.Proxies;
import org.justonce.fixture.Rivals;
import org.postgresql.ds.PGSimpleDataSource;

/** Tests migrating while other sessions write, mostly with src/test/resources/migrations. */
@OnPostgres
@Tag("landing")
class OnlineMigrationTest {

  private static final String WAITING_BUILDS =
      " FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock' AND query LIKE 'CREATE%CONCURRENTLY%'";

  @AutoClose private final Rivals nodeThreads = new Rivals();
  private PGSimpleDataSource database;

  @BeforeEach
  void connect(DataSource emptyDatabase) {
    database = (PGSimpleDataSource) emptyDatabase;
    database.setOptions("-c lock_timeout=5s -c timezone=UTC");
  }

  private Flyway flywayUpTo(String version) {
    return SchemaUpgrade.configure(database, "classpath:migrations", "history")
        .target(version)
        .load();
  }

  private Future<Boolean> startMigration(Flyway migrations) {
    return nodeThreads.start(
        () -> {
          SchemaUpgrade.apply(migrations);
          return true;
        });
  }

  /** Runs the SQL and returns the first value of its result; null if there is none. */
  private String sql(String sql) throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      ResultSet row = statement.execute(sql) ? statement.getResultSet() : null;
      return row != null && row.next() ? row.getString(1) : null;
    }
  }

  /** Opens a transaction that holds a writer's lock, so that an index build waits for it. */
  private Connection openWriteTransaction(String table) throws SQLException {
    Connection writer = database.getConnection();
    writer.setAutoCommit(false);
    try (Statement statement = writer.createStatement()) {
      statement.execute("SET idle_in_transaction_session_timeout = 0; SET transaction_timeout = 0");
      statement.execute("LOCK TABLE " + table + " IN ROW EXCLUSIVE MODE");
    }
    return writer;
  }

  private void awaitBlockedIndexBuild(String condition) {
    await("an index build waits for a lock")
        .until(() -> sql("SELECT pid" + WAITING_BUILDS + condition) != null);
  }

  private String indexNamesAndValidity() throws SQLException {
    return sql(
        """
        SELECT string_agg(indexrelid::regclass || ' ' || indisvalid, ', ' ORDER BY indexrelid)
        FROM pg_index WHERE indrelid = 'item'::regclass""");
  }

  private String versionsAndSuccess() throws SQLException {
    return sql("SELECT string_agg(version || ' ' || success, ', ' ORDER BY version) FROM history");
  }

  @Test
  void anIndexBuildBlocksASecondNodeButNoWriter() throws Exception {
    flywayUpTo("1").migrate();
    try (Connection writer = openWriteTransaction("item")) {
      Future<Boolean> first = startMigration(flywayUpTo("2"));
      awaitBlockedIndexBuild("");
      Future<Boolean> second = startMigration(flywayUpTo("2"));
      await("the second node waits for Flyway's lock")
          .until(
              () ->
                  sql(
                          "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND query LIKE 'SELECT pg_try_advisory%'")
                      != null);
      sql("INSERT INTO item VALUES (2, 'two')");
      writer.commit();
      assertThat(Rivals.result(first) && Rivals.result(second)).isTrue();
    }
    assertThat(indexNamesAndValidity()).isEqualTo("item_name true, item_id true");
    assertThat(versionsAndSuccess()).isEqualTo("1 true, 2 true");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pg_cancel_backend", "pg_terminate_backend"})
  void theNextStartRepairsAnInterruptedBuild(String interrupt) throws Exception {
    flywayUpTo("1").migrate();
    try (Connection writer = openWriteTransaction("item")) {
      Future<Boolean> first = startMigration(flywayUpTo("2"));
      awaitBlockedIndexBuild("");
      sql("SELECT " + interrupt + "(pid)" + WAITING_BUILDS);
      assertThatThrownBy(() -> Rivals.result(first)).hasStackTraceContaining("due to");
      writer.commit();
    }
    assertThat(indexNamesAndValidity()).isEqualTo("item_name false");
    assertThat(versionsAndSuccess()).isEqualTo("1 true");

    SchemaUpgrade.apply(flywayUpTo("2"));
    assertThat(indexNamesAndValidity()).isEqualTo("item_name true, item_id true");
    assertThat(versionsAndSuccess()).isEqualTo("1 true, 2 true");
  }

  @Test
  void afterAFailedBuildTheIndexesThatWereFinishedAreKept() throws Exception {
    flywayUpTo("1").migrate();
    sql("INSERT INTO item VALUES (1, 'again')");
    assertThatThrownBy(() -> SchemaUpgrade.apply(flywayUpTo("2"))).hasMessageContaining("item_id");
    String finishedIndexOid = sql("SELECT 'item_name'::regclass::oid");
    sql("DELETE FROM item WHERE name = 'again'");

    SchemaUpgrade.apply(flywayUpTo("2"));
    assertThat(indexNamesAndValidity()).isEqualTo("item_name true, item_id true");
    assertThat(sql("SELECT 'item_name'::regclass::oid")).isEqualTo(finishedIndexOid);
  }

  @Test
  void theReleasedMigrationThatIndexesAllOrderLinesRunsConcurrentlyToo() throws Exception {
    SchemaUpgrade.configure(database, "classpath:sql/migration", "schema_history")
        .target("38")
        .load()
        .migrate();
    try (Connection writer = openWriteTransaction("order_line")) {
      Future<Boolean> node = startMigration(SchemaMigration.schema(database));
      awaitBlockedIndexBuild(" AND query LIKE '%order_line_product%'");
      sql("DELETE FROM order_line");
      writer.commit();
      assertThat(Rivals.result(node)).isTrue();
    }
  }

  /** The autovacuum worker is throttled so much that it would never finish by itself. */
  @Test
  void autovacuumYieldsToAMigration() throws Exception {
    flywayUpTo("2").migrate();
    sql(
        """
        ALTER TABLE item SET (autovacuum_vacuum_cost_delay = 100, autovacuum_vacuum_cost_limit = 1);
        INSERT INTO item SELECT n, 'many' FROM generate_series(2, 200000) n""");
    try {
      sql("ALTER SYSTEM SET autovacuum_naptime = 1");
      sql("SELECT pg_reload_conf()");
      await("autovacuum runs on the table")
          .until(
              () ->
                  sql(
                          "SELECT pid FROM pg_stat_progress_vacuum WHERE datname = current_database() AND relid = 'item'::regclass")
                      != null);
    } finally {
      sql("ALTER SYSTEM RESET autovacuum_naptime");
      sql("SELECT pg_reload_conf()");
    }
    assertThat(Rivals.result(startMigration(flywayUpTo("3")))).isTrue();
    assertThat(versionsAndSuccess()).endsWith("3 true");
  }

  @Test
  void aPooledConnectionGetsItsTimeoutsBackEvenAfterAFailedBuild() throws Exception {
    flywayUpTo("1").migrate();
    sql("INSERT INTO item VALUES (1, 'again')");
    try (Connection pooled = database.getConnection();
        Statement statement = pooled.createStatement()) {
      statement.execute("SET lock_timeout = '7s'; SET statement_timeout = '1min'");
      pooled.setNetworkTimeout(Runnable::run, 90_000);
      Flyway migrations =
          SchemaUpgrade.configure(poolOf(pooled), "classpath:migrations", "history")
              .target("3")
              .load();
      assertThatThrownBy(migrations::migrate).hasMessageContaining("item_id");
      sql("DELETE FROM item");
      migrations.migrate();

      ResultSet limits =
          statement.executeQuery(
              "SELECT current_setting('lock_timeout') || ' ' || current_setting('statement_timeout')");
      limits.next();
      assertThat(limits.getString(1)).isEqualTo("7s 1min");
      assertThat(pooled.getNetworkTimeout()).isEqualTo(90_000);
    }
  }

  private static DataSource poolOf(Connection connection) {
    return new PGSimpleDataSource() {
      private static final long serialVersionUID = 1L;

      @Override
      public Connection getConnection() {
        return Proxies.of(
            Connection.class,
            (proxy, method, arguments) ->
                method.getName().equals("close") ? null : method.invoke(connection, arguments));
      }
    };
  }

  @Test
  void noTimeLimitOfTheSessionEndsABuildOrAMigration() throws Exception {
    flywayUpTo("1").migrate();
    database.setSocketTimeout(3);
    database.setOptions(
        "-c lock_timeout=3s -c statement_timeout=3s -c transaction_timeout=3s -c idle_in_transaction_session_timeout=3s");
    Future<Boolean> node;
    try (Connection writer = openWriteTransaction("item")) {
      node = startMigration(flywayUpTo("4"));
      awaitBlockedIndexBuild(" AND query_start < now() - interval '3.5 s'");
      writer.commit();
    }
    assertThat(Rivals.result(node)).isTrue();
    assertThat(versionsAndSuccess()).isEqualTo("1 true, 2 true, 3 true, 4 true");
  }
}
