package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.Query;
import jakarta.transaction.Transactional;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.justonce.platform.Database;
import org.justonce.refund.Refund;
import org.justonce.refund.RefundView;

/** Queries the unapplied payments (credited to no order) and the refunds that need an operator. */
@ApplicationScoped
public class UnresolvedPayments {

  private static final String TOTALS_SQL =
      """
      SELECT p.currency, COUNT(p.id), SUM(CAST(p.amount_minor AS DECIMAL(31)))
      FROM payment p WHERE p.status = 'UNAPPLIED' AND p.reason <> 'other-application'
      GROUP BY p.currency ORDER BY p.currency""";

  private static final int MAX_REFUNDS = 1000;

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;

  /**
   * The count and sum of the unapplied payments in one currency.
   *
   * @param currency null for payments whose amount is unreadable
   * @param sumMinor in minor units; null if the currency is null
   */
  public record UnappliedTotal(String currency, long count, BigInteger sumMinor) {}

  /** Returns one total per currency. Transaction: required. */
  @Transactional
  public List<UnappliedTotal> unappliedTotals() {
    database.connect();
    Query query = entityManager.createNativeQuery(TOTALS_SQL + database.withoutWaiting());
    List<UnappliedTotal> totals = new ArrayList<>();
    for (Object row : query.getResultList()) {
      Object[] cells = (Object[]) row;
      String currency = (String) cells[0];
      BigInteger sum = currency == null ? null : ((BigDecimal) cells[2]).toBigInteger();
      totals.add(new UnappliedTotal(currency, ((Number) cells[1]).longValue(), sum));
    }
    return totals;
  }

  /** Request times of the oldest 1000 refunds that need an operator. Transaction: required. */
  @Transactional
  public List<Instant> unresolvedRefundTimes() {
    database.connect();
    return entityManager
        .createQuery(
            """
            SELECT r FROM Refund r
            WHERE r.status = org.justonce.payment.reversal.RefundStatus.PENDING AND r.dueAt IS NULL
            ORDER BY r.requestedAt""",
            Refund.class)
        .setMaxResults(MAX_REFUNDS)
        .getResultStream()
        .map(Refund::view)
        .filter(RefundView::needsOperator)
        .map(RefundView::requestedAt)
        .toList();
  }
}
