package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.Query;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
 */
@ApplicationScoped
@Transactional(Transactional.TxType.MANDATORY)
public class OrderedPieces implements StockLevels {

  private static final String LEVELS =
      """
      SELECT p.sku, p.available, COALESCE(r.pieces, 0), p.opening + p.moved
      FROM product p LEFT JOIN (
        SELECT l.sku, SUM(CAST(l.quantity AS BIGINT)) AS pieces
        FROM customer_order o JOIN order_line l ON l.order_id = o.id
        WHERE o.status = 'INVENTORY_RESERVED' AND l.sku IN (%1$s) GROUP BY l.sku) r
      ON r.sku = p.sku WHERE p.sku IN (%1$s)""";

  /** Of one moment: the sum stays the same until it is stored, whatever is ordered meanwhile. */
  private static final String UNCOUNTED =
      """
      SELECT p.sku, p.available + COALESCE(r.pieces, 0) - p.moved
      FROM product p LEFT JOIN (
        SELECT l.sku, SUM(CAST(l.quantity AS BIGINT)) AS pieces
        FROM customer_order o JOIN order_line l ON l.order_id = o.id
        WHERE o.status = 'INVENTORY_RESERVED' GROUP BY l.sku) r
      ON r.sku = p.sku WHERE p.opening IS NULL""";

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;

  /** For the container. */
  OrderedPieces() {}

  /** On the given entity manager. */
  OrderedPieces(EntityManager entityManager) {
    this.entityManager = entityManager;
    this.database = new Database(entityManager);
  }

  @Override
  public Map<String, StockLevel> of(Collection<String> skus) {
    if (skus.isEmpty()) {
      return Map.of();
    }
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

  /**
   * How many pieces there were of products that nobody has counted: available and reserved ones,
   * less those that came since. What they have sold before is not known.
   *
   * <p>Transaction: a new one.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  Map<String, Long> uncounted() {
    // Derby has no snapshots. Holding the products keeps their sums still; holding the orders too
    // would deadlock with payments
    Set<String> held =
        Set.copyOf(
            database.read(
                new SqlQuery<>(
                    "SELECT sku FROM product WHERE opening IS NULL" + database.keepingRows(),
                    row -> row.getString(1))));
    if (held.isEmpty()) {
      return Map.of();
    }
    Map<String, Long> openings = new HashMap<>();
    for (Object[] row : rows(entityManager.createNativeQuery(UNCOUNTED))) {
      openings.put((String) row[0], number(row[1]));
    }
    openings.keySet().retainAll(held);
    return openings;
  }

  /**
   * Stores what there was of a product.
   *
   * <p>Transaction: a new one, for this product alone, so that no order waits for others.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void open(String sku, long pieces) {
    database.execute(
        "UPDATE product SET opening = ? WHERE sku = ? AND opening IS NULL", pieces, sku);
  }
}
