package org.justonce.productfiles;

import jakarta.inject.Inject;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import org.justonce.catalogue.ProductQueries;
import org.justonce.container.NodeSingleton;
import org.justonce.spreadsheet.Column;
import org.justonce.spreadsheet.NumberReader;
import org.justonce.spreadsheet.Row;
import org.justonce.spreadsheet.RowConsumer;
import org.justonce.spreadsheet.TableChoices;
import org.justonce.spreadsheet.TableException;
import org.justonce.spreadsheet.TableProblem;
import org.justonce.spreadsheet.TableReader;
import org.justonce.spreadsheet.TableSummary;

/** Reads an uploaded product file, stores its rows to be applied later, and builds the report. */
@NodeSingleton
record ProductFileReader(ImportStore store, StagedRowStore stagedRows, ProductQueries products) {

  @Inject
  ProductFileReader {}

  /** Reads the whole file, even after invalid rows. Transaction: one for each batch of rows. */
  ImportReport read(String importId, ProductFile file) throws IOException {
    ImportReport report = new ImportReport();
    try {
      NumberReader numbers = new NumberReader();
      ImportOptions options = file.options();
      FirstPass firstPass = new FirstPass(numbers);
      TableChoices choices = options.table();
      TableSummary table = TableReader.read(file.path(), choices, ProductColumns.ALL, firstPass);
      report.setTable(table);
      TitleCheck titles = new TitleCheck(table, choices);
      titles.rejectDoubleColumns();
      titles.warnOfCandidates(report);
      String stockTitle = table.columns().getOrDefault(ProductColumns.STOCK, "");
      if (Column.normalize(stockTitle).equals("instock")
          && table.rows() > 0
          && !firstPass.hasStockOtherThan0Or1
          && !choices.titles().containsKey(ProductColumns.STOCK)) {
        report.addProblem(
            new TableProblem(
                TableProblem.Code.UNCLEAR_COLUMN,
                table.headerRow(),
                stockTitle,
                "1 and 0 can mean yes and no. Map stock to this column (stockColumn=…), or to none (stockColumn=-)."));
      }
      PriceTitle title = PriceTitle.of(table);
      if (table.rows() > 0 && !table.textAbove().isEmpty()) {
        report.warn(
            0,
            "",
            "text-above-header",
            "Check that "
                + TableProblem.quoted(table.textAbove())
                + " does not change what the columns mean.");
      }
      ShopColumns shopColumns =
          new ShopColumns(table, choices, firstPass.rowsWithSharedName, report);
      RowStager stager =
          new RowStager(
              products,
              new ProductRowParser(numbers, title, options.currency()),
              new VariantRows(
                  choices.titles().containsKey(ProductColumns.HANDLE),
                  table.labels().get(ProductColumns.NAME),
                  report),
              shopColumns,
              options,
              report,
              lines -> store.stage(importId, lines));
      TableReader.read(file.path(), choices, ProductColumns.ALL, stager);
      stager.flush();
      stagedRows.findDuplicateSkus(importId).forEach(report::addProblem);
      if (report.createsProducts() && !options.allowsSimilarSkus()) {
        rejectSimilarSkus(importId, report);
      }
    } catch (TableException e) {
      report.addProblem(e.problem());
    }
    return report;
  }

  private void rejectSimilarSkus(String importId, ImportReport report) {
    for (List<String> page = products.skus("", RowStager.BATCH_SIZE);
        !page.isEmpty();
        page = products.skus(page.get(page.size() - 1), RowStager.BATCH_SIZE)) {
      stagedRows.findSimilarSkus(importId, page).forEach(report::addProblem);
    }
  }

  /** Finds what later rows reveal: the file's decimal mark, and that a product has variants. */
  private static final class FirstPass implements RowConsumer {
    private final NumberReader numbers;
    private final BitSet rowsWithSharedName = new BitSet();
    private boolean hasStockOtherThan0Or1;
    private String name = "";
    private int firstRowOfName;

    FirstPass(NumberReader numbers) {
      this.numbers = numbers;
    }

    @Override
    public void accept(Row row) {
      numbers.learnDecimalMark(ProductRowParser.priceCell(row));
      numbers.learnDecimalMark(ProductRowParser.stockCell(row));
      hasStockOtherThan0Or1 |=
          !List.of("", "0", "1").contains(ProductRowParser.stockCell(row).text());
      if (!List.of("", name).contains(row.text(ProductColumns.NAME))) {
        name = row.text(ProductColumns.NAME);
        firstRowOfName = 0;
      }
      if (name.isEmpty() || ProductRowParser.rawSku(row).isEmpty()) {
        return;
      }
      if (firstRowOfName == 0) {
        firstRowOfName = row.number();
      } else {
        rowsWithSharedName.set(firstRowOfName);
        rowsWithSharedName.set(row.number());
      }
    }

    @Override
    public void reject(TableProblem problem) {
      // The second pass reports problems.
    }

    @Override
    public void warn(TableProblem warning) {
      // The second pass reports warnings.
    }
  }
}
