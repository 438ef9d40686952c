package org.justonce.order.stock;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.List;
import org.justonce.background.WakeUp;
import org.justonce.node.job.JobSchedule;
import org.justonce.platform.Database;
import org.justonce.platform.Log;

/**
 * Corrects PostgreSQL's count of reserved units from the order lines (ADR 44). The count misses
 * lines that are changed or deleted by SQL, and a copy of the tables may count lines twice.
 */
@ApplicationScoped
public class ReservedUnitsRecount {

  private static final Log LOG = Log.of(ReservedUnitsRecount.class);

  private static final String TRY_LOCK =
      "SELECT pg_try_advisory_xact_lock(CAST(CAST('reserved_units' AS regclass) AS BIGINT))";

  /** All sums are of one snapshot, so orders may change meanwhile. */
  private static final String ADD_DIFFERENCES =
      """
      INSERT INTO reserved_units (sku, units) SELECT sku, SUM(units) FROM (
        SELECT l.sku, l.quantity FROM customer_order o JOIN order_line l ON l.order_id = o.id
        WHERE o.status = 'INVENTORY_RESERVED' AND l.sku IS NOT NULL
        UNION ALL SELECT sku, -ordered FROM product
        UNION ALL SELECT sku, -units FROM reserved_units) AS counts (sku, units)
      GROUP BY sku HAVING SUM(units) <> 0 RETURNING sku""";

  private Database database;

  /** For the container. */
  ReservedUnitsRecount() {}

  @Inject
  ReservedUnitsRecount(Database database) {
    this.database = database;
  }

  /** Static, so that the job calls the CDI proxy {@code recount}, which begins the transaction. */
  static void schedule(@Observes JobSchedule jobs, ReservedUnitsRecount recount) {
    WakeUp atStart = new WakeUp();
    atStart.now();
    jobs.every(
        Duration.ofMinutes(10), "Recount of reserved units", () -> log(recount.run()), atStart);
  }

  private static void log(List<String> skus) {
    if (!skus.isEmpty()) {
      LOG.warn(
          "The reserved units of these products have been corrected: " + String.join(", ", skus));
    }
  }

  /**
   * Recounts, unless another node does: both would add the same difference. Transaction: a new one.
   *
   * @return the SKUs whose count was wrong
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public List<String> run() {
    return database.hasSnapshots() && database.read(TRY_LOCK, row -> row.getBoolean(1)).get(0)
        ? database.read(ADD_DIFFERENCES, row -> row.getString(1))
        : List.of();
  }
}
