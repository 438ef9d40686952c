package org.justonce.admin.approval;

import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.payment.Decision;
import org.justonce.payment.receipt.ReferenceLinks;
import org.justonce.platform.Database;
import org.justonce.refund.Refund;

/** Sums what operators have decided before, so that small steps cannot evade the threshold. */
record EarlierDecisions(Database database) {

  /** Selects operators' refunds. A failed refund still counts if an operator marked it failed. */
  private static final String OPERATOR_REFUND =
      "(r.asked_by IS NOT NULL OR r.ended_by IS NOT NULL) AND (r.status <> 'FAILED' OR r.failure = '%s') AND r.id <> ?"
          .formatted(Refund.FAILED_BY_OPERATOR);

  private static final String REFUNDS_OF_ORDER =
      "SELECT SUM(r.amount_minor) FROM refund r WHERE r.order_id = ? AND " + OPERATOR_REFUND;

  /** The placeholders are the join and the column that selects the payments. */
  private static final String REFUNDS_OF_UNAPPLIED =
      """
      SELECT SUM(r.amount_minor) FROM payment p JOIN refund r ON %s
      WHERE p.%s = ? AND r.order_id IS NULL AND\s"""
          + OPERATOR_REFUND;

  private static final String OPERATOR_RESOLVED_PAYMENTS =
      """
      SELECT SUM(amount_minor) FROM payment
      WHERE claimed_order_id = ? AND status IN ('REFUNDED', 'DISMISSED') AND settled_as IS NULL AND (split_id IS NULL OR split_id <> id)
        AND resolved_by <> '%s' || provider"""
          .formatted(Decision.PROVIDER_PREFIX);

  /** Sums the payments of an order that no provider has reported for that order. */
  private static final String UNVERIFIED_PAYMENTS =
      """
      SELECT SUM(amount_minor) FROM payment WHERE order_id = ?
      AND (door = 'OPERATOR' OR shared_ref IS NOT NULL OR claimed_order_id IS NULL OR claimed_order_id <> order_id
          OR reason IN ('allocation-reversed', 'not-captured'))""";

  /** Sums the payments that an operator put on an order, and that have left it since. */
  private static final String FORMER_PAYMENTS =
      """
      SELECT SUM(n.amount_minor) FROM order_note n WHERE n.order_id = ? AND n.type = 'allocation-reversed'
      AND EXISTS (SELECT 1 FROM order_history h WHERE h.order_id = n.order_id AND h.door = 'OPERATOR' AND h.outcome = 'APPLIED'
        AND h.provider = n.provider AND h.provider_ref = n.provider_ref AND h.occurred_at <= n.occurred_at)""";

  private static final String CORRECTIONS =
      """
      SELECT SUM(ABS(amount_minor)) FROM order_note WHERE order_id = ? AND door = 'OPERATOR'
        AND type IN ('allocation-reversed', 'payments-merged', 'payment-corrected', 'difference-accepted', 'written-off', 'reversal-assigned')""";

  /**
   * The earlier decisions in the same direction, for the order or else the payment. Of several
   * orders, the one with the largest sum counts.
   *
   * @param targetId a refund with this id is the subject of the decision, and is left out
   */
  long sumMinor(MoneyAtRisk risk, String targetId) {
    if (!risk.isOutflow()) {
      return risk.effects().stream()
          .mapToLong(
              effect ->
                  sum(UNVERIFIED_PAYMENTS, effect.orderId())
                      + sum(FORMER_PAYMENTS, effect.orderId())
                      + sum(CORRECTIONS, effect.orderId()))
          .max()
          .orElse(0);
    }
    return risk.orderId() == null
        ? refundsOfUnapplied("id", risk.paymentId(), targetId)
        : sum(REFUNDS_OF_ORDER, risk.orderId(), targetId)
            + refundsOfUnapplied("claimed_order_id", risk.orderId(), targetId)
            + sum(OPERATOR_RESOLVED_PAYMENTS, risk.orderId());
  }

  private long refundsOfUnapplied(String column, String value, String targetId) {
    return ReferenceLinks.joins("p", "r").stream()
        .mapToLong(join -> sum(REFUNDS_OF_UNAPPLIED.formatted(join, column), value, targetId))
        .sum();
  }

  private long sum(String query, Object... values) {
    return database.readWithoutWaiting(query, row -> row.getLong(1), values).get(0);
  }
}
