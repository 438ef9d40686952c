package org.justonce.node.schema;

import static org.assertj.core.api.Assertions.assertThat;

import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.JdbcRows;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.Rows;

/** Tests the migration that gives an attempt to each open payment of the first preview. */
@OnEachDatabase
class OpenPaymentsMigrationTest {

  private Rows rows;

  @Test
  void eachOpenPaymentHasOneActiveAttemptAndAnEndedOneIsNotOpen(DataSource emptyDatabase) {
    SchemaUpgrade.configure(emptyDatabase, "classpath:sql/migration", "schema_history")
        .target("84")
        .load()
        .migrate();
    rows = new JdbcRows(emptyDatabase);
    placeWithOpenPayment("first");
    placeWithOpenPayment("later");
    addAttempt("later", "bank", "'other-page', CURRENT_TIMESTAMP");
    placeWithOpenPayment("ended");
    addAttempt("ended", "bank", "'ended-page', CURRENT_TIMESTAMP");
    placeWithOpenPayment("active");
    addAttempt("active", "bank", "NULL, NULL");
    placeWithOpenPayment("two");
    addAttempt("two", "card", "'two-page', NULL");

    SchemaMigration.migrate(emptyDatabase, false);

    assertThat(rows.run("SELECT order_id FROM payment_request"))
        .containsExactlyInAnyOrder("first", "later", "active", "two");
    String active =
        "SELECT order_id FROM payment_attempt WHERE provider = 'bank' AND ended_at IS NULL";
    assertThat(rows.run(active + " AND attempt = 1"))
        .containsExactlyInAnyOrder("first", "active", "two");
    assertThat(rows.run(active + " AND attempt = 2")).containsExactly("later");
    assertThat(rows.count("SELECT COUNT(*) FROM payment_attempt")).isEqualTo(7);
  }

  private void placeWithOpenPayment(String order) {
    rows.run(
        """
        INSERT INTO customer_order (id, tenant, status, currency, total_minor, last_sequence, version, created_at, expires_at)
        VALUES (?, 'acme', 'INVENTORY_RESERVED', 'EUR', 1, 1, 1, CURRENT_TIMESTAMP, CURRENT_TIMESTAMP)""",
        order);
    rows.run(
        """
        INSERT INTO payment_request (id, order_id, provider, provider_payment_id, payment_url, opened_at)
        VALUES (?, ?, 'bank', ?, 'https://pay.example', CURRENT_TIMESTAMP)""",
        order,
        order,
        order + "-page");
  }

  private void addAttempt(String order, String provider, String paymentIdAndEndSql) {
    rows.run(
        """
        INSERT INTO payment_attempt (order_id, provider, attempt, provider_key, body, begun_at, provider_payment_id, ended_at)
        VALUES (?, ?, 1, 'key', '{}', CURRENT_TIMESTAMP, %s)"""
            .formatted(paymentIdAndEndSql),
        order,
        provider);
  }
}
