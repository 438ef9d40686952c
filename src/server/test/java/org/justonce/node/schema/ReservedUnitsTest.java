package org.justonce.node.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.JdbcRows;
import org.justonce.fixture.OnPostgres;
import org.justonce.fixture.Rows;

/** Tests PostgreSQL's count of reserved units with the plain SQL of a node that knows no count. */
@OnPostgres
class ReservedUnitsTest {

  private static final String BEFORE_THE_TRIGGERS = "67";
  private static final String BEFORE_THE_BACKFILL = "70";
  private static final String THE_BACKFILL = "71";

  private DataSource database;
  private Rows rows;

  @BeforeEach
  void createAnOldShop(DataSource emptyDatabase) {
    database = emptyDatabase;
    rows = new JdbcRows(database);
    migrateTo(BEFORE_THE_TRIGGERS);
    rows.run(
        "INSERT INTO product (sku, currency, price_minor, available) VALUES ('tea', 'EUR', 1, 9)");
    place("a", 1);
    place("b", 20);
    place("c", 300);
  }

  private void migrateTo(String version) {
    SchemaUpgrade.configure(database, "classpath:sql/migration", "schema_history")
        .target(version)
        .load()
        .migrate();
  }

  private void place(String id, int quantity) {
    rows.run(
        """
        INSERT INTO customer_order (id, tenant, status, currency, total_minor, last_sequence, version, created_at, expires_at)
        VALUES (?, 'acme', 'INVENTORY_RESERVED', 'EUR', 1, 1, 1, now(), now())""",
        id);
    rows.run(
        "INSERT INTO order_line (order_id, line_number, sku, quantity, unit_price_minor) VALUES (?, 1, 'tea', ?::integer, 1)",
        id,
        String.valueOf(quantity));
  }

  private static String payment(String id) {
    return "UPDATE customer_order SET status = 'PAID' WHERE id = '" + id + "'";
  }

  private long reserved() {
    return rows.count("SELECT SUM(units) FROM reserved_units WHERE sku = 'tea'");
  }

  @Test
  void theBackfillCountsEachOrderOnceWheneverItChanges() throws SQLException {
    migrateTo(BEFORE_THE_BACKFILL);
    rows.run(payment("a"));
    place("d", 4_000);
    try (Connection oldNode = database.getConnection();
        Statement statement = oldNode.createStatement()) {
      oldNode.setAutoCommit(false);
      statement.execute(payment("b"));
      migrateTo(THE_BACKFILL);
      assertThat(reserved()).isEqualTo(4_320);
      oldNode.commit();
    }
    assertThat(reserved()).isEqualTo(4_300);
  }

  @Test
  void aPaymentDoesNotWaitForAnotherOfItsProductAndPartsAreReused() throws SQLException {
    SchemaMigration.migrate(database, false);
    try (Connection first = database.getConnection();
        Statement statement = first.createStatement()) {
      first.setAutoCommit(false);
      statement.execute(payment("a"));
      rows.run(payment("b"));
      first.rollback();
    }
    place("d", 4_000);
    rows.run(payment("c"));
    rows.run(payment("c"));

    assertThat(reserved()).isEqualTo(4_001);
    assertThat(rows.count("SELECT COUNT(*) FROM reserved_units")).isEqualTo(2);
  }
}
