package org.justonce.productfiles;

import static org.justonce.productfiles.ProductColumns.NAME;
import static org.justonce.productfiles.ProductColumns.PRICE;
import static org.justonce.productfiles.ProductColumns.SKU;
import static org.justonce.productfiles.ProductColumns.STOCK;

import java.util.List;
import java.util.regex.Pattern;
import org.justonce.spreadsheet.Column;
import org.justonce.spreadsheet.NumberReader;
import org.justonce.spreadsheet.TableChoices;
import org.justonce.spreadsheet.TableException;
import org.justonce.spreadsheet.TableProblem;
import org.justonce.spreadsheet.TableSummary;

/** Rejects a header in which two columns compete for a field, and warns of those that may. */
record TitleCheck(TableSummary table, TableChoices choices) {

  private static final Column STOCK_HINTS =
      Column.optional(STOCK, ImportWords.list("stock.hints"))
          .withQualifiers(NumberReader::isQuantityUnit);

  /**
   * Matches the titles beside which shops export "Product ID" as an internal number, and "Unit
   * price" or "List price" as a price for comparison. Beside another title, either may be meant.
   */
  private static final Pattern OUTRANKS_FALLBACK =
      Pattern.compile("sku|number|artikel|r[eé]f[eé]renc|defaultcode|price");

  /** Throws {@link TableException} if the SKU, price or stock may be in either of two columns. */
  void rejectDoubleColumns() {
    for (String key : List.of(PRICE, STOCK)) {
      String alternative = ProductColumns.alternative(key).orElseThrow();
      if (table.columns().containsKey(key) && table.columns().containsKey(alternative)) {
        throw doubleColumn(
            key, table.columns().get(alternative), key + "Column=… or " + alternative + "Column=…");
      }
    }
    for (String key : List.of(SKU, PRICE)) {
      String title = table.columns().get(key);
      if (title == null
          || isChosen(key)
          || OUTRANKS_FALLBACK.matcher(Column.normalize(title)).find()) {
        continue;
      }
      for (String label : table.unknownColumns()) {
        if (ProductColumns.get(key).hasFallbackTitle(label)) {
          throw doubleColumn(key, label, key + "Column=…");
        }
      }
    }
  }

  private TableException doubleColumn(String key, String otherTitle, String parameters) {
    return new TableException(
        new TableProblem(
            TableProblem.Code.DOUBLE_COLUMN,
            table.headerRow(),
            otherTitle,
            "Both %s and %s can be the %s. Map one of them (%s)."
                .formatted(
                    TableProblem.quoted(table.columns().get(key)),
                    TableProblem.quoted(otherTitle),
                    key,
                    parameters)));
  }

  /** Warns of each ignored column that may hold a field which the user has not mapped. */
  void warnOfCandidates(ImportReport report) {
    for (String key : List.of(SKU, NAME, PRICE, STOCK)) {
      if (table.rows() == 0 || isChosen(key)) {
        continue;
      }
      String title = mappedTitle(key);
      String source = title.isEmpty() ? "no column" : TableProblem.quoted(title);
      String detail = ImportWords.text("warning.candidate").formatted(key, source);
      for (String label : table.unknownColumns()) {
        if (isCandidate(ProductColumns.get(key), label)) {
          report.warn(table.headerRow(), label, "ignored-column", detail);
        }
      }
    }
  }

  private boolean isCandidate(Column column, String label) {
    boolean isStock = column.key().equals(STOCK);
    return column.hasTitle(label)
        || (isStock && STOCK_HINTS.hasTitle(label))
        || (column.key().equals(NAME) && label.matches("(?i)produ[ck]t"))
        || (isDoubtful(column)
            && (column.isMentionedIn(label) || (isStock && STOCK_HINTS.isMentionedIn(label))));
  }

  /** Whether the price or stock has no column, or a field is read from an unusual title. */
  private boolean isDoubtful(Column column) {
    String title = mappedTitle(column.key());
    if (title.isEmpty()) {
      return column.numeric();
    }
    // A name may have any qualifier, even one such as "Name (supplier)".
    return table.columns().containsKey(column.key())
        && (!column.hasTitle(title) || (column.key().equals(NAME) && title.contains("(")));
  }

  private boolean isChosen(String key) {
    return choices.titles().containsKey(key);
  }

  private String mappedTitle(String key) {
    String alternative = ProductColumns.alternative(key).map(table.columns()::get).orElse("");
    return table.columns().getOrDefault(key, alternative);
  }
}
