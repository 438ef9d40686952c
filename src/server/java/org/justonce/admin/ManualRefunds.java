package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.List;
import org.justonce.platform.Database;
import org.justonce.refund.Refund;
import org.justonce.refund.RefundView;

/** Finds the refunds of all tenants that an operator must finish. */
@ApplicationScoped
public class ManualRefunds {

  private static final int MAX_REFUNDS = 1000;

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;

  /** Request times of the oldest 1000 refunds that need an operator. Transaction: required. */
  @Transactional
  public List<Instant> requestTimes() {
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
