package org.justonce.productfiles;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.justonce.catalogue.ProductQueries;
import org.justonce.spreadsheet.Column;
import org.justonce.spreadsheet.NumberReader;
import org.justonce.spreadsheet.ReadTable;
import org.justonce.spreadsheet.Row;
import org.justonce.spreadsheet.RowConsumer;
import org.justonce.spreadsheet.TableChoices;
import org.justonce.spreadsheet.TableException;
import org.justonce.spreadsheet.TableProblem;
import org.justonce.spreadsheet.TableReader;

/** Reads a file, says what it would change and what is wrong with it, and keeps its rows. */
@ApplicationScoped
class FileReading {

  private ImportStore store;
  private ImportRows rows;
  private ProductQueries products;

  /** For the container. */
  FileReading() {}

  @Inject
  FileReading(ImportStore store, ImportRows rows, ProductQueries products) {
    this.store = store;
    this.rows = rows;
    this.products = products;
  }

  /**
   * Reads the file to its end, unless it cannot be read at all.
   *
   * <p>Transaction: none; each batch of rows has its own.
   */
  ImportReport read(String id, ProductFile file) throws IOException {
    ImportReport report = new ImportReport();
    try {
      NumberReader numbers = new NumberReader();
      ImportOptions options = file.options();
      Learning learning = new Learning(numbers, new AtomicBoolean());
      ReadTable table =
          TableReader.read(file.path(), options.table(), ProductColumns.ALL, learning);
      report.found(table);
      checkColumns(table, options.table(), report);
      String stock = table.columns().getOrDefault(ProductColumns.STOCK, "");
      if (Column.plain(stock).equals("instock")
          && table.rows() > 0
          && !learning.hasCounts().get()
          && !options.table().titles().containsKey(ProductColumns.STOCK)) {
        report.refuse(
            new TableProblem(
                TableProblem.Code.UNCLEAR_COLUMN,
                table.headerRow(),
                stock,
                "1 and 0 can mean yes and no. Map stock to this column (stockColumn=…), or to none (stockColumn=-)."));
      }
      PriceTitle title = PriceTitle.of(table);
      if (table.rows() > 0 && !table.above().isEmpty()) {
        report.warn(
            0,
            "",
            "text-above-header",
            "Check that "
                + TableProblem.quoted(table.above())
                + " does not change what the columns mean.");
      }
      Staging staging =
          new Staging(
              products,
              new ProductLines(numbers, title, options.currency()),
              new VariantRows(
                  options.table().titles().containsKey(ProductColumns.HANDLE),
                  table.labels().get(ProductColumns.NAME),
                  report),
              options,
              report,
              lines -> store.stage(id, lines));
      TableReader.read(file.path(), options.table(), ProductColumns.ALL, staging);
      staging.flush();
      rows.doubled(id).forEach(report::refuse);
      if (report.makesProducts() && !options.allowsSimilarSkus()) {
        findSimilar(id, report);
      }
    } catch (TableException e) {
      report.refuse(e.problem());
    }
    return report;
  }

  /**
   * Of price and stock: rejects two columns, and warns if none is read though a title speaks of it.
   */
  private static void checkColumns(ReadTable table, TableChoices choices, ImportReport report) {
    for (Column column : ProductColumns.ALL) {
      String key = column.key();
      if (key.equals(ProductColumns.PRICE) || key.equals(ProductColumns.STOCK)) {
        String one = table.columns().get(key);
        String other = table.columns().get(ProductColumns.alternative(key).orElseThrow());
        if (one != null && other != null) {
          throw new TableException(
              new TableProblem(
                  TableProblem.Code.DOUBLE_COLUMN,
                  table.headerRow(),
                  other,
                  "Both %s and %s give the %s. Map one of them (%3$sColumn=… or %sColumn=…)."
                      .formatted(
                          TableProblem.quoted(one),
                          TableProblem.quoted(other),
                          key,
                          ProductColumns.alternative(key).orElseThrow())));
        }
        if (one == null
            && other == null
            && table.rows() > 0
            && !choices.titles().containsKey(key)) {
          table.unknownColumns().stream()
              .filter(column::isMentionedIn)
              .forEach(
                  title ->
                      report.warn(
                          table.headerRow(),
                          title,
                          "ignored-column",
                          "No %s is read. If this column has it, map it (%1$sColumn=…)."
                              .formatted(key)));
        }
      }
    }
  }

  private void findSimilar(String id, ImportReport report) {
    for (List<String> page = products.skus("", Staging.BATCH);
        !page.isEmpty();
        page = products.skus(page.get(page.size() - 1), Staging.BATCH)) {
      rows.similar(id, page).forEach(report::refuse);
    }
  }

  /** A number can tell what others in the file mean, also those above it. */
  private record Learning(NumberReader numbers, AtomicBoolean hasCounts) implements RowConsumer {

    @Override
    public void accept(Row row) {
      numbers.learn(ProductLines.price(row));
      numbers.learn(ProductLines.stock(row));
      hasCounts.compareAndSet(
          false, !List.of("", "0", "1").contains(ProductLines.stock(row).text()));
    }

    @Override
    public void refuse(TableProblem problem) {
      // told when the file is read again
    }

    @Override
    public void warn(TableProblem warning) {
      // told when the file is read again
    }
  }
}
