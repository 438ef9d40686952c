package org.justonce.accounting.report;

import java.util.stream.Collectors;
import org.justonce.accounting.ownership.TenantTable;
import org.justonce.business.TenantScope;
import org.justonce.payment.Decision;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.ReferenceLinks;

/**
 * SQL for the "movements" that the daily totals add up: payments, refunds and disputes. "Other
 * applications" share the provider account with this one, and their money is left out.
 *
 * <p>A payment is "rebooked" when it is dismissed in favour of another row, {@code settled_as}, as
 * in a merge. The money then counts once: on the day of its earliest row, with the amount and
 * status of the row that now holds it. If a was rebooked as b, and b as c, the movement has the day
 * of a, and the amount and status of c.
 */
public final class MovementSql {

  /** The test of a reversal's state. With a plain IN, Derby fails to compile some hash joins. */
  static final String TAKES_MONEY = "NOT IN ('FAILED', 'WON')";

  /** The payment p is this application's, is not dismissed, and replaces no earlier payment. */
  private static final String IS_ORDINARY =
      """
      p.status <> 'DISMISSED' AND NOT %s AND NOT EXISTS (
        SELECT 1 FROM payment e WHERE e.settled_as = p.id AND e.recorded_at <= p.recorded_at)"""
          .formatted(isOfOtherApplication("p"));

  /**
   * The payment p was rebooked as s, and is the earliest row of its money. The row s may have been
   * rebooked once more, but no chain is longer than that. The last condition leaves out the middle
   * row of such a chain, since the first row counts for it.
   */
  private static final String IS_REBOOKED =
      """
      p.status = 'DISMISSED' AND p.recorded_at <= s.recorded_at AND %s AND %s
      AND NOT EXISTS (
        SELECT 1 FROM payment e WHERE e.settled_as = p.id AND e.recorded_at <= p.recorded_at AND s.settled_as IS NULL)"""
          .formatted(isEarliestRebooked("p"), isEarliestRebooked("s"));

  /**
   * The amount that counts as refunded because an operator has marked the payment p so. It is read
   * from the journal, or computed if the journal has not entered the payment yet.
   */
  private static final String MANUAL_REFUND_MINOR =
      """
      CASE WHEN p.journaled_as IS NOT NULL
        THEN -(SELECT SUM(j.amount_minor) FROM journal_entry j WHERE j.source_id = p.id AND j.subject = 'REFUND')
        ELSE p.amount_minor - (%s) - COALESCE((SELECT SUM(b.amount_minor) FROM money_back b
          WHERE %s AND b.currency = p.currency AND b.state %s), 0) END"""
          .formatted(reversedOfPayment(), ReferenceLinks.joins("p", "b").get(1), TAKES_MONEY);

  private static final String PROVIDER = ofReceipt("provider", "1 = 1");
  private static final String REFERENCE = ofReceipt("provider_ref", "p.shared_ref IS NULL");

  private static final String ORDINARY_PAYMENTS =
      """
      SELECT p.id, p.recorded_at, p.status, %s, %s,
        CAST(NULL AS VARCHAR(255)), p.order_id, p.amount_minor, p.currency, FALSE, p.id
      FROM payment p
      WHERE p.recorded_at >= ?1 AND p.recorded_at < ?2 AND %s"""
          .formatted(PROVIDER, REFERENCE, IS_ORDINARY);

  /**
   * The payment p was rebooked as s. The row m holds the money now: s, or the one that replaced s.
   */
  private static final String REBOOKED_PAYMENTS =
      """
      SELECT p.id, p.recorded_at, m.status, %s, COALESCE(%s, s.provider_ref),
        CAST(NULL AS VARCHAR(255)), m.order_id, m.amount_minor, m.currency, FALSE, m.id
      FROM payment p
      JOIN payment s ON s.id = p.settled_as
      JOIN payment m ON m.id = COALESCE(s.settled_as, s.id) AND m.status <> 'DISMISSED' AND s.recorded_at <= m.recorded_at
      WHERE p.recorded_at >= ?1 AND p.recorded_at < ?2 AND %s"""
          .formatted(PROVIDER, REFERENCE, IS_REBOOKED);

  /**
   * Payments that an operator has marked as refunded. A merged one takes its provider and reference
   * from a row e that it replaced: the receipt's first row, or any if it has no receipt id yet.
   */
  private static final String MANUAL_REFUNDS =
      """
      SELECT t.id, t.resolved_at, CAST('NOTED' AS VARCHAR(16)), t.provider, t.provider_ref,
        CAST(NULL AS VARCHAR(255)), CAST(NULL AS VARCHAR(36)), t.noted_minor, t.currency, FALSE, t.id
      FROM (
        SELECT p.*, %s AS noted_minor
        FROM (
          SELECT p.id, p.journaled_as, p.resolved_at, COALESCE(e.provider, p.provider) AS provider,
            COALESCE(e.provider_ref, p.provider_ref) AS provider_ref, p.amount_minor, p.currency
          FROM payment p
          LEFT JOIN payment e ON e.settled_as = p.id AND e.provider_ref IS NOT NULL AND e.id = COALESCE(p.receipt_id, e.id)
          WHERE p.resolved_at >= ?1 AND p.resolved_at < ?2 AND p.status = 'REFUNDED'
            AND p.resolved_by <> '%s' || p.provider AND NOT %s) p) t
      WHERE t.noted_minor > 0"""
          .formatted(MANUAL_REFUND_MINOR, Decision.PROVIDER_PREFIX, isOfOtherApplication("p"));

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
      JOIN payment s ON s.settled_as = m.id AND s.recorded_at <= m.recorded_at JOIN payment p ON p.settled_as = s.id
      WHERE %1$s AND %3$s
      UNION ALL
      SELECT b.state, b.amount_minor, b.currency
      FROM customer_order o JOIN money_back b ON b.order_id = o.id WHERE %1$s AND %4$s
      UNION ALL
      SELECT b.state, s.amount_minor, b.currency
      FROM customer_order o JOIN reversal_share s ON s.order_id = o.id JOIN money_back b ON b.id = s.reversal_id WHERE %1$s)
      m (state, amount_minor, currency)"""
          .formatted(
              "o.created_at >= ?1 AND o.created_at < ?2",
              IS_ORDINARY,
              IS_REBOOKED,
              excludeOtherApplications("b"));

  /** The movements of a period. A divided reversal counts only with what no order bears. */
  static final String LESS_ORDERS_SHARES =
      allMovements(
          "b.amount_minor - COALESCE(" + sumOfShares("b", "s.order_id IS NOT NULL") + ", 0)");

  private MovementSql() {}

  /**
   * Returns SQL for the table m of all movements from ?1 until before ?2.
   *
   * @param dividedAmount SQL for the amount that counts of a divided refund or dispute b
   */
  private static String allMovements(String dividedAmount) {
    String reversals =
        """
        SELECT b.id, b.told_at, b.state, b.provider, b.provider_ref, b.back_ref, b.order_id,
          CASE WHEN b.unassigned_minor IS NULL THEN b.amount_minor ELSE %s END, b.currency, b.unassigned_minor IS NOT NULL,
          b.payment_id
        FROM money_back b
        WHERE b.told_at >= ?1 AND b.told_at < ?2 AND %s"""
            .formatted(dividedAmount, excludeOtherApplications("b"));
    return "(%s) m (id, moved_at, state, provider, provider_ref, back_ref, order_id, amount_minor, currency, is_divided, payment_id)"
        .formatted(
            String.join(
                " UNION ALL ", ORDINARY_PAYMENTS, REBOOKED_PAYMENTS, reversals, MANUAL_REFUNDS));
  }

  /** Returns SQL for "no earlier payment was rebooked as the same row as this one". */
  private static String isEarliestRebooked(String payment) {
    return """
        NOT EXISTS (SELECT 1 FROM payment e WHERE e.settled_as = %1$s.settled_as
          AND (e.recorded_at < %1$s.recorded_at OR (e.recorded_at = %1$s.recorded_at AND e.id < %1$s.id)))"""
        .formatted(payment);
  }

  /** Returns SQL for a column of the payment p or, if p was merged, of its receipt's first row. */
  private static String ofReceipt(String column, String condition) {
    return "COALESCE((SELECT r.%1$s FROM payment r WHERE r.id = p.receipt_id AND %2$s), p.%1$s)"
        .formatted(column, condition);
  }

  /** Returns SQL for the sum of a reversal's matching shares s in payments p; NULL for none. */
  public static String sumOfShares(String reversal, String condition) {
    return "(SELECT SUM(s.amount_minor) FROM reversal_share s, payment p WHERE s.reversal_id = %s.id AND p.id = s.payment_id AND %s)"
        .formatted(reversal, condition);
  }

  /** Returns SQL for the amount that refunds and disputes take from the payment p. */
  static String reversedOfPayment() {
    return """
        COALESCE((SELECT SUM(b.amount_minor) FROM money_back b
          WHERE b.payment_id = p.id AND b.unassigned_minor IS NULL AND b.currency = p.currency AND b.state %1$s), 0)
        + COALESCE((SELECT SUM(s.amount_minor) FROM reversal_share s, money_back b
          WHERE s.payment_id = p.id AND b.id = s.reversal_id AND b.state %1$s), 0)"""
        .formatted(TAKES_MONEY);
  }

  private static String isOfOtherApplication(String alias) {
    return "(%1$s.status <> 'APPLIED' AND %1$s.reason = '%2$s')"
        .formatted(alias, Payment.OTHER_APPLICATION);
  }

  /** Returns SQL that excludes the refunds and disputes of other applications' payments. */
  public static String excludeOtherApplications(String table) {
    return ReferenceLinks.joins("x", table).stream()
        .map(
            join ->
                "NOT EXISTS (SELECT 1 FROM payment x WHERE %s AND %s)"
                    .formatted(join, isOfOtherApplication("x")))
        .collect(Collectors.joining(" AND "));
  }

  /**
   * Returns SQL for a tenant's amount of a reversal. Of a divided one, a tenant has its shares, and
   * the owner of the receipt has the unassigned rest. The tenant's parameter occurs twice.
   */
  public static String amountOfTenant(String reversal, String parameter) {
    return """
        CASE WHEN %1$s.unassigned_minor IS NULL THEN %1$s.amount_minor
          ELSE COALESCE(%2$s, 0) + CASE WHEN %3$s THEN %1$s.unassigned_minor ELSE 0 END END"""
        .formatted(
            reversal,
            sumOfShares(reversal, TenantTable.tenantOfPayment("p") + " = " + parameter),
            TenantTable.tenantOfReceipt(reversal + ".payment_id") + " = " + parameter);
  }

  /** Returns the SQL after FROM for the movements of the tenant ?6. */
  static String inPeriod(TenantScope tenant) {
    String ownAmount = amountOfTenant("b", "?6");
    return tenant.isAll()
        ? allMovements("b.amount_minor") + " WHERE 1 = 1"
        : "%s WHERE (m.is_divided AND m.amount_minor > 0 OR NOT m.is_divided AND %s = ?6)"
            .formatted(allMovements(ownAmount), TenantTable.tenantOfReferringRow("m"));
  }
}
