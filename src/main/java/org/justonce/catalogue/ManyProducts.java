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
 * Makes and changes many products in a few statements. Like everybody who locks several, it locks
 * them in the order of their skus.
 */
@ApplicationScoped
public class ManyProducts {

  /** Not by ON CONFLICT, which not every database has; a rival that makes the same one may win. */
  private static final String MAKE =
      """
      INSERT INTO product (sku, name, currency, price_minor, available, opening)
      SELECT CAST(? AS VARCHAR(64)), CAST(? AS VARCHAR(255)), CAST(? AS VARCHAR(3)),
        CAST(? AS BIGINT), 0, 0
      FROM (VALUES (1)) AS one (x) WHERE NOT EXISTS (SELECT 1 FROM product WHERE sku = ?)""";

  private static final String LOCK = "UPDATE product SET available = available WHERE sku = ?";

  private static final String CHANGE =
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
  public ManyProducts() {}

  @Inject
  ManyProducts(Database database) {
    this.database = database;
  }

  /**
   * Applies the changes.
   *
   * <p>Transaction: mandatory. It locks their products until its end.
   *
   * @throws jakarta.persistence.PersistenceException also when a rival has made one of the products
   *     just now; a second try finds it
   */
  @Transactional(Transactional.TxType.MANDATORY)
  public void change(List<ProductChange> changes, Source source) {
    List<ProductChange> sorted =
        changes.stream().sorted(Comparator.comparing(ProductChange::sku)).toList();
    run(
        MAKE,
        sorted,
        ProductChange::isWhole,
        one -> new Object[] {one.sku(), one.name(), one.currency(), one.priceMinor(), one.sku()});
    run(LOCK, sorted, one -> true, one -> new Object[] {one.sku()});
    new StockCounts(database)
        .apply(
            sorted.stream()
                .filter(one -> one.count() != null)
                .collect(Collectors.toMap(ProductChange::sku, ProductChange::count)),
            source);
    run(
        CHANGE.formatted(database.now()),
        sorted,
        one -> true,
        one ->
            new Object[] {
              one.name(),
              one.currency(),
              one.priceMinor(),
              one.withdrawn() == null ? null : one.withdrawn() ? 1 : 0,
              one.trackStock() == null ? null : one.trackStock() ? 1 : 0,
              one.sku()
            });
  }

  private void run(
      String statement,
      List<ProductChange> changes,
      Predicate<ProductChange> which,
      Function<ProductChange, Object[]> values) {
    List<Object[]> rows = changes.stream().filter(which).map(values).toList();
    if (!rows.isEmpty()) {
      database.executeBatch(statement, rows);
    }
  }

  /**
   * Where changes come from.
   *
   * @param reference of the stock movements, 1 to 255 characters that no other source has
   * @param actor who says so, 1 to 64 characters
   */
  public record Source(String reference, String actor, Instant sentAt) {}
}
