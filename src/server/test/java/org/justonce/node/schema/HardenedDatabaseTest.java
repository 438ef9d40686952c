package org.justonce.node.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.JdbcRows;
import org.justonce.fixture.Migrated;
import org.justonce.fixture.OnPostgres;
import org.justonce.fixture.Rows;
import org.justonce.fixture.TestDatabase;
import org.justonce.it.rig.HardenedDatabase;
import org.justonce.setting.CheckReport;

/** Tests the schema under a publication of all tables, and without default privileges. */
@OnPostgres
class HardenedDatabaseTest {

  private static final String TABLES_WITHOUT_IDENTITY =
      """
      SELECT relname FROM pg_class WHERE relnamespace = 'public'::regnamespace AND relkind = 'r'
      AND relreplident <> 'f' AND pg_get_replica_identity_index(oid) IS NULL""";

  /** Fires both triggers, as a node of 1.1.0 does, and leaves 20 units reserved. */
  private static final String PLACE_TWO_ORDERS_AND_PAY_ONE =
      """
      INSERT INTO %1$s.product (sku, currency, price_minor, available) VALUES ('oolong', 'EUR', 1, 99);
      INSERT INTO %1$s.customer_order (id, tenant, status, currency, total_minor, last_sequence, version, created_at, expires_at)
      SELECT id, 'acme', 'INVENTORY_RESERVED', 'EUR', 1, 1, 1, now(), now() FROM unnest(ARRAY['a', 'b']) id;
      INSERT INTO %1$s.order_line (order_id, line_number, sku, quantity, unit_price_minor)
      VALUES ('a', 1, 'oolong', 1, 1), ('b', 1, 'oolong', 20, 1);
      UPDATE %1$s.customer_order SET status = 'PAID' WHERE id = 'a';
      """;

  private static long reservedUnits(DataSource database, String schema) {
    return new JdbcRows(database)
        .count("SELECT SUM(units) FROM " + schema + ".reserved_units WHERE sku = 'oolong'");
  }

  private static void migrateTo(DataSource database, String version) {
    SchemaUpgrade.configure(database, "classpath:sql/migration", SchemaMigration.HISTORY)
        .target(version)
        .load()
        .migrate();
  }

  /** Returns the failures and warnings of the check. */
  private static List<String> complaints(DataSource user) {
    List<String> lines = new ArrayList<>();
    CheckReport report = new CheckReport(lines::add);
    if (report.test(
        "sessions",
        () -> {
          SessionCheck.verify(user);
          return "usable";
        })) {
      new SchemaCheck(new Catalog(user), report).run();
    }
    return lines.stream().filter(line -> line.matches("(FAILED|warning).*")).toList();
  }

  private static void assertANodeCanWork(HardenedDatabase database) {
    Rows node = new JdbcRows(database.asNode());
    SchemaMigration.migrate(database.asNode(), false);
    node.run(PLACE_TWO_ORDERS_AND_PAY_ONE.formatted("public"));

    assertThat(reservedUnits(database.asNode(), "public")).isEqualTo(20);
    assertThat(node.run(TABLES_WITHOUT_IDENTITY)).isEmpty();
    assertThat(complaints(database.asNode()))
        .as("the release may have stopped before it posted its last entries")
        .allMatch(line -> line.startsWith("warning  journal"));
  }

  @Test
  void eachTableHasAReplicaIdentity(@Migrated DataSource database) {
    assertThat(new JdbcRows(database).run(TABLES_WITHOUT_IDENTITY)).isEmpty();
  }

  @Test
  void eachTableOfTheLibraryHasAReplicaIdentity(DataSource database) {
    TestDatabase.createLibraryTables(database, "postgresql");

    assertThat(new JdbcRows(database).run(TABLES_WITHOUT_IDENTITY)).isEmpty();
  }

  @Test
  void theSchemaHasOnlyObjectsWhoseRightsTheCheckKnows(@Migrated DataSource database) {
    assertThat(
            new JdbcRows(database)
                .run(
                    """
                    SELECT relname FROM pg_class WHERE relnamespace = 'public'::regnamespace AND relkind NOT IN ('r', 'i')
                    UNION SELECT proname FROM pg_proc WHERE pronamespace = 'public'::regnamespace
                    AND (prorettype <> 'trigger'::regtype OR coalesce(proconfig::text, '') NOT LIKE '%search_path=%')"""))
        .as("a sequence, view or function needs a grant in the manual, and a test in Catalog")
        .containsExactly("add_reserved_units");
  }

  @Tag("landing")
  @Test
  void aNewInstallationWorks(DataSource empty) {
    HardenedDatabase database = HardenedDatabase.withTheManualsGrants(empty);
    SchemaMigration.migrate(database.asOwner(), true);

    assertANodeCanWork(database);
  }

  @Tag("landing")
  @ParameterizedTest
  @ValueSource(ints = {15, 30, 39, 55, 71, 84})
  void theDataOfEachReleaseIsUpgraded(int schema, DataSource empty) throws Exception {
    HardenedDatabase database = withReleasedData(schema, empty);
    SchemaMigration.migrate(database.asOwner(), false);

    assertANodeCanWork(database);
  }

  private static HardenedDatabase withReleasedData(int schema, DataSource empty)
      throws IOException, SQLException {
    HardenedDatabase database = HardenedDatabase.withTheManualsGrants(empty);
    Path script = Path.of("src/test/resources/released/schema-" + schema, "postgres/database.sql");
    SchemaMigrationContract.execute(database.asOwner(), Files.readString(script));
    return database;
  }

  @Tag("landing")
  @Test
  void anUpgradeThatHasFailedInV63GoesOnAndOldNodesCanPayMeanwhile(DataSource empty)
      throws Exception {
    HardenedDatabase database = withReleasedData(55, empty);
    migrateTo(database.asOwner(), "62");
    assertThatThrownBy(
            () -> new JdbcRows(database.asOwner()).run("UPDATE journal_head SET is_backfilled = 1"))
        .hasStackTraceContaining("replica identity");
    assertThat(complaints(database.asOwner()))
        .singleElement()
        .asString()
        .contains("warning", "replica identity", "heartbeat, journal_head");

    migrateTo(database.asOwner(), "71");
    new JdbcRows(database.asNode()).run(PLACE_TWO_ORDERS_AND_PAY_ONE.formatted("public"));
    SchemaMigration.migrate(database.asOwner(), false);

    assertThat(reservedUnits(empty, "public")).isEqualTo(20);
  }

  @Tag("landing")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          REVOKE USAGE ON SCHEMA public FROM justonce        | GRANT USAGE ON SCHEMA public TO justonce;
          REVOKE USAGE ON LANGUAGE plpgsql FROM PUBLIC       | GRANT USAGE ON LANGUAGE plpgsql TO justonce;
          REVOKE UPDATE ON reserved_units FROM justonce      | ON reserved_units TO justonce;
          CREATE TABLE development_data_history (id int)     | GRANT SELECT ON development_data_history TO justonce;
          ALTER TABLE journal_head REPLICA IDENTITY DEFAULT  | fail: journal_head. Have their owner run: ALTER TABLE journal_head REPLICA IDENTITY FULL;
          ALTER TABLE outbox REPLICA IDENTITY NOTHING        | fail: outbox. Have their owner run: ALTER TABLE outbox REPLICA IDENTITY FULL;
          """)
  void theCheckNamesWhatANodeLacks(String change, String text, @Migrated DataSource migrated) {
    HardenedDatabase database = HardenedDatabase.withTheManualsGrants(migrated);
    new JdbcRows(migrated).run(change);

    assertThat(complaints(database.asNode())).singleElement().asString().contains("FAILED", text);
  }

  @Tag("landing")
  @Test
  void theCheckWarnsOfEntriesThatAreNotPosted(@Migrated DataSource database) {
    new JdbcRows(database)
        .run(
            """
            INSERT INTO journal_entry (id, booked_at, kind, subject, source_id, amount_minor, currency)
            VALUES ('e', now() - interval '2 minutes', 'PAYMENT', 'PAYMENT', 'p', 1, 'EUR')""");

    assertThat(complaints(database)).singleElement().asString().contains("warning", "not posted");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          public   | SET search_path = ''
          public   | CREATE SCHEMA other; CREATE TABLE other.reserved_units (LIKE reserved_units INCLUDING ALL); SET search_path = other
          public   | CREATE TEMP TABLE order_line (LIKE order_line); CREATE TEMP TABLE customer_order (LIKE customer_order)
          "A shop" | ALTER SCHEMA public RENAME TO "A shop"
          """)
  void theTriggersDependOnNeitherTheSearchPathNorTheSchemasName(
      String schema, String setup, @Migrated DataSource database) throws SQLException {
    SchemaMigrationContract.execute(
        database, setup + ";" + PLACE_TWO_ORDERS_AND_PAY_ONE.formatted(schema));

    assertThat(reservedUnits(database, schema)).isEqualTo(20);
  }

  @Test
  void theFunctionsLeaveTheCallersSearchPathAlone(@Migrated DataSource database)
      throws SQLException {
    SchemaMigrationContract.execute(
        database,
        "SET search_path = pg_catalog;"
            + PLACE_TWO_ORDERS_AND_PAY_ONE.formatted("public")
            + "SELECT public.add_reserved_units('oolong', 300);"
            + "CREATE TABLE public.seen AS SELECT current_setting('search_path')");

    assertThat(reservedUnits(database, "public")).isEqualTo(320);
    assertThat(new JdbcRows(database).run("SELECT * FROM seen")).containsExactly("pg_catalog");
  }
}
