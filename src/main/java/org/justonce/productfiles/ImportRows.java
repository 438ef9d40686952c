package org.justonce.productfiles;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.catalogue.ProductChange;
import org.justonce.platform.Database;
import org.justonce.platform.SqlQuery;
import org.justonce.spreadsheet.TableProblem;

/** The rows of imported files that are not applied yet. */
@ApplicationScoped
class ImportRows {

  private static final int BATCH = 500;
  private static final int FORGOTTEN = 2_000;
  private static final int MOST_DOUBLED = 100;

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;

  /** For the container. */
  ImportRows() {}

  ImportRows(EntityManager entityManager, Database database) {
    this.entityManager = entityManager;
    this.database = database;
  }

  /** Keeps rows that were read. Transaction: mandatory, that of the import's progress. */
  @Transactional(Transactional.TxType.MANDATORY)
  void add(String id, List<StagedLine> lines) {
    List<Object[]> rows = new ArrayList<>();
    for (StagedLine staged : lines) {
      ProductLine line = staged.line();
      Optional<ProductChange.Count> count = Optional.ofNullable(line.product().count());
      ProductChange product = line.product();
      rows.add(
          new Object[] {
            id,
            line.row(),
            product.sku(),
            product.name(),
            product.currency(),
            product.priceMinor(),
            count.map(ProductChange.Count::units).orElse(null),
            number(product.withdrawn()),
            number(staged.isChanging()),
            count.map(ProductChange.Count::figure).orElse(null),
            count.map(ProductChange.Count::countedBefore).orElse(null),
            number(product.trackStock()),
            staged.isNew() ? SimilarSkus.likeness(product.sku()) : null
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

  private static Integer number(Boolean truth) {
    return truth == null ? null : truth ? 1 : 0;
  }

  /**
   * The products that have more than one row, as far as a report lists them. Transaction: a new
   * one.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  List<TableProblem> doubled(String id) {
    database.connect();
    List<?> found =
        entityManager
            .createNativeQuery(
                """
                SELECT sku, MIN(line), MAX(line) FROM product_import_row
                WHERE import_id = ? GROUP BY sku HAVING COUNT(*) > 1 ORDER BY 2""")
            .setParameter(1, id)
            .setMaxResults(MOST_DOUBLED)
            .getResultList();
    return found.stream()
        .map(Object[].class::cast)
        .map(
            row ->
                new TableProblem(
                    TableProblem.Code.DOUBLE_ROW,
                    ((Number) row[2]).intValue(),
                    ProductColumns.SKU,
                    "Row %s is about the same product. Delete one of them.".formatted(row[1])))
        .toList();
  }

  /**
   * Those that are to be applied next; without a preview only those that change something. What
   * changed nothing when it was shown may do so since. Transaction: mandatory.
   */
  @Transactional(Transactional.TxType.MANDATORY)
  List<ProductLine> next(ProductImport ready) {
    List<?> found =
        entityManager
            .createNativeQuery(
                """
                SELECT line, sku, name, currency, price_minor, pieces, withdrawn, figure, counted_before, track_stock FROM product_import_row WHERE import_id = ? %s ORDER BY sku
                FETCH FIRST %d ROWS ONLY"""
                    .formatted(ready.isDryRun() ? "" : "AND changing = 1", BATCH))
            .setParameter(1, ready.id())
            .getResultList();
    return found.stream().map(Object[].class::cast).map(ImportRows::line).toList();
  }

  private static ProductLine line(Object[] row) {
    return new ProductLine(
        ((Number) row[0]).intValue(),
        new ProductChange(
            (String) row[1],
            (String) row[2],
            (String) row[3],
            row[4] == null ? null : ((Number) row[4]).longValue(),
            row[5] == null
                ? null
                : new ProductChange.Count(
                    ((Number) row[5]).intValue(),
                    row[7] == null ? null : ((Number) row[7]).intValue(),
                    row[8] == null ? 0 : ((Number) row[8]).longValue()),
            row[6] == null ? null : ((Number) row[6]).intValue() == 1,
            row[9] == null ? null : ((Number) row[9]).intValue() == 1));
  }

  /** Forgets rows that were applied. Transaction: mandatory, that in which they were. */
  @Transactional(Transactional.TxType.MANDATORY)
  void remove(String id, List<ProductLine> applied) {
    delete(applied.stream().map(row -> new Object[] {id, row.row()}).toList());
  }

  private void delete(List<Object[]> keys) {
    if (!keys.isEmpty()) {
      database.executeBatch(
          "DELETE FROM product_import_row WHERE import_id = ? AND line = ?", keys);
    }
  }

  /**
   * Forgets some rows that nobody needs any more.
   *
   * <p>Transaction: a new one.
   *
   * @return whether there may be more
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  boolean forgetSome() {
    database.connect();
    List<?> found =
        entityManager
            .createNativeQuery(
                """
                SELECT r.import_id, r.line FROM product_import_row r
                JOIN product_import i ON i.id = r.import_id
                WHERE i.state IN ('DONE', 'REFUSED', 'LOST')
                  OR i.state = 'PREVIEWED' AND i.started_at <= %s
                FETCH FIRST %d ROWS ONLY"""
                    .formatted(database.nowPlus(ImportStore.LONGEST_PREVIEW.negated()), FORGOTTEN))
            .getResultList();
    delete(found.stream().map(Object[].class::cast).toList());
    return found.size() == FORGOTTEN;
  }

  /** The new products that look like one of these existing ones. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  List<TableProblem> similar(String id, List<String> existing) {
    Map<String, String> byLikeness =
        existing.stream()
            .collect(Collectors.toMap(SimilarSkus::likeness, sku -> sku, (one, other) -> one));
    String sql =
        "SELECT line, sku, likeness FROM product_import_row WHERE import_id = ? AND likeness IN (%s) ORDER BY line"
            .formatted(String.join(", ", Collections.nCopies(byLikeness.size(), "?")));
    // another import may have made the very product meanwhile
    SqlQuery<Optional<TableProblem>> query =
        new SqlQuery<>(
            sql,
            row ->
                existing.contains(row.getString(2))
                    ? Optional.empty()
                    : Optional.of(
                        SimilarSkus.problem(
                            row.getInt(1), row.getString(2), byLikeness.get(row.getString(3)))));
    return database
        .read(query, Stream.concat(Stream.of(id), byLikeness.keySet().stream()).toArray())
        .stream()
        .flatMap(Optional::stream)
        .toList();
  }
}
