package org.justonce.accounting.report;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import org.justonce.payment.receipt.OrderBalance;
import org.justonce.text.NullableText;

/** Money that an operator should review, found by the money check. Each id may be null. */
public record MoneyFinding(
    Type type,
    String paymentId,
    String orderId,
    String reversalId,
    long amountMinor,
    String currency) {

  private static final String NO_ID = "CAST(NULL AS VARCHAR(36))";

  /** What is wrong. Each query covers the time from ?1 until before ?2. */
  public enum Type {
    UNASSIGNED_REVERSAL(ofUnassigned("b.unassigned_minor")),
    /** Once all of its reversals are assigned, the excess shows in the receipt's parts instead. */
    RECEIPT_OVER_REVERSED(
        ofUnassigned(
            """
            (SELECT SUM(x.amount_minor) FROM payment p, money_back x
              WHERE %1$s AND x.payment_id = p.id AND x.currency = b.currency AND x.state %2$s)
            - (SELECT SUM(p.amount_minor) FROM payment p WHERE %1$s AND p.currency = b.currency AND p.status <> 'DISMISSED')"""
                .formatted(
                    "(p.id = b.payment_id OR p.receipt_id = b.payment_id)",
                    MovementSql.TAKES_MONEY))),
    PAYMENT_OVER_REVERSED(
        """
        SELECT DISTINCT p.id, p.order_id, %s, %s - p.amount_minor, p.currency
        FROM money_back r LEFT JOIN reversal_share t ON t.reversal_id = r.id JOIN payment p ON p.id = COALESCE(t.payment_id, r.payment_id)
        WHERE r.told_at >= ?1 AND r.told_at < ?2 AND %s"""
            .formatted(
                NO_ID, MovementSql.reversedOfPayment(), MovementSql.excludeOtherApplications("r"))),
    /**
     * Shares have their transfer's time. A share that was split again no longer names its transfer.
     */
    SHARES_DO_NOT_ADD_UP(
        ofPayments(
                "ABS(p.amount_minor - COALESCE((SELECT SUM(s.amount_minor) FROM payment s WHERE s.recorded_at = p.recorded_at AND s.split_id = p.id AND s.id <> p.id), 0))",
                """
            p.status = 'DISMISSED' AND p.split_id = p.id AND p.claim IS NULL AND NOT EXISTS (SELECT 1 FROM payment s
              WHERE s.recorded_at = p.recorded_at AND s.split_id = s.id AND s.id <> p.id AND s.shared_ref IS NOT NULL)""")
            + " UNION ALL "
            // Release 1.3.0 has confirmed a split record without booking its dismissed shares
            // again.
            + ofPayments(
                "p.amount_minor - COALESCE((SELECT SUM(s.amount_minor) FROM payment s WHERE s.receipt_id = p.id AND s.status <> 'DISMISSED'), 0)",
                "p.status = 'DISMISSED' AND p.split_id = p.id AND p.claim = 'CONFIRMED' AND p.receipt_id IS NULL")),
    /** A provider's report differs from the unconfirmed payment that has its reference. */
    CLAIM_CONTRADICTED(ofWaitingReports("c.id = p.receipt_id")),
    /**
     * An unconfirmed payment of the same amount has paid the order that the payment names, or has
     * its reference at another provider, whose name may be mistyped.
     */
    POSSIBLY_SAME_MONEY(
        ofWaitingReports(
                "p.receipt_id IS NULL AND c.order_id = p.claimed_order_id AND c.amount_minor = p.amount_minor AND c.currency = p.currency")
            + """
             UNION SELECT p.id, c.order_id, %s, p.amount_minor, p.currency FROM payment p, payment c
            WHERE p.recorded_at >= ?1 AND p.recorded_at < ?2 AND p.door IN ('CALLBACK', 'QUEUE') AND (p.status <> 'DISMISSED' OR p.split_id = p.id)
              AND c.provider_ref = p.provider_ref AND c.provider <> p.provider AND c.amount_minor = p.amount_minor AND c.currency = p.currency
              AND c.claim = 'OPEN' AND (c.status <> 'DISMISSED'
                OR (SELECT COUNT(*) FROM payment s WHERE s.receipt_id = c.id AND s.status <> 'DISMISSED') > 0)"""
                .formatted(NO_ID)),
    PAYMENT_NOT_CAPTURED(
        ofPayments(
                "p.amount_minor",
                """
            p.door IN ('API', 'OPERATOR') AND p.receipt_id IS NULL AND EXISTS (SELECT 1 FROM payment_authorization h WHERE h.order_id = p.order_id
              AND h.provider = p.provider AND h.provider_ref = p.provider_ref AND h.status IN ('RELEASED', 'LAPSED'))""")
            + " UNION ALL "
            + ofUntrackedHolds()),
    /** Stripe has not confirmed that a refund only released the rest of a partial capture. */
    REFUND_TAKEN_AS_RELEASE(
        """
        SELECT %1$s, h.order_id, %1$s, h.amount_minor - h.capture_minor, h.currency FROM payment_authorization h
        WHERE h.ended_at >= ?1 AND h.ended_at < ?2 AND h.release_ref IS NOT NULL AND h.amount_minor - h.capture_minor <= h.capture_minor
        AND h.release_confirmed_at IS NULL
        AND NOT EXISTS (SELECT 1 FROM money_back b WHERE b.provider = h.provider AND b.kind = 'REFUND' AND b.back_ref = h.release_ref)"""
            .formatted(NO_ID)),
    /** Stripe has not said whether a refund only released the rest of an untracked hold. */
    REFUND_POSSIBLY_RELEASE(
        """
        SELECT b.payment_id, b.order_id, b.id, b.amount_minor, b.currency FROM payment_authorization h, money_back b
        WHERE h.order_id = '' AND h.status = 'CAPTURED' AND h.release_confirmed_at IS NULL AND h.due_at IS NULL
        AND b.provider = h.provider AND b.provider_ref = h.provider_ref AND b.state = 'DONE' AND b.provider_time IS NOT NULL
        AND b.told_at >= ?1 AND b.told_at < ?2 AND %s"""
            .formatted(MovementSql.excludeOtherApplications("b"))),
    /** Release 1.1.0 booked a refund on the order that it named, and left the remainder waiting. */
    REMAINDER_POSSIBLY_REFUNDED(
        """
        SELECT p.id, b.order_id, b.id, b.amount_minor, b.currency FROM money_back b, payment s, payment p
        WHERE b.told_at >= ?1 AND b.told_at < ?2 AND b.state = 'DONE' AND b.order_id IS NOT NULL AND b.named_order_id IS NULL
        AND s.id = b.payment_id AND p.receipt_id = s.receipt_id AND p.status = 'UNAPPLIED' AND p.reason = 'split-remainder'
        AND NOT EXISTS (SELECT 1 FROM refund r WHERE r.provider = b.provider AND r.back_ref = b.back_ref)
        AND NOT EXISTS (SELECT 1 FROM refund r WHERE r.reversal_id = b.id)"""),
    /**
     * Release 1.2.0 counted a part payment that had gone back. The order was still open then, since
     * a later payment was needed for its total.
     */
    ORDER_PAID_WITH_REFUNDED_MONEY(
        """
        SELECT b.payment_id, o.id, b.id, b.amount_minor, b.currency FROM money_back b JOIN customer_order o ON o.id = b.order_id
        WHERE b.told_at >= ?1 AND b.told_at < ?2 AND b.state = 'DONE' AND o.status = 'PAID' AND o.due_again_until IS NULL AND o.lost_minor = 0
        AND COALESCE(o.paid_minor, 0) <= o.total_minor
        AND (SELECT COUNT(*) FROM payment p WHERE p.order_id = o.id AND p.id <> b.payment_id AND COALESCE(p.resolved_at, p.recorded_at) > b.told_at) > 0"""),
    /** A payment waits for an order whose own payment was refunded, perhaps in its place. */
    OTHER_PAYMENT_REFUNDED(
        """
        SELECT p.id, o.id, %s, p.amount_minor, p.currency FROM payment p JOIN customer_order o ON o.id = p.claimed_order_id
        WHERE p.recorded_at >= ?1 AND p.recorded_at < ?2 AND p.status = 'UNAPPLIED' AND o.status = 'PAID'
        AND p.reason = 'order-state-conflict' AND o.refunded_minor >= p.amount_minor AND o.currency = p.currency"""
            .formatted(NO_ID)),
    /** A provider has reported a refund of a payment that has an operator's unconfirmed record. */
    POSSIBLY_SAME_REFUND(
        """
        SELECT r.payment_id, r.order_id, b.id, r.amount_minor, r.currency FROM money_back b JOIN refund r ON r.payment_id = b.payment_id
        WHERE b.told_at >= ?1 AND b.told_at < ?2 AND b.state = 'DONE' AND b.refund_id IS NULL AND b.amount_minor >= r.amount_minor
        AND r.status = 'DONE' AND r.ended_by IS NOT NULL AND r.reported_as IS NULL
        AND NOT EXISTS (SELECT 1 FROM refund x WHERE x.payment_id = b.payment_id AND x.back_ref = b.back_ref)"""),
    ORDER_OWED(ofOrders(OrderBalance.OWED_SQL, OrderBalance.IS_OWED_SQL)),
    /** The excess of a single payment is no finding, because an operator has accepted it. */
    ORDER_OVERPAID(
        ofOrders(
            "paid_minor - total_minor - refunded_minor - lost_minor",
            "paid_minor > total_minor AND (SELECT COUNT(*) FROM payment p WHERE p.order_id = o.id) > 1"));

    final String sql;

    Type(String candidates) {
      sql =
          "SELECT * FROM (%s) f (payment_id, order_id, reversal_id, amount_minor, currency) WHERE amount_minor > 0 ORDER BY 1, 2, 3"
              .formatted(candidates);
    }
  }

  private static String ofUnassigned(String amount) {
    return "SELECT b.payment_id, b.order_id, b.id, %s, b.currency FROM money_back b WHERE b.told_at >= ?1 AND b.told_at < ?2 AND b.unassigned_minor > 0"
        .formatted(amount);
  }

  private static String ofPayments(String amount, String condition) {
    return "SELECT p.id, p.order_id, %s, %s, p.currency FROM payment p WHERE p.recorded_at >= ?1 AND p.recorded_at < ?2 AND %s"
        .formatted(NO_ID, amount, condition);
  }

  /**
   * Selects the payments that a shop reported for a hold without a capture. One needs no review if
   * its hold's release is booked as its refund.
   */
  private static String ofUntrackedHolds() {
    return """
        SELECT p.id, p.order_id, %s, p.amount_minor, p.currency FROM payment_authorization h, payment p
        WHERE h.order_id = '' AND h.status <> 'CAPTURED' AND p.provider = h.provider AND p.provider_ref = h.provider_ref
        AND p.recorded_at >= ?1 AND p.recorded_at < ?2 AND p.status = 'APPLIED'
        AND (SELECT COUNT(*) FROM money_back b WHERE b.payment_id = p.id) = 0"""
        .formatted(NO_ID);
  }

  /** Selects the unapplied reports p that match an unconfirmed payment c, with the order of c. */
  private static String ofWaitingReports(String match) {
    return """
        SELECT p.id, c.order_id, %s, p.amount_minor, p.currency FROM payment p, payment c
        WHERE p.recorded_at >= ?1 AND p.recorded_at < ?2 AND p.status = 'UNAPPLIED' AND p.door IN ('CALLBACK', 'QUEUE') AND %s
          AND c.status <> 'DISMISSED' AND c.door IN ('API', 'OPERATOR') AND c.shared_ref IS NULL AND COALESCE(c.claim, 'OPEN') = 'OPEN'"""
        .formatted(NO_ID, match);
  }

  private static String ofOrders(String amount, String condition) {
    return "SELECT %1$s, id, %1$s, %2$s, currency FROM customer_order o WHERE created_at >= ?1 AND created_at < ?2 AND %3$s"
        .formatted(NO_ID, amount, condition);
  }

  static MoneyFinding read(Type type, Object[] row) {
    long amountMinor = ((Number) row[3]).longValue();
    return new MoneyFinding(
        type, (String) row[0], (String) row[1], (String) row[2], amountMinor, (String) row[4]);
  }

  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("type", type.name())
        .add("paymentId", NullableText.of(paymentId))
        .add("orderId", NullableText.of(orderId))
        .add("reversalId", NullableText.of(reversalId))
        .add("amountMinor", amountMinor)
        .add("currency", currency)
        .build();
  }
}
