package org.justonce.inquiry;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.justonce.application.TenantScope;
import org.justonce.order.report.Movements;
import org.justonce.platform.Database;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoredInstant;
import org.justonce.security.CurrentCaller;

/** The disputes at all providers as rows of a list. */
@ApplicationScoped
@Transactional(dontRollbackOn = ProblemException.class)
public class DisputeList {

  /** One in another currency than its order's is tied to it by its payment alone. */
  private static final String SELECT =
      """
      SELECT id, told_at, provider, back_ref, COALESCE(order_id, (
          SELECT p.order_id FROM payment p WHERE p.provider = money_back.provider AND p.provider_ref = money_back.provider_ref)),
        amount_minor, currency, state, due_by, reason FROM money_back""";

  private static final int MOST_OF_AN_ORDER = 100;

  @Inject private Database database;

  /** How a dispute stands. */
  public enum State {
    OPEN,
    WON,
    LOST
  }

  /**
   * A dispute. Order, due date and reason are null when they are not known.
   *
   * @param at when it was first reported
   */
  public record Row(
      String id,
      Instant at,
      String provider,
      String disputeRef,
      String order,
      Long amountMinor,
      String currency,
      State state,
      Instant dueBy,
      String reason)
      implements Sort.Row {}

  /** A page of them; the state is null for any. Transaction: required. */
  public List<Row> page(TenantScope tenant, State state, Span span, Paging page) {
    return visible(
        tenant,
        page,
        () ->
            all()
                .and("kind = 'DISPUTE' AND " + Movements.isOurs("money_back"))
                .and("state = ?", state)
                .within(span));
  }

  /** Those of an order, the first ones first. Transaction: required. */
  public List<Row> ofOrder(String orderId) {
    return visible(
        CurrentCaller.scope(),
        new Paging(Sort.OLDEST, null, MOST_OF_AN_ORDER),
        () ->
            all()
                .and("kind = 'DISPUTE'")
                .and(
                    """
            id IN (SELECT d.id FROM money_back d WHERE d.order_id = ?
              UNION SELECT d.id FROM payment p, money_back d
                WHERE p.order_id = ? AND d.provider = p.provider AND d.provider_ref = p.provider_ref)""",
                    orderId));
  }

  private static Selection all() {
    return new Selection(SELECT, "told_at", "amount_minor");
  }

  private List<Row> visible(TenantScope tenant, Paging page, Supplier<Selection> wanted) {
    return Selection.readVisible(
        Owned.MONEY_BACK, tenant, wanted, database, page, DisputeList::row);
  }

  private static Row row(ResultSet row) throws SQLException {
    return new Row(
        row.getString(1),
        row.getTimestamp(2).toInstant(),
        row.getString(3),
        row.getString(4),
        row.getString(5),
        row.getLong(6),
        row.getString(7),
        State.valueOf(row.getString(8)),
        StoredInstant.of(row.getTimestamp(9)),
        row.getString(10));
  }
}
