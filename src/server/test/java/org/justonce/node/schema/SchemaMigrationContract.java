package org.justonce.node.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Proxies;
import org.justonce.fixture.TestDatabase;
import org.justonce.it.rig.ApiKeys;
import org.postgresql.ds.PGSimpleDataSource;

/** What a migration does to an empty database, whichever it is. */
abstract class SchemaMigrationContract {

  private static final Set<String> TABLES =
      Set.of(
          "api_key",
          "api_key_guard",
          "audit_entry",
          "broker_term",
          "closed_message",
          "approval",
          "approval_plan",
          "refund_key",
          "customer_order",
          "event_resend",
          "payment_authorization",
          "fail_fast_switch",
          "heartbeat",
          "outbound_stop",
          "hourly_figure",
          "idempotency_record",
          "idempotency_tombstone",
          "inbox",
          "indexed_metadata_key",
          "order_id_seed",
          "order_metadata_index",
          "journal_day",
          "journal_entry",
          "journal_head",
          "journal_total",
          "key_refusal",
          "message_failure",
          "money_back",
          "order_history",
          "order_line",
          "order_note",
          "order_reference",
          "outbox",
          "payment",
          "payment_attempt",
          "payment_request",
          "pending_refund",
          "product",
          "product_import",
          "product_import_row",
          "provider_account",
          "work_item",
          "daily_stake",
          "provider_event",
          "recovery",
          "refund",
          "reply",
          "reversal_share",
          "webhook_attempt",
          "webhook_delivery",
          "webhook_endpoint",
          "webhook_subscription",
          "schema_history",
          "stock_movement");

  /** Their rows belong to the schema. */
  private static final Set<String> FILLED =
      Set.of(
          "schema_history",
          "fail_fast_switch",
          "api_key_guard",
          "heartbeat",
          "journal_head",
          "order_id_seed",
          "outbound_stop");

  @Test
  void itCreatesTheSchemaAndNoData(DataSource dataSource) throws Exception {
    SchemaMigration.migrate(dataSource, false);
    Set<String> tables = new TreeSet<>(TABLES);
    if (dataSource instanceof PGSimpleDataSource) {
      tables.add("reserved_units");
    }
    assertThat(TestDatabase.tablesIn(dataSource)).isEqualTo(tables);
    for (String table : tables) {
      if (!FILLED.contains(table)) {
        assertThat(count(dataSource, "SELECT count(*) FROM " + table)).as(table).isZero();
      }
    }
  }

  @Test
  void aMigrationMayBuildIndexesConcurrently(DataSource dataSource) throws Exception {
    SchemaUpgrade.apply(
        SchemaUpgrade.configure(dataSource, "classpath:migrations", "history").target("2").load());
    assertThatThrownBy(() -> execute(dataSource, "INSERT INTO item VALUES (1, 'again')"))
        .message()
        .containsIgnoringCase("item_id");
  }

  @Test
  void aSecondRunChangesNothing(DataSource dataSource) throws Exception {
    SchemaMigration.migrate(dataSource, true);
    long applied = count(dataSource, "SELECT count(*) FROM \"schema_history\"");
    long data = count(dataSource, "SELECT count(*) FROM \"development_data_history\"");
    SchemaMigration.migrate(dataSource, true);
    assertThat(count(dataSource, "SELECT count(*) FROM \"schema_history\"")).isEqualTo(applied);
    assertThat(count(dataSource, "SELECT count(*) FROM \"development_data_history\""))
        .isEqualTo(data);
    assertThat(count(dataSource, "SELECT count(*) FROM product")).isEqualTo(2);
  }

  @Test
  void developmentDataComesOnlyWhenItIsAskedForAlsoLater(DataSource dataSource) throws Exception {
    SchemaMigration.migrate(dataSource, false);
    assertThat(TestDatabase.tablesIn(dataSource)).doesNotContain("development_data_history");
    SchemaMigration.migrate(dataSource, true);
    assertThat(TestDatabase.tablesIn(dataSource)).contains("development_data_history");
    assertThat(count(dataSource, "SELECT count(*) FROM api_key")).isEqualTo(3);
    SchemaMigration.migrate(dataSource, false);
  }

  @Test
  void theDevelopmentDataIsWhatTheDocumentationPromises(DataSource dataSource) throws Exception {
    SchemaMigration.migrate(dataSource, true);
    assertThat(
            count(
                dataSource,
                """
                SELECT count(*) FROM product WHERE currency = 'EUR' AND
                  (sku = 'espresso-beans-1kg' AND price_minor = 1290 AND available = 1000000
                   OR sku = 'limited-edition' AND price_minor = 9900 AND available = 10)"""))
        .isEqualTo(2);
    assertThat(keyHash(dataSource, "demo-a")).isEqualTo(ApiKeys.sha256("demo-key-a"));
    assertThat(keyHash(dataSource, "demo-b")).isEqualTo(ApiKeys.sha256("demo-key-b"));
    assertThat(keyHash(dataSource, "demo-ops")).isEqualTo(ApiKeys.sha256("demo-key-ops"));
  }

  /** Its keys are public: a server that others can reach must not serve what is left over. */
  @Test
  void developmentDataIsRememberedWhenItIsNoLongerAskedFor(DataSource dataSource) {
    assertThat(SchemaMigration.hasDevelopmentData(dataSource)).isFalse();
    SchemaMigration.migrate(dataSource, false);
    assertThat(SchemaMigration.hasDevelopmentData(dataSource)).isFalse();
    SchemaMigration.migrate(dataSource, true);
    SchemaMigration.migrate(dataSource, false);
    assertThat(SchemaMigration.hasDevelopmentData(dataSource)).isTrue();
  }

  @Test
  void aRecordIsRunningOrHasAnAnswer(DataSource dataSource) throws Exception {
    SchemaMigration.migrate(dataSource, false);
    execute(
        dataSource,
        """
        INSERT INTO idempotency_record (tenant, idempotency_key, fingerprint, state, created_at, expires_at)
        VALUES ('t', 'k', 'f', 'PROCESSING', CURRENT_TIMESTAMP, CURRENT_TIMESTAMP)""");
    String change = "UPDATE idempotency_record SET state = ";

    for (String wrong : Set.of("'COMPLETED'", "'OTHER'", "'OTHER', status = 201")) {
      assertThatThrownBy(() -> execute(dataSource, change + wrong))
          .message()
          .containsIgnoringCase("idempotency_record_state");
    }
    execute(dataSource, change + "'COMPLETED', status = 201");
  }

  @Test
  void everyEntityFitsTheSchema(DataSource dataSource) {
    SchemaMigration.migrate(dataSource, false);
    try (EntityManagerFactory unit = TestDatabase.persistenceUnit(dataSource);
        EntityManager entityManager = unit.createEntityManager()) {
      assertThat(entityManager.getMetamodel().getEntities()).hasSize(22);
      assertThatCode(() -> SchemaMigration.checkEntities(entityManager)).doesNotThrowAnyException();
    }
  }

  @Test
  void anEntityThatDoesNotFitTheSchemaIsNoticed(DataSource dataSource) throws Exception {
    SchemaMigration.migrate(dataSource, false);
    execute(dataSource, "ALTER TABLE outbox DROP COLUMN payload");
    try (EntityManagerFactory unit = TestDatabase.persistenceUnit(dataSource);
        EntityManager entityManager = unit.createEntityManager()) {
      assertThatThrownBy(() -> SchemaMigration.checkEntities(entityManager))
          .isInstanceOf(RuntimeException.class);
    }
  }

  /** Whichever connection it is that breaks. */
  @Test
  void aDatabaseThatGoesAwayInTheMiddleIsWaitedFor(DataSource dataSource) throws Exception {
    SchemaMigration.migrate(dataSource, false);
    try (EntityManagerFactory unit = TestDatabase.persistenceUnit(dataSource);
        EntityManager entityManager = unit.createEntityManager()) {
      AtomicInteger connections = new AtomicInteger();
      int broken = 0;
      int used;
      do {
        broken++;
        connections.set(0);
        SchemaMigration migration =
            new SchemaMigration(
                breakingAt(dataSource, broken, connections), entityManager, Duration.ofMinutes(1));
        assertThatCode(migration::prepare).as("connection %d", broken).doesNotThrowAnyException();
        used = connections.get();
      } while (used >= broken);
      assertThat(broken).isGreaterThan(3);
    }
  }

  private static DataSource breakingAt(DataSource whole, int number, AtomicInteger connections) {
    return Proxies.of(
        DataSource.class,
        (proxy, method, arguments) -> {
          Object result = method.invoke(whole, arguments);
          if (result instanceof Connection connection && connections.incrementAndGet() == number) {
            connection.close();
          }
          return result;
        });
  }

  @Test
  void aDatabaseThatStaysAwayKeepsTheApplicationFromStarting(DataSource dataSource)
      throws Exception {
    try (EntityManagerFactory unit = TestDatabase.persistenceUnit(dataSource);
        EntityManager entityManager = unit.createEntityManager()) {
      SchemaMigration migration =
          new SchemaMigration(
              breakingAt(dataSource, 2, new AtomicInteger()), entityManager, Duration.ZERO);
      assertThatThrownBy(migration::prepare).hasStackTraceContaining("SQLException");
    }
  }

  private static String keyHash(DataSource dataSource, String client) throws SQLException {
    List<String> hashes = new ArrayList<>();
    try (Connection connection = dataSource.getConnection();
        Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT key_hash FROM api_key WHERE client = '" + client + "'")) {
      while (rows.next()) {
        hashes.add(rows.getString(1));
      }
    }
    assertThat(hashes).hasSize(1);
    return hashes.get(0);
  }

  private static long count(DataSource dataSource, String query) throws SQLException {
    try (Connection connection = dataSource.getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      row.next();
      return row.getLong(1);
    }
  }

  static void execute(DataSource dataSource, String sql) throws SQLException {
    try (Connection connection = dataSource.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
