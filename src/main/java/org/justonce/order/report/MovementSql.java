package org.justonce.order.report;

import org.justonce.application.TenantScope;
import org.justonce.order.Payment;
import org.justonce.order.ownership.TenantTable;
import org.justonce.order.value.Decision;

/**
 * SQL for the payments, refunds and disputes in the daily report. A payment is "rebooked" when it
 * is dismissed in favour of another row, {@code settled_as}, that has the corrected data. "Other
 * applications" share the provider account with this one.
 */
public final class MovementSql {
  /** The payment p is this application's, is not dismissed, and replaces no earlier payment. */
  private static final String IS_ORDINARY =
      """
      p.status <> 'DISMISSED' AND NOT %s AND NOT EXISTS (
        SELECT 1 FROM payment e WHERE e.settled_as = p.id AND e.recorded_at <= p.recorded_at)"""
          .formatted(isOfOtherApplication("p"));

  /** The payment p is the earliest payment that was rebooked as s. */
  private static final String IS_REBOOKED =
      """
      p.status = 'DISMISSED' AND p.recorded_at <= s.recorded_at
      AND NOT EXISTS (
        SELECT 1 FROM payment e WHERE e.settled_as = p.id AND e.recorded_at <= p.recorded_at)
      AND NOT EXISTS (
        SELECT 1 FROM payment e WHERE e.settled_as = p.settled_as
          AND (e.recorded_at < p.recorded_at OR (e.recorded_at = p.recorded_at AND e.id < p.id)))""";

  /**
   * All movements from ?1 until before ?2. The parts of the union are: ordinary payments; rebooked
   * payments, with the state and amount of their replacement; refunds and disputes; refunds that
   * only an operator has recorded. A payment can be rebooked twice. If two payments were rebooked
   * as the same payment, only the earlier counts.
   */
  static final String IN_PERIOD =
      """
      (SELECT p.id, p.recorded_at, p.status, p.provider, p.provider_ref,
        CAST(NULL AS VARCHAR(255)), p.order_id, p.amount_minor, p.currency
      FROM payment p
      WHERE p.recorded_at >= ?1 AND p.recorded_at < ?2 AND %4$s
      UNION ALL
      SELECT p.id, p.recorded_at, m.status, p.provider, COALESCE(p.provider_ref, s.provider_ref),
        CAST(NULL AS VARCHAR(255)), m.order_id, m.amount_minor, m.currency
      FROM payment p
      JOIN payment s ON s.id = p.settled_as
      JOIN payment m ON m.id = COALESCE(s.settled_as, s.id)
      WHERE p.recorded_at >= ?1 AND p.recorded_at < ?2 AND %5$s
      UNION ALL
      SELECT b.id, b.told_at, b.state, b.provider, b.provider_ref, b.back_ref, b.order_id,
        b.amount_minor, b.currency
      FROM money_back b
      WHERE b.told_at >= ?1 AND b.told_at < ?2 AND %3$s
      UNION ALL
      SELECT t.id, t.resolved_at, CAST('NOTED' AS VARCHAR(16)), t.provider, t.provider_ref,
        CAST(NULL AS VARCHAR(255)), CAST(NULL AS VARCHAR(36)), t.amount_minor - t.reported, t.currency
      FROM (
        SELECT p.id, p.resolved_at, p.provider, COALESCE(e.provider_ref, p.provider_ref)
            AS provider_ref, p.amount_minor, p.currency, COALESCE((
          SELECT SUM(b.amount_minor) FROM money_back b
          WHERE b.provider = p.provider AND b.provider_ref = COALESCE(e.provider_ref, p.provider_ref)
            AND b.currency = p.currency AND b.kind = 'REFUND' AND b.state = 'DONE'), 0) AS reported
        FROM payment p
        LEFT JOIN payment e ON e.settled_as = p.id AND e.provider_ref IS NOT NULL
        WHERE p.resolved_at >= ?1 AND p.resolved_at < ?2 AND p.status = 'REFUNDED'
          AND p.resolved_by <> '%1$s' || p.provider AND %2$s) t
      WHERE t.amount_minor > t.reported)
      m (id, moved_at, state, provider, provider_ref, back_ref, order_id, amount_minor, currency)"""
          .formatted(
              Decision.PROVIDER_PREFIX,
              "NOT " + isOfOtherApplication("p"),
              excludeOtherApplications("b"),
              IS_ORDINARY,
              IS_REBOOKED);

  /**
   * The movements, at any time, of the orders placed from ?1 until before ?2. Payments rebooked
   * once and twice have separate parts in the union, so that each join can use an index.
   */
  static final String OF_ORDERS =
      """
      (SELECT p.status, p.amount_minor, p.currency
      FROM customer_order o JOIN payment p ON p.order_id = o.id WHERE %1$s AND %2$s
      UNION ALL
      SELECT s.status, s.amount_minor, s.currency
      FROM customer_order o JOIN payment s ON s.order_id = o.id JOIN payment p ON p.settled_as = s.id
      WHERE %1$s AND %3$s
      UNION ALL
      SELECT m.status, m.amount_minor, m.currency
      FROM customer_order o JOIN payment m ON m.order_id = o.id
      JOIN payment s ON s.settled_as = m.id JOIN payment p ON p.settled_as = s.id
      WHERE %1$s AND %3$s
      UNION ALL
      SELECT b.state, b.amount_minor, b.currency
      FROM customer_order o JOIN money_back b ON b.order_id = o.id WHERE %1$s AND %4$s)
      m (state, amount_minor, currency)"""
          .formatted(
              "o.created_at >= ?1 AND o.created_at < ?2",
              IS_ORDINARY,
              IS_REBOOKED,
              excludeOtherApplications("b"));

  private MovementSql() {}

  private static String isOfOtherApplication(String alias) {
    return "(%1$s.status <> 'APPLIED' AND %1$s.reason = '%2$s')"
        .formatted(alias, Payment.OTHER_APPLICATION);
  }

  /** Returns SQL that excludes the refunds and disputes of other applications' payments. */
  public static String excludeOtherApplications(String table) {
    return "NOT EXISTS (SELECT 1 FROM payment x WHERE x.provider = %1$s.provider AND x.provider_ref = %1$s.provider_ref AND %2$s)"
        .formatted(table, isOfOtherApplication("x"));
  }

  /** Returns SQL that restricts the movements to the tenant ?6; empty for all tenants. */
  static String tenantCondition(TenantScope tenant) {
    return tenant.isAll() ? "" : " AND " + TenantTable.tenantOfMovement("m") + " = ?6";
  }
}
