package org.justonce.productfiles;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.justonce.catalogue.Product;
import org.justonce.catalogue.ProductQueries;
import org.justonce.catalogue.StockLevel;
import org.justonce.spreadsheet.Row;
import org.justonce.spreadsheet.RowConsumer;
import org.justonce.spreadsheet.TableException;
import org.justonce.spreadsheet.TableProblem;

/**
 * Compares the rows of a file with the products, batch by batch, and hands on those that are right.
 */
final class Staging implements RowConsumer {
  /** Rows that are in memory at once. */
  static final int BATCH = 500;

  private static final StockLevel NO_STOCK = new StockLevel(0, 0, 0);

  private final ProductQueries products;
  private final ProductLines lines;
  private final ImportOptions options;
  private final ImportReport report;
  private final Consumer<List<StagedLine>> store;
  private final VariantRows variants;
  private final List<Row> rows = new ArrayList<>();

  Staging(
      ProductQueries products,
      ProductLines lines,
      VariantRows variants,
      ImportOptions options,
      ImportReport report,
      Consumer<List<StagedLine>> store) {
    this.products = products;
    this.lines = lines;
    this.variants = variants;
    this.options = options;
    this.report = report;
    this.store = store;
  }

  @Override
  public void accept(Row row) {
    rows.add(variants.completed(row));
    if (rows.size() == BATCH) {
      flush();
    }
  }

  @Override
  public void refuse(TableProblem problem) {
    report.refuse(problem);
  }

  @Override
  public void warn(TableProblem warning) {
    if (warning.code() == TableProblem.Code.SKIPPED) {
      variants.noteHeading(warning.row());
    }
    report.warn(warning);
  }

  void flush() {
    Map<String, Product> known =
        products.named(rows.stream().map(ProductLines::writtenSku).toList());
    List<String> counted =
        rows.stream()
            .filter(row -> !ProductLines.stock(row).isEmpty())
            .map(ProductLines::writtenSku)
            .filter(known::containsKey)
            .toList();
    Map<String, StockLevel> levels = products.levels(counted);
    if (products.named(counted).values().stream()
        .anyMatch(now -> now.counted() != known.get(now.sku()).counted())) {
      // another count was applied between the two looks
      flush();
      return;
    }
    List<StagedLine> right = new ArrayList<>();
    for (Row row : rows) {
      String sku = ProductLines.writtenSku(row);
      variants.follow(row);
      try {
        read(row, known.get(sku), levels.getOrDefault(sku, NO_STOCK)).ifPresent(right::add);
      } catch (TableException e) {
        TableProblem problem = e.problem();
        report.refuse(
            sku.isEmpty()
                ? problem
                : new TableProblem(
                    problem.code(),
                    problem.row(),
                    problem.column(),
                    problem.detail() + " Its sku is " + TableProblem.quoted(sku) + "."));
      }
    }
    store.accept(right);
    rows.clear();
  }

  private Optional<StagedLine> read(Row row, Product known, StockLevel level) {
    boolean isEmpty = row.isEmptyBut(ProductColumns.NAME, ProductColumns.HANDLE);
    if (isEmpty
        || (options.skipsUnpriced() && known == null && ProductLines.price(row).isEmpty())) {
      report.warn(
          row.number(),
          "",
          "skipped",
          isEmpty
              ? "Skipped: no sku, price or stock of its own."
              : "Skipped: a new product without a price.");
      return Optional.empty();
    }
    ProductLine line = lines.read(known == null ? variants.ofNewProduct(row) : row, known, level);
    if (known == null && !options.allowsSimilarSkus()) {
      SimilarSkus.check(row.cell(ProductColumns.SKU));
    }
    if (known == null
        && line.product().count() == null
        && !Boolean.FALSE.equals(line.product().trackStock())) {
      report.warn(
          row.number(),
          "",
          "no-stock",
          "The new product is sold out. Give it stock, or \"no\" in a column \"track stock\".");
    }
    if (level.reserved() > 0 && row.has(ProductColumns.STOCK)) {
      report.warn(
          row.number(),
          ProductLines.stock(row).column(),
          "units-reserved",
          "Unpaid orders have reserved %d more. If the count includes those, map onHand to this column (onHandColumn=…)."
              .formatted(level.reserved()));
    }
    return Optional.of(new StagedLine(line, known == null, report.add(line, known, level)));
  }
}
