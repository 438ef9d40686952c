package org.justonce.order.journal;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.justonce.order.value.Arrival;
import org.justonce.platform.Database;
import org.justonce.platform.StoredInstant;

/** Reads the refunds and disputes behind which no payment's money stands. */
record ReversalRows(Database database) {

  /** The reversal's amount, on the order that it names; empty if it takes no money. */
  List<Holding> holdingOf(String reversalId, Arrival arrival) {
    String sql =
        """
        SELECT b.id, b.kind, b.currency, b.provider, b.provider_ref, b.back_ref, b.order_id, b.amount_minor, b.told_at,
        o.tenant, o.reference FROM money_back b LEFT JOIN customer_order o ON o.id = b.order_id
        WHERE b.id = ? AND b.state NOT IN ('FAILED', 'WON')""";
    return isCopy(reversalId)
        ? List.of()
        : database.readWithoutWaiting(sql, row -> read(row, arrival), reversalId);
  }

  /**
   * Whether another provider on the same Stripe account has this reversal and its payment. Earlier
   * releases recorded both for each provider. Stripe's ids are globally unique.
   */
  boolean isCopy(String reversalId) {
    String sql =
        """
        SELECT 1 FROM money_back b, payment p, money_back original
        WHERE b.id = ? AND b.provider_ref LIKE 'pi!_%' ESCAPE '!'
        AND p.provider_ref = b.provider_ref AND p.provider <> b.provider AND (p.status <> 'DISMISSED' OR p.split_id IS NOT NULL)
        AND original.provider = p.provider AND original.kind = b.kind AND original.back_ref = b.back_ref""";
    return !database.readWithoutWaiting(sql, row -> true, reversalId).isEmpty();
  }

  private static Holding read(ResultSet row, Arrival arrival) throws SQLException {
    return new Holding(
        new Position(
            EntryKind.valueOf(row.getString("kind")),
            row.getString("id"),
            row.getString("currency"),
            row.getString("provider"),
            row.getString("provider_ref"),
            row.getString("back_ref"),
            null,
            row.getString("tenant"),
            row.getString("order_id"),
            row.getString("reference")),
        -row.getLong("amount_minor"),
        StoredInstant.of(row.getTimestamp("told_at")),
        arrival);
  }
}
