package org.justonce.order.stock;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.Query;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.justonce.application.job.JobSchedule;
import org.justonce.catalogue.StockLevel;
import org.justonce.catalogue.StockLevels;
import org.justonce.platform.Database;
import org.justonce.platform.SqlQuery;

/**
 * Where the pieces of products are, by the orders for them.
 *
 * <p>Whatever happens to orders, the pieces that are available, reserved and sold have one sum:
 * what there was at first, and what came and went since. So what is sold is the rest, and a payment
 * need not wait for the row of a product that everybody buys. For a product of an earlier release,
 * and one that was inserted by SQL, "at first" is when it is counted: soon after a node has
 * started.
 *
 * <p>Nothing here waits for an order while it holds a product: on Derby readers lock, too, and all
 * who want the product would wait with them.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.MANDATORY)
public class StockLevelQueries implements StockLevels {

  private static final String LEVELS =
      """
      SELECT p.sku, p.available, COALESCE(r.pieces, 0), p.opening + p.moved
      FROM product p LEFT JOIN (
        SELECT l.sku, SUM(CAST(l.quantity AS BIGINT)) AS pieces
        FROM customer_order o JOIN order_line l ON l.order_id = o.id
        WHERE o.status = 'INVENTORY_RESERVED' AND l.sku IN (%1$s) GROUP BY l.sku) r
      ON r.sku = p.sku WHERE p.sku IN (%1$s)""";

  private static final String RESERVED =
      """
      FROM customer_order o JOIN order_line l ON l.order_id = o.id
      WHERE o.status = 'INVENTORY_RESERVED'""";

  private static final SqlQuery<String> ONE_UNCOUNTED =
      new SqlQuery<>(
          "SELECT sku FROM product WHERE opening IS NULL FETCH FIRST ROW ONLY",
          row -> row.getString(1));

  /**
   * A union: in a join Derby would hold a product while it waits for an order. Each sum stays the
   * same until it is stored, whatever is ordered meanwhile.
   */
  private static final String UNCOUNTED =
      """
      SELECT sku, SUM(pieces) FROM (
        SELECT sku, available - moved, 1 FROM product WHERE opening IS NULL
        UNION ALL
        SELECT l.sku, CAST(l.quantity AS BIGINT), 0 %s) parts (sku, pieces, uncounted)
      GROUP BY sku HAVING MAX(uncounted) = 1"""
          .formatted(RESERVED);

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;

  /** For the container. */
  StockLevelQueries() {}

  /** On the given entity manager. */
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
    String places = String.join(", ", Collections.nCopies(skus.size(), "?"));
    Query query = entityManager.createNativeQuery(LEVELS.formatted(places));
    int position = 1;
    for (String sku : skus) {
      query.setParameter(position, sku).setParameter(position + skus.size(), sku);
      position++;
    }
    Map<String, StockLevel> levels = new HashMap<>();
    for (Object[] row : rows(query)) {
      levels.put((String) row[0], level(number(row[1]), number(row[2]), row[3]));
    }
    return levels;
  }

  /** Derby holds a row that it has found by its key for as long as the cursor stands on it. */
  private Map<String, StockLevel> oneByOne(Collection<String> skus) {
    Map<String, StockLevel> levels = new HashMap<>();
    for (String sku : skus) {
      SqlQuery<StockLevel> held =
          new SqlQuery<>(
              "SELECT available, opening + moved FROM product WHERE sku = ?",
              row -> level(row.getLong(1), reservedOfHeld(sku), row.getObject(2)));
      database.read(held, sku).forEach(level -> levels.put(sku, level));
    }
    return levels;
  }

  /**
   * Waits for no order. While the product is held none is placed or given up, but a payment may
   * count that is not committed yet.
   */
  private long reservedOfHeld(String sku) {
    String sum =
        "SELECT SUM(CAST(l.quantity AS BIGINT)) %s AND l.sku = ?%s"
            .formatted(RESERVED, database.withoutWaiting());
    return database.read(new SqlQuery<>(sum, row -> row.getLong(1)), sku).get(0);
  }

  /**
   * Whoever changes the stock by SQL leaves a sum that does not fit.
   *
   * @param sum null when nobody has counted the product
   */
  private static StockLevel level(long available, long reserved, Object sum) {
    long sold = sum == null ? 0 : Math.max(0, number(sum) - available - reserved);
    return new StockLevel(available, reserved, sold);
  }

  private static List<Object[]> rows(Query query) {
    List<Object[]> rows = new ArrayList<>();
    for (Object row : query.getResultList()) {
      rows.add((Object[]) row);
    }
    return rows;
  }

  private static long number(Object column) {
    return ((Number) column).longValue();
  }

  /** Static, so that the job calls this bean through its proxy, which begins the transactions. */
  static void schedule(@Observes JobSchedule jobs, StockLevelQueries levels) {
    jobs.every(
        Duration.ofSeconds(10),
        "Counting of products",
        () -> levels.uncounted().forEach(levels::open));
  }

  /**
   * How many pieces there were of products that nobody has counted: available and reserved ones,
   * less those that came since. What they have sold before is not known.
   *
   * <p>Transaction: a new one.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public Map<String, Long> uncounted() {
    if (database.read(ONE_UNCOUNTED).isEmpty()) {
      return Map.of();
    }
    Map<String, Long> openings = new HashMap<>();
    for (Object[] row : rows(entityManager.createNativeQuery(UNCOUNTED))) {
      openings.put((String) row[0], number(row[1]));
    }
    return openings;
  }

  /**
   * Stores what there was of a product. On Derby one whose orders have changed under the count
   * stays uncounted.
   *
   * <p>Transaction: a new one, for this product alone, so that no order waits for others.
   *
   * @param pieces as {@link #uncounted} gave them
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void open(String sku, long pieces) {
    if (database.hasSnapshots() || countsAgainAs(sku, pieces)) {
      database.execute(
          "UPDATE product SET opening = ? WHERE sku = ? AND opening IS NULL", pieces, sku);
    }
  }

  /**
   * The first count saw what was committed, but not at one moment. This one is of one moment, but
   * may see a payment that is rolled back. Only both together tell.
   */
  private boolean countsAgainAs(String sku, long pieces) {
    String shelf = "SELECT available - moved FROM product WHERE sku = ?";
    List<Long> onShelf = database.lock(new SqlQuery<>(shelf, row -> row.getLong(1)), sku);
    return onShelf.contains(pieces - reservedOfHeld(sku));
  }
}
