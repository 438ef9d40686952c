package org.justonce.order.stock;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.Query;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.justonce.catalogue.StockLevel;
import org.justonce.catalogue.StockLevels;
import org.justonce.dialect.SqlQuery;
import org.justonce.node.job.JobSchedule;
import org.justonce.platform.Database;

/**
 * Derives the available, reserved and sold units of products from their orders.
 *
 * <p>The three add up to the opening stock plus all stock movements. Sold units are computed as the
 * remainder, so a payment need not lock the row of a popular product. A product from an earlier
 * release, or inserted by SQL, gets its opening stock counted soon after a node has started.
 *
 * <p>On PostgreSQL, the reserved units are counted as they change (ADR 44). Derby sums them from
 * the order lines.
 *
 * <p>No method waits for an order while it locks a product. On Derby readers take locks too, so
 * every request for that product would wait as well.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.MANDATORY)
public class StockLevelQueries implements StockLevels {

  private static final String LEVELS =
      """
      SELECT p.sku, p.available,
        p.ordered + (SELECT COALESCE(SUM(r.units), 0) FROM reserved_units r WHERE r.sku = p.sku),
        p.opening + p.moved
      FROM product p WHERE p.sku IN (%s)""";

  private static final String FROM_RESERVED_LINES =
      """
      FROM customer_order o JOIN order_line l ON l.order_id = o.id
      WHERE o.status = 'INVENTORY_RESERVED'""";

  private static final SqlQuery<String> ANY_WITHOUT_OPENING_STOCK =
      new SqlQuery<>(
          "SELECT sku FROM product WHERE opening IS NULL FETCH FIRST ROW ONLY",
          row -> row.getString(1));

  /**
   * This is a union, because in a join Derby would lock a product while it waits for an order. A
   * new order only turns available units into reserved ones, so the sum stays valid.
   */
  private static final String MISSING_OPENING_STOCK =
      """
      SELECT sku, SUM(units) FROM (
        SELECT sku, available - moved, 1 FROM product WHERE opening IS NULL
        UNION ALL
        SELECT l.sku, CAST(l.quantity AS BIGINT), 0 %s) parts (sku, units, uncounted)
      GROUP BY sku HAVING MAX(uncounted) = 1"""
          .formatted(FROM_RESERVED_LINES);

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;

  /** For the container. */
  StockLevelQueries() {}

  public StockLevelQueries(EntityManager entityManager) {
    this.entityManager = entityManager;
    this.database = new Database(entityManager);
  }

  @Override
  public Map<String, StockLevel> of(Collection<String> skus) {
    if (skus.isEmpty()) {
      return Map.of();
    }
    return database.hasSnapshots() ? inOneQuery(skus) : oneByOne(skus);
  }

  private Map<String, StockLevel> inOneQuery(Collection<String> skus) {
    String placeholders = String.join(", ", Collections.nCopies(skus.size(), "?"));
    Query query = entityManager.createNativeQuery(LEVELS.formatted(placeholders));
    int position = 1;
    for (String sku : skus) {
      query.setParameter(position, sku);
      position++;
    }
    Map<String, StockLevel> levels = new HashMap<>();
    for (Object[] row : rows(query)) {
      // Until the next recount, an order line that was changed by SQL can make the count negative.
      long reserved = Math.max(0, number(row[2]));
      levels.put((String) row[0], level(number(row[1]), reserved, row[3]));
    }
    return levels;
  }

  /** For Derby, whose cursor keeps each product locked while its reserved units are counted. */
  private Map<String, StockLevel> oneByOne(Collection<String> skus) {
    Map<String, StockLevel> levels = new HashMap<>();
    for (String sku : skus) {
      SqlQuery<StockLevel> levelQuery =
          new SqlQuery<>(
              "SELECT available, opening + moved FROM product WHERE sku = ?",
              row -> level(row.getLong(1), reservedUnits(sku), row.getObject(2)));
      database.read(levelQuery, sku).forEach(level -> levels.put(sku, level));
    }
    return levels;
  }

  /**
   * Counts reserved units without waiting for order locks. While the product is locked no order for
   * it is placed or cancelled, but the count may reflect an uncommitted payment.
   */
  private long reservedUnits(String sku) {
    String sum =
        "SELECT SUM(CAST(l.quantity AS BIGINT)) %s AND l.sku = ?%s"
            .formatted(FROM_RESERVED_LINES, database.withoutWaiting());
    return database.read(sum, row -> row.getLong(1), sku).get(0);
  }

  /**
   * Sold units are at least 0, because stock that was changed by SQL no longer matches the sum.
   *
   * @param sum the opening stock plus movements; null when the opening stock is not yet known
   */
  private static StockLevel level(long available, long reserved, Object sum) {
    long sold = sum == null ? 0 : Math.max(0, number(sum) - available - reserved);
    return new StockLevel(available, reserved, sold);
  }

  private static List<Object[]> rows(Query query) {
    List<?> rows = query.getResultList();
    return rows.stream().map(Object[].class::cast).toList();
  }

  private static long number(Object column) {
    return ((Number) column).longValue();
  }

  /** Static, so that the job calls the CDI proxy {@code levels}, which begins the transactions. */
  static void schedule(@Observes JobSchedule jobs, StockLevelQueries levels) {
    jobs.every(
        Duration.ofSeconds(10),
        "Counting of products",
        () -> levels.computeMissingOpeningStock().forEach(levels::storeOpeningStock));
  }

  /**
   * Computes the opening stock of each product that has none: available and reserved units, minus
   * stock movements. Units that were sold earlier are unknown. Transaction: a new one.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public Map<String, Long> computeMissingOpeningStock() {
    if (database.read(ANY_WITHOUT_OPENING_STOCK).isEmpty()) {
      return new HashMap<>();
    }
    Map<String, Long> openings = new HashMap<>();
    for (Object[] row : rows(entityManager.createNativeQuery(MISSING_OPENING_STOCK))) {
      openings.put((String) row[0], number(row[1]));
    }
    return openings;
  }

  /**
   * Stores a product's opening stock. On Derby, a product whose orders changed during the count is
   * left for the next run.
   *
   * <p>Transaction: a new one, for this product alone, so that no order waits for others.
   *
   * @param units the result of {@link #computeMissingOpeningStock}
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void storeOpeningStock(String sku, long units) {
    if (database.hasSnapshots() || recountMatches(sku, units)) {
      database.execute(
          "UPDATE product SET opening = ? WHERE sku = ? AND opening IS NULL", units, sku);
    }
  }

  /**
   * Recounts on Derby. The first count saw only committed data, but no snapshot. This count is a
   * snapshot, but may see a payment that is later rolled back. The result is reliable only if both
   * agree.
   */
  private boolean recountMatches(String sku, long units) {
    String sql = "SELECT available - moved FROM product WHERE sku = ?";
    List<Long> unreservedUnits = database.lock(new SqlQuery<>(sql, row -> row.getLong(1)), sku);
    return unreservedUnits.contains(units - reservedUnits(sku));
  }
}
