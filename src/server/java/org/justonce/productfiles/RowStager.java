package org.justonce.productfiles;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.justonce.catalogue.Product;
import org.justonce.catalogue.ProductQueries;
import org.justonce.catalogue.StockLevel;
import org.justonce.spreadsheet.Row;
import org.justonce.spreadsheet.RowConsumer;
import org.justonce.spreadsheet.TableException;
import org.justonce.spreadsheet.TableProblem;

/** Validates a product file's rows in batches, and stores the valid ones to be applied later. */
final class RowStager implements RowConsumer {
  static final int BATCH_SIZE = 500;

  private static final Pattern SKU_LIST = Pattern.compile("[,;|]| [/+&] ");
  private static final StockLevel NO_STOCK = new StockLevel(0, 0, 0);

  private final ProductQueries products;
  private final ProductRowParser parser;
  private final ImportOptions options;
  private final ImportReport report;
  private final Consumer<List<StagedLine>> batchWriter;
  private final VariantRows variants;
  private final ShopColumns shopColumns;
  private final List<Row> rows = new ArrayList<>();

  RowStager(
      ProductQueries products,
      ProductRowParser parser,
      VariantRows variants,
      ShopColumns shopColumns,
      ImportOptions options,
      ImportReport report,
      Consumer<List<StagedLine>> batchWriter) {
    this.products = products;
    this.parser = parser;
    this.variants = variants;
    this.shopColumns = shopColumns;
    this.options = options;
    this.report = report;
    this.batchWriter = batchWriter;
  }

  @Override
  public void accept(Row row, UnaryOperator<String> textByLabel) {
    accept(shopColumns.complete(row, textByLabel, variants.continuesProduct(row)));
  }

  @Override
  public void accept(Row row) {
    // A handle is the key that the rows of one product's variants share.
    rows.add(variants.withNameOfHandle(row));
    if (rows.size() == BATCH_SIZE) {
      flush();
    }
  }

  @Override
  public void reject(TableProblem problem) {
    report.addProblem(problem);
  }

  @Override
  public void warn(TableProblem warning) {
    if (warning.code() == TableProblem.Code.SKIPPED) {
      variants.recordHeading(warning.row());
    }
    report.warn(warning);
  }

  void flush() {
    Map<String, Product> existing =
        products.findBySkus(rows.stream().map(ProductRowParser::rawSku).toList());
    List<String> skusWithStockCount =
        rows.stream()
            .filter(row -> !ProductRowParser.stockCell(row).isEmpty())
            .map(ProductRowParser::rawSku)
            .filter(existing::containsKey)
            .toList();
    Map<String, StockLevel> levels = products.levels(skusWithStockCount);
    if (products.findBySkus(skusWithStockCount).values().stream()
        .anyMatch(current -> current.counted() != existing.get(current.sku()).counted())) {
      // Another stock count was applied between the two reads, so read again.
      flush();
      return;
    }
    List<StagedLine> validLines = new ArrayList<>();
    for (Row row : rows) {
      String sku = ProductRowParser.rawSku(row);
      variants.advanceTo(row);
      try {
        validate(row, existing.get(sku), levels.getOrDefault(sku, NO_STOCK))
            .ifPresent(validLines::add);
      } catch (TableException e) {
        TableProblem problem = e.problem();
        report.addProblem(
            sku.isEmpty()
                ? problem
                : new TableProblem(
                    problem.code(),
                    problem.row(),
                    problem.column(),
                    problem.detail() + " Its sku is " + TableProblem.quoted(sku) + "."));
      }
    }
    batchWriter.accept(validLines);
    rows.clear();
  }

  private void warnIfNotRestored(Row row, String field, String state) {
    if (!row.has(field)) {
      String detail =
          "The product stays %s. To change that, add a column \"%s\".".formatted(state, field);
      shopColumns
          .labels(field)
          .forEach(label -> report.warn(row.number(), label, "unchanged", detail));
    }
  }

  private Optional<StagedLine> validate(Row row, Product existing, StockLevel level) {
    boolean isEmpty = row.isEmptyExcept(ProductColumns.NAME, ProductColumns.HANDLE);
    if (isEmpty
        || (options.skipsUnpriced()
            && existing == null
            && ProductRowParser.priceCell(row).isEmpty())) {
      report.warn(
          row.number(),
          "",
          "skipped",
          isEmpty
              ? "Skipped: no sku, price or stock of its own."
              : "Skipped: a new product without a price.");
      return Optional.empty();
    }
    if (SKU_LIST.matcher(ProductRowParser.rawSku(row)).find()) {
      report.warn(
          row.number(),
          row.cell(ProductColumns.SKU).column(),
          "several-skus",
          "The cell is read as one sku. If it lists several, give each a row of its own.");
    }
    if (existing != null && existing.isWithdrawn()) {
      warnIfNotRestored(row, ProductColumns.WITHDRAWN, "withdrawn");
    }
    if (existing != null && !existing.tracksStock()) {
      warnIfNotRestored(row, ProductColumns.TRACK_STOCK, "untracked");
    }
    ProductLine line =
        parser.parse(existing == null ? variants.withInheritedName(row) : row, existing, level);
    if (existing == null && !options.allowsSimilarSkus()) {
      SimilarSkus.rejectIfMangled(row.cell(ProductColumns.SKU));
    }
    if (existing == null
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
          ProductRowParser.stockCell(row).column(),
          "units-reserved",
          "Unpaid orders have reserved %d more. If the count includes those, map onHand to this column (onHandColumn=…)."
              .formatted(level.reserved()));
    }
    return Optional.of(
        new StagedLine(line, existing == null, report.addRow(line, existing, level)));
  }
}
