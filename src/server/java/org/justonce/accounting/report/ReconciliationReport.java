package org.justonce.accounting.report;

import static org.justonce.business.BusinessTime.startOfDay;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PersistenceException;
import jakarta.persistence.Query;
import jakarta.transaction.Transactional;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.justonce.business.TenantScope;
import org.justonce.node.paging.ListCursor;
import org.justonce.payment.receipt.OrderBalance;
import org.justonce.platform.Database;

/**
 * The daily reconciliation report: sums by provider and currency, to compare with the providers'
 * settlements. Days are in the business time zone. A movement is a payment, refund or dispute.
 *
 * <ul>
 *   <li>A payment counts once, on the day it was first reported, in its current state: applied to
 *       an order, unapplied or refunded. If an operator has rebooked it with another reference or
 *       corrected data, the new payment's state and amount count on the original day.
 *   <li>A payment with an unreadable event has no amount and is counted separately until it is
 *       rebooked or dismissed. A dismissed payment does not count.
 *   <li>A refund counts on the day it was first reported, unless it failed. If an operator marks an
 *       unapplied payment as refunded, what refunds and disputes have left of it counts that day,
 *       as in the journal.
 *   <li>Payments of other applications do not count, nor do their refunds and disputes.
 *   <li>A dispute counts on the day it was first reported, unless it was won.
 * </ul>
 *
 * <p>{@link MovementState} maps each state to its sum. Transaction: required. All methods only
 * read, and throw {@link PersistenceException} when the database fails.
 */
@ApplicationScoped
@Transactional
public class ReconciliationReport {

  private static final String SUMS =
      """
      SELECT m.provider, m.currency, m.state, COUNT(m.id),
        SUM(CAST(m.amount_minor AS DECIMAL(31)))
      FROM %s GROUP BY m.provider, m.currency, m.state""";

  private static final String MOVEMENTS_PAGE =
      """
      SELECT m.id, m.moved_at, m.state, m.provider, m.provider_ref, m.back_ref, m.order_id,
        m.amount_minor, m.currency
      FROM %s AND (m.moved_at > ?1 OR m.id > ?3)%s%s
      ORDER BY m.moved_at, m.id FETCH FIRST %d ROWS ONLY""";

  private static final String BALANCE_CHECK =
      """
      SELECT o.currency, CAST('ORDERS' AS VARCHAR(16)) AS state,
        SUM(CAST(%s AS DECIMAL(31))) AS one,
        SUM(CAST(o.refunded_minor AS DECIMAL(31))) AS two,
        SUM(CAST(o.disputed_minor AS DECIMAL(31))) AS three
      FROM customer_order o WHERE o.created_at >= ?1 AND o.created_at < ?2 GROUP BY o.currency
      UNION ALL
      SELECT m.currency, m.state, SUM(CAST(m.amount_minor AS DECIMAL(31))),
        CAST(0 AS DECIMAL(31)), CAST(0 AS DECIMAL(31))
      FROM %s GROUP BY m.currency, m.state
      UNION ALL
      SELECT m.currency, m.state, SUM(CAST(m.amount_minor AS DECIMAL(31))),
        SUM(CAST(m.amount_minor AS DECIMAL(31))), CAST(0 AS DECIMAL(31))
      FROM %s WHERE m.order_id IS NULL AND m.currency IS NOT NULL GROUP BY m.currency, m.state"""
          .formatted(OrderBalance.PAID_SQL, MovementSql.OF_ORDERS, MovementSql.LESS_ORDERS_SHARES);

  private static final Instant END_OF_TIME = Instant.parse("9999-12-31T00:00:00Z");
  private static final int MAX_FINDINGS = 100;

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;

  /** For the container. */
  ReconciliationReport() {}

  public ReconciliationReport(EntityManager entityManager) {
    this.entityManager = entityManager;
    this.database = new Database(entityManager);
  }

  /** Returns the sums of a day by provider and currency, reading only that day's movements. */
  public List<DailyTotals> sums(TenantScope tenant, LocalDate day) {
    database.limitStatements();
    Map<String, DailyTotals> totals = new TreeMap<>();
    Query query =
        query(
            SUMS.formatted(MovementSql.inPeriod(tenant)) + database.withoutWaiting(),
            startOfDay(day),
            startOfDay(day.plusDays(1)),
            tenant);
    for (Object[] row : rows(query)) {
      String provider = (String) row[0];
      String currency = (String) row[1];
      String key = provider + " " + currency;
      DailyTotals subtotal = totals.getOrDefault(key, new DailyTotals(day, provider, currency));
      totals.put(
          key,
          currency == null
              ? subtotal.plus(Map.of(), ((Number) row[3]).longValue())
              : subtotal.plus(sumByColumn((String) row[2], toBigInteger(row[4])), 0));
    }
    return List.copyOf(totals.values());
  }

  private static Map<ReportColumn, BigInteger> sumByColumn(String state, BigInteger sum) {
    return MovementState.valueOf(state)
        .reportColumn()
        .map(column -> Map.of(column, sum))
        .orElse(Map.of());
  }

  /**
   * Returns a page of a day's movements, oldest first. A null provider or currency matches all.
   *
   * @param after the last movement of the previous page; null for the first page
   */
  public List<MoneyMovement> movementsOfDay(
      TenantScope tenant,
      LocalDate day,
      String provider,
      String currency,
      ListCursor after,
      int limit) {
    database.limitStatements();
    Instant start = startOfDay(day);
    boolean isFirstPage = after == null || after.createdAt().isBefore(start);
    String sql =
        MOVEMENTS_PAGE.formatted(
            MovementSql.inPeriod(tenant),
            provider == null ? "" : " AND m.provider = ?4",
            currency == null ? "" : " AND m.currency = ?5",
            limit);
    Query query =
        query(
                sql + database.withoutWaiting(),
                isFirstPage ? start : after.createdAt(),
                startOfDay(day.plusDays(1)),
                tenant)
            .setParameter(3, isFirstPage ? "" : after.id());
    if (provider != null) {
      query.setParameter(4, provider);
    }
    if (currency != null) {
      query.setParameter(5, currency);
    }
    return rows(query).stream().map(ReconciliationReport::movement).toList();
  }

  private static MoneyMovement movement(Object[] row) {
    return new MoneyMovement(
        (String) row[0],
        ((Timestamp) row[1]).toInstant(),
        MovementState.valueOf((String) row[2]),
        (String) row[3],
        (String) row[4],
        (String) row[5],
        (String) row[6],
        row[7] == null ? null : ((Number) row[7]).longValue(),
        (String) row[8]);
  }

  /**
   * Compares the balances of the orders placed on a day with their movements of any day, in one
   * snapshot. Movements without an order count on their own day, so each order and movement is
   * checked on exactly one day. On Derby, changes to money and products wait for the check.
   */
  public List<ReconciliationCheck> check(LocalDate day) {
    return check(startOfDay(day), startOfDay(day.plusDays(1)));
  }

  /** As {@link #check(LocalDate)}, for all days at once. It reads all payments and orders. */
  public List<ReconciliationCheck> checkAllTime() {
    return check(Instant.EPOCH, END_OF_TIME);
  }

  private List<ReconciliationCheck> check(Instant from, Instant to) {
    database.limitStatements();
    lockOutWriters();
    List<ReconciliationCheck> checks = new ArrayList<>();
    String sql = BALANCE_CHECK + database.ofOneMoment(); // The suffix asks for a consistent read.
    for (Object[] row : rows(query(sql, from, to, TenantScope.ALL))) {
      String currency = (String) row[0];
      if (row[1].equals("ORDERS")) {
        checks.add(checkWithOrderSum(currency, ReportColumn.APPLIED, row[2]));
        checks.add(checkWithOrderSum(currency, ReportColumn.REFUNDS, row[3]));
        checks.add(checkWithOrderSum(currency, ReportColumn.DISPUTED, row[4]));
      } else {
        MovementState.valueOf((String) row[1])
            .reportColumn()
            .filter(
                column ->
                    column != ReportColumn.UNAPPLIED && column != ReportColumn.UNAPPLIED_REFUNDED)
            .map(
                column ->
                    new ReconciliationCheck(
                        currency,
                        column,
                        toBigInteger(row[2]),
                        toBigInteger(row[3]),
                        BigInteger.ZERO))
            .ifPresent(checks::add);
      }
    }
    return ReconciliationCheck.totals(checks);
  }

  /** Returns up to 100 findings of each type, of the given day or, for null, of all time. */
  public List<MoneyFinding> findings(LocalDate day) {
    database.limitStatements();
    Instant from = day == null ? Instant.EPOCH : startOfDay(day);
    Instant until = day == null ? END_OF_TIME : startOfDay(day.plusDays(1));
    List<MoneyFinding> findings = new ArrayList<>();
    for (MoneyFinding.Type type : MoneyFinding.Type.values()) {
      String sql = type.sql + database.firstRows(MAX_FINDINGS) + database.withoutWaiting();
      rows(query(sql, from, until, TenantScope.ALL))
          .forEach(row -> findings.add(MoneyFinding.read(type, row)));
    }
    return findings;
  }

  /**
   * Every transaction that writes money locks an order, so once the check has locked the order
   * table it waits for no writer.
   *
   * <p>Products are locked first to avoid a deadlock: readers of orders queue behind the waiting
   * check, and one of them may hold a product that the writer ahead of the check needs.
   */
  private void lockOutWriters() {
    database.holdStill("product", "customer_order"); // Takes shared table locks, on Derby only.
  }

  private static ReconciliationCheck checkWithOrderSum(
      String currency, ReportColumn column, Object sum) {
    return new ReconciliationCheck(
        currency, column, BigInteger.ZERO, BigInteger.ZERO, toBigInteger(sum));
  }

  private static BigInteger toBigInteger(Object sum) {
    return ((BigDecimal) sum).toBigInteger();
  }

  private Query query(String sql, Instant from, Instant until, TenantScope tenant) {
    Query query =
        entityManager
            .createNativeQuery(sql)
            .setParameter(1, Timestamp.from(from))
            .setParameter(2, Timestamp.from(until));
    return tenant.singleTenant().map(name -> query.setParameter(6, name)).orElse(query);
  }

  private static List<Object[]> rows(Query query) {
    List<?> rows = query.getResultList();
    return rows.stream().map(Object[].class::cast).toList();
  }
}
