package org.justonce.accounting.journal;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.justonce.payment.Arrival;
import org.justonce.platform.Database;
import org.justonce.sql.StoredInstant;

/** Reads, for the journal, the refunds and disputes whose payment is unknown or dismissed. */
record ReversalRows(Database database) {

  /** The reversal's amount, on the order that it names; empty if it takes no money. */
  List<TargetAmount> targetOf(String reversalId, Arrival arrival) {
    String sql =
        """
        SELECT b.kind AS subject, b.id AS source_id, b.currency, b.provider, b.provider_ref, b.back_ref AS reversal_ref,
          CAST(NULL AS VARCHAR(36)) AS payment_id, o.tenant, b.order_id, o.reference AS order_reference, b.amount_minor, b.told_at FROM money_back b LEFT JOIN customer_order o ON o.id = b.order_id
        WHERE b.id = ? AND b.state NOT IN ('FAILED', 'WON')""";
    return isLegacyStripeCopy(reversalId)
        ? List.of()
        : database.readWithoutWaiting(sql, row -> read(row, arrival), reversalId);
  }

  /**
   * Whether this is only a copy, which the journal must not count. If two configured providers
   * shared one Stripe account, earlier releases stored each refund for both. The original is that
   * of the provider which has the payment. Stripe's payment ids begin with pi_, and are globally
   * unique.
   */
  boolean isLegacyStripeCopy(String reversalId) {
    String sql =
        """
        SELECT 1 FROM money_back b, payment p, money_back original
        WHERE b.id = ? AND b.provider_ref LIKE 'pi!_%' ESCAPE '!'
        AND p.provider_ref = b.provider_ref AND p.provider <> b.provider AND (p.status <> 'DISMISSED' OR p.split_id IS NOT NULL)
        AND original.provider = p.provider AND original.kind = b.kind AND original.back_ref = b.back_ref""";
    return !database.readWithoutWaiting(sql, row -> true, reversalId).isEmpty();
  }

  private static TargetAmount read(ResultSet row, Arrival arrival) throws SQLException {
    Instant reportedAt = StoredInstant.of(row.getTimestamp("told_at"));
    return new TargetAmount(Position.read(row), -row.getLong("amount_minor"), reportedAt, arrival);
  }
}
