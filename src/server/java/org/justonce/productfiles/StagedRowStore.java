package org.justonce.productfiles;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.catalogue.ProductChange;
import org.justonce.dialect.SqlQuery;
import org.justonce.platform.Database;
import org.justonce.spreadsheet.TableProblem;

/** Stores the rows of imported files until they are applied. */
@ApplicationScoped
class StagedRowStore {

  private static final int APPLY_BATCH_SIZE = 500;
  private static final int PURGE_BATCH_SIZE = 2_000;
  private static final int MAX_REPORTED_DUPLICATES = 100;

  private Database database;

  /** For the container. */
  StagedRowStore() {}

  @Inject
  StagedRowStore(Database database) {
    this.database = database;
  }

  /** Stages rows. Transaction: mandatory, shared with the update of the import's progress. */
  @Transactional(Transactional.TxType.MANDATORY)
  void add(String importId, List<StagedLine> lines) {
    List<Object[]> rows = new ArrayList<>();
    for (StagedLine staged : lines) {
      ProductLine line = staged.line();
      Optional<ProductChange.Count> count = Optional.ofNullable(line.product().count());
      ProductChange product = line.product();
      rows.add(
          new Object[] {
            importId,
            line.row(),
            product.sku(),
            product.name(),
            product.currency(),
            product.priceMinor(),
            count.map(ProductChange.Count::delta).orElse(null),
            toFlag(product.withdrawn()),
            toFlag(staged.changesProduct()),
            count.map(ProductChange.Count::reportedQuantity).orElse(null),
            count.map(ProductChange.Count::correctionSumBefore).orElse(null),
            toFlag(product.trackStock()),
            staged.createsProduct() ? SimilarSkus.similarityKey(product.sku()) : null
          });
    }
    if (!rows.isEmpty()) {
      database.executeBatch(
          """
          INSERT INTO product_import_row (import_id, line, sku, name, currency, price_minor,
            pieces, withdrawn, changing,
            figure, counted_before, track_stock, likeness) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""",
          rows);
    }
  }

  private static Integer toFlag(Boolean value) {
    return value == null ? null : value ? 1 : 0;
  }

  /** Reports the first SKUs that occur in more than one row. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  List<TableProblem> findDuplicateSkus(String importId) {
    return database.read(
        """
        SELECT sku, MIN(line), MAX(line) FROM product_import_row
        WHERE import_id = ? GROUP BY sku HAVING COUNT(*) > 1 ORDER BY 2
        FETCH FIRST %d ROWS ONLY"""
            .formatted(MAX_REPORTED_DUPLICATES),
        row ->
            new TableProblem(
                TableProblem.Code.DOUBLE_ROW,
                row.getInt(3),
                ProductColumns.SKU,
                "Row %s is about the same product. Delete one of them.".formatted(row.getInt(2))),
        importId);
  }

  /**
   * Returns the next rows to apply. Rows without a change are skipped, except after a dry run,
   * because their products may have changed since then. Transaction: mandatory.
   */
  @Transactional(Transactional.TxType.MANDATORY)
  List<ProductLine> nextBatch(ProductImport productImport) {
    return database.read(
        """
        SELECT line, sku, name, currency, price_minor, pieces, withdrawn, figure, counted_before, track_stock FROM product_import_row WHERE import_id = ? %s ORDER BY sku
        FETCH FIRST %d ROWS ONLY"""
            .formatted(productImport.isDryRun() ? "" : "AND changing = 1", APPLY_BATCH_SIZE),
        StagedRowStore::toLine,
        productImport.id());
  }

  private static ProductLine toLine(ResultSet row) throws SQLException {
    return new ProductLine(
        row.getInt(1),
        new ProductChange(
            row.getString(2),
            row.getString(3),
            row.getString(4),
            row.getObject(5) == null ? null : row.getLong(5),
            row.getObject(6) == null
                ? null
                : new ProductChange.Count(
                    row.getInt(6), row.getObject(8) == null ? null : row.getInt(8), row.getLong(9)),
            row.getObject(7) == null ? null : row.getInt(7) == 1,
            row.getObject(10) == null ? null : row.getInt(10) == 1));
  }

  /** Deletes applied rows. Transaction: mandatory, shared with the change of their products. */
  @Transactional(Transactional.TxType.MANDATORY)
  void remove(String importId, List<ProductLine> appliedRows) {
    delete(appliedRows.stream().map(row -> new Object[] {importId, row.row()}).toList());
  }

  private void delete(List<Object[]> keys) {
    if (!keys.isEmpty()) {
      database.executeBatch(
          "DELETE FROM product_import_row WHERE import_id = ? AND line = ?", keys);
    }
  }

  /**
   * Deletes a batch of the rows of finished imports and expired dry runs, and returns whether more
   * rows may be left. Transaction: a new one.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  boolean purgeBatch() {
    List<Object[]> keys =
        database.read(
            """
            SELECT r.import_id, r.line FROM product_import_row r
            JOIN product_import i ON i.id = r.import_id
            WHERE i.state IN ('DONE', 'REFUSED', 'LOST')
              OR i.state = 'PREVIEWED' AND i.started_at <= %s
            FETCH FIRST %d ROWS ONLY"""
                .formatted(
                    database.nowPlus(ImportStore.PREVIEW_LIFETIME.negated()), PURGE_BATCH_SIZE),
            row -> new Object[] {row.getString(1), row.getInt(2)});
    delete(keys);
    return keys.size() == PURGE_BATCH_SIZE;
  }

  /** Reports the new SKUs that resemble one of the existing SKUs. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  List<TableProblem> findSimilarSkus(String importId, List<String> existingSkus) {
    Map<String, String> skusBySimilarityKey =
        existingSkus.stream()
            .collect(Collectors.toMap(SimilarSkus::similarityKey, sku -> sku, (one, other) -> one));
    String sql =
        "SELECT line, sku, likeness FROM product_import_row WHERE import_id = ? AND likeness IN (%s) ORDER BY line"
            .formatted(String.join(", ", Collections.nCopies(skusBySimilarityKey.size(), "?")));
    // An exact match is no problem: another import may have created the product meanwhile.
    SqlQuery<Optional<TableProblem>> query =
        new SqlQuery<>(
            sql,
            row ->
                existingSkus.contains(row.getString(2))
                    ? Optional.empty()
                    : Optional.of(
                        SimilarSkus.problem(
                            row.getInt(1),
                            row.getString(2),
                            skusBySimilarityKey.get(row.getString(3)))));
    return database
        .read(
            query,
            Stream.concat(Stream.of(importId), skusBySimilarityKey.keySet().stream()).toArray())
        .stream()
        .flatMap(Optional::stream)
        .toList();
  }
}
