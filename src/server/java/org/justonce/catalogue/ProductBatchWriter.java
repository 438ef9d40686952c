package org.justonce.catalogue;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.justonce.platform.Database;

/**
 * Creates and updates products with batched statements. To avoid deadlocks, it locks products in
 * SKU order, as all other code does.
 */
@ApplicationScoped
public class ProductBatchWriter {

  /** Avoids ON CONFLICT, which not every database has, so a concurrent insert makes it fail. */
  private static final String INSERT_IF_ABSENT =
      """
      INSERT INTO product (sku, name, currency, price_minor, available, opening)
      SELECT CAST(? AS VARCHAR(64)), CAST(? AS VARCHAR(255)), CAST(? AS VARCHAR(3)),
        CAST(? AS BIGINT), 0, 0
      FROM (VALUES (1)) AS one (x) WHERE NOT EXISTS (SELECT 1 FROM product WHERE sku = ?)""";

  private static final String LOCK = "UPDATE product SET available = available WHERE sku = ?";

  private static final String UPDATE =
      """
      UPDATE product SET
        name = COALESCE(CAST(? AS VARCHAR(255)), name),
        price_minor = CASE WHEN currency = ? THEN COALESCE(CAST(? AS BIGINT), price_minor)
          ELSE price_minor END,
        withdrawn_at = CASE CAST(? AS INTEGER) WHEN 1 THEN COALESCE(withdrawn_at, %s)
          WHEN 0 THEN NULL ELSE withdrawn_at END,
        track_stock = COALESCE(CAST(? AS SMALLINT), track_stock)
      WHERE sku = ?""";

  private Database database;

  /** For the container. */
  public ProductBatchWriter() {}

  @Inject
  ProductBatchWriter(Database database) {
    this.database = database;
  }

  /**
   * Applies the changes.
   *
   * <p>Transaction: mandatory. The products stay locked until it ends.
   *
   * @throws jakarta.persistence.PersistenceException also if a concurrent transaction has just
   *     created one of the products; a retry then updates it
   */
  @Transactional(Transactional.TxType.MANDATORY)
  public void apply(List<ProductChange> changes, Source source) {
    List<ProductChange> sorted =
        changes.stream().sorted(Comparator.comparing(ProductChange::sku)).toList();
    executeBatch(
        INSERT_IF_ABSENT,
        sorted,
        ProductChange::canCreateProduct,
        change ->
            new Object[] {
              change.sku(), change.name(), change.currency(), change.priceMinor(), change.sku()
            });
    executeBatch(LOCK, sorted, change -> true, change -> new Object[] {change.sku()});
    new StockCounts(database)
        .apply(
            sorted.stream()
                .filter(change -> change.count() != null)
                .collect(Collectors.toMap(ProductChange::sku, ProductChange::count)),
            source);
    executeBatch(
        UPDATE.formatted(database.now()),
        sorted,
        change -> true,
        change ->
            new Object[] {
              change.name(),
              change.currency(),
              change.priceMinor(),
              change.withdrawn() == null ? null : change.withdrawn() ? 1 : 0,
              change.trackStock() == null ? null : change.trackStock() ? 1 : 0,
              change.sku()
            });
  }

  private void executeBatch(
      String statement,
      List<ProductChange> changes,
      Predicate<ProductChange> filter,
      Function<ProductChange, Object[]> values) {
    List<Object[]> rows = changes.stream().filter(filter).map(values).toList();
    if (!rows.isEmpty()) {
      database.executeBatch(statement, rows);
    }
  }

  /**
   * The origin of a batch of changes.
   *
   * @param reference the reference for the stock movements: 1 to 255 characters, unique to this
   *     source
   * @param actor the user who sent the changes, 1 to 64 characters
   */
  public record Source(String reference, String actor, Instant sentAt) {}
}
