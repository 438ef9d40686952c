package org.justonce.inquiry;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.justonce.application.json.Nfc;
import org.justonce.order.Payment;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.ProblemException;
import org.justonce.security.CurrentCaller;

/** The payments of all providers as rows of a list. */
@ApplicationScoped
@Transactional(dontRollbackOn = ProblemException.class)
public class PaymentList {

  private static final String SELECT =
      """
      SELECT id, recorded_at, provider, provider_ref, COALESCE(order_id, claimed_order_id),
        amount_minor, currency, status, reason FROM payment""";

  /** Without parameters, so that any plan can use the index that has just these rows. */
  static final String WAITING =
      "status = 'UNAPPLIED' AND reason <> '" + Payment.OTHER_APPLICATION + "'";

  @Inject private Database database;

  /**
   * A payment. What could not be read of it is null.
   *
   * @param order the one that it has paid, else what it names as its order
   * @param reason why it was not applied when it came; null if it was
   */
  public record Row(
      String id,
      Instant at,
      String provider,
      String providerRef,
      String order,
      Long amountMinor,
      String currency,
      Payment.Status status,
      String reason)
      implements Sort.Row {}

  /**
   * Which payments are wanted: those that meet all that is not null.
   *
   * @param order the id or the shop's number of an order that they have paid or name
   * @param amount as people write it
   * @param isOfOthers only those of other applications; else they do not count as unapplied
   */
  public record Filter(
      Payment.Status status,
      String provider,
      String providerRef,
      String order,
      BigDecimal amount,
      Span span,
      boolean isOfOthers) {}

  /**
   * A page of them. Transaction: required.
   *
   * @throws ProblemException 400 {@code invalid-parameter} for a cursor that is none
   */
  public List<Row> page(Filter filter, Paging page) {
    return visible(
        page,
        () ->
            all()
                .and("status = ?", filter.status())
                .and("reason = ?", filter.isOfOthers() ? Payment.OTHER_APPLICATION : null)
                .and(
                    filter.status() == Payment.Status.UNAPPLIED && !filter.isOfOthers()
                        ? WAITING
                        : null)
                .and("provider = ?", filter.provider())
                .andText("provider_ref IN (?)", filter.providerRef())
                .and(
                    """
            id IN (SELECT p.id FROM payment p WHERE p.order_id = ?
              UNION SELECT p.id FROM payment p WHERE p.claimed_order_id = ?
              UNION SELECT p.id FROM order_reference r, payment p
                WHERE r.reference = ? AND p.order_id = r.order_id
              UNION SELECT p.id FROM order_reference r, payment p
                WHERE r.reference = ? AND p.claimed_order_id = r.order_id)""",
                    Identifiers.inSmallLetters(Nfc.of(filter.order())))
                .andAmount(filter.amount())
                .within(filter.span()));
  }

  /**
   * The newest unapplied payments of exactly this amount that name no order that there is.
   * Transaction: required.
   *
   * @param limit at least 1
   */
  public List<Row> unapplied(long amountMinor, String currency, Span span, int limit) {
    return visible(
        new Paging(Sort.NEWEST, null, limit),
        () ->
            all()
                .and(WAITING)
                .and("reason = ?", "order-not-found")
                .and("currency = ?", currency)
                .and("amount_minor = ?", amountMinor)
                .within(span));
  }

  private static Selection all() {
    return new Selection(SELECT, "recorded_at", "COALESCE(amount_minor, -1)");
  }

  private List<Row> visible(Paging page, Supplier<Selection> wanted) {
    return Selection.readVisible(
        Owned.PAYMENT, CurrentCaller.scope(), wanted, database, page, PaymentList::row);
  }

  private static Row row(ResultSet row) throws SQLException {
    return new Row(
        row.getString(1),
        row.getTimestamp(2).toInstant(),
        row.getString(3),
        row.getString(4),
        row.getString(5),
        row.getObject(6, Long.class),
        row.getString(7),
        Payment.Status.valueOf(row.getString(8)),
        row.getString(9));
  }
}
