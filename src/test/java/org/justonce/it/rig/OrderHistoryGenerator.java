package org.justonce.it.rig;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.justonce.fixture.Rows;

/**
 * Fills PostgreSQL with a shop's order history by SQL. The shop sells at a constant rate, so more
 * orders mean a longer history. Totals are consistent, and no background work is due.
 *
 * <p>The paid orders have the references {@code S-1} (the newest), {@code S-2} and so on. See
 * {@code grown-shop.sql} for their related rows.
 */
public final class OrderHistoryGenerator {

  private final Rows superuser;
  private final int ordersPerDay;
  private final Instant newestOrderTime = Instant.now();
  private int paidOrders;

  /** Expects a database that has the schema but no orders. */
  public OrderHistoryGenerator(PostgresDatabase database, int ordersPerDay) {
    this.superuser = database.rows();
    this.ordersPerDay = ordersPerDay;
  }

  /**
   * Adds older orders until this many are paid, then vacuums and analyzes. Their refunds and
   * disputes are linked by id, and their money is in the journal.
   */
  public void growLinkedTo(int orders) {
    // A later update of each payment would double the size of its table. The script turns off
    // ordinary triggers.
    superuser.run(
        """
        CREATE OR REPLACE FUNCTION mark_journaled() RETURNS trigger LANGUAGE plpgsql AS
          'BEGIN NEW.journaled_as = NEW.status || COALESCE(NEW.order_id, ''''); RETURN NEW; END';
        CREATE TRIGGER marks BEFORE INSERT ON payment FOR EACH ROW EXECUTE FUNCTION mark_journaled();
        ALTER TABLE payment ENABLE ALWAYS TRIGGER marks""");
    growTo(
        orders,
        """
        ; UPDATE refund b SET payment_id = %1$s WHERE payment_id IS NULL;
        UPDATE money_back b SET payment_id = %1$s, linked_as = state || COALESCE(order_id, '') || amount_minor,
          journaled_as = state || COALESCE(order_id, '') || provider || back_ref || amount_minor
          WHERE payment_id IS NULL;
        UPDATE customer_order SET lost_minor = disputed_minor
          WHERE id = ANY (ARRAY(SELECT order_id FROM money_back WHERE state = 'LOST'));
        %2$s"""
            .formatted(
                "(SELECT p.id FROM payment p WHERE p.provider = b.provider AND p.provider_ref = b.provider_ref)",
                script("/grown-journal.sql")));
    superuser.run("DROP TRIGGER marks ON payment");
  }

  private void growTo(int orders, String lastStatements) {
    superuser.run(
        script("/grown-shop.sql")
                .replace(":first", String.valueOf(paidOrders + 1))
                .replace(":last", String.valueOf(orders))
                .replace(":per_day", String.valueOf(ordersPerDay))
                .replace(":newest", "timestamptz '" + newestOrderTime + "'")
            + lastStatements);
    superuser.run("VACUUM ANALYZE");
    paidOrders = orders;
  }

  private static String script(String name) {
    try (InputStream file = OrderHistoryGenerator.class.getResourceAsStream(name)) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
