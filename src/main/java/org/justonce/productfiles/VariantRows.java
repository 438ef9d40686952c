package org.justonce.productfiles;

import java.util.BitSet;
import org.justonce.spreadsheet.Cell;
import org.justonce.spreadsheet.Row;
import org.justonce.spreadsheet.TableException;
import org.justonce.spreadsheet.TableProblem;

/**
 * Completes the rows of an export with a row for each variant, of which only the first has the
 * name. Shopify and Wix repeat a handle in the others. Squarespace and BigCommerce repeat nothing,
 * so only the sender can tell such a variant from a product whose name was forgotten.
 */
final class VariantRows {
  private final boolean isMapped;
  private final String nameColumn;
  private final ImportReport report;
  private final BitSet headings = new BitSet();
  private String handle = "";
  private String name = "";
  private int previous;
  private Row named;
  private boolean takesVariants;

  /**
   * Begins above the first row.
   *
   * @param isMapped whether the sender has chosen the column of the handle
   * @param nameColumn what maps to the column of the name
   */
  VariantRows(boolean isMapped, String nameColumn, ImportReport report) {
    this.isMapped = isMapped;
    this.nameColumn = nameColumn;
    this.report = report;
  }

  /**
   * Gives the row the name of its handle, and removes the apostrophe that Shopify writes before a
   * sku that is a number.
   */
  Row completed(Row row) {
    if (!row.text(ProductColumns.HANDLE).equals(handle)
        || !row.text(ProductColumns.NAME).isEmpty()) {
      handle = row.text(ProductColumns.HANDLE);
      name = row.text(ProductColumns.NAME);
    }
    if (handle.isEmpty() && !(isMapped && name.isEmpty())) {
      return row;
    }
    String sku = row.text(ProductColumns.SKU);
    return (sku.matches("'[0-9].*") ? row.with(ProductColumns.SKU, sku.substring(1)) : row)
        .with(ProductColumns.NAME, name);
  }

  /** A heading in this row ends the variants of the product above it. */
  void noteHeading(int row) {
    headings.set(row);
  }

  /** Notes each completed row, in the order of the file, before {@link #ofNewProduct} gets it. */
  void follow(Row row) {
    if (headings.get(previous, row.number()).cardinality() > 0) {
      named = null;
    }
    previous = row.number();
    boolean hasHandle = !row.text(ProductColumns.HANDLE).isEmpty();
    if (!row.text(ProductColumns.NAME).isEmpty()) {
      named = row;
      takesVariants = isMapped && hasHandle;
    } else if (hasHandle) {
      takesVariants = false;
    }
  }

  /**
   * Gives a new product without name and handle the name above it. One that exists keeps its name.
   *
   * @throws TableException if the sender has not said that such rows are variants
   */
  Row ofNewProduct(Row row) {
    Cell own = row.cell(ProductColumns.NAME);
    if (!own.isEmpty() || named == null || row.text(ProductColumns.SKU).isEmpty()) {
      return row;
    }
    String above = named.text(ProductColumns.NAME);
    String product = "%s in row %d".formatted(TableProblem.quoted(above), named.number());
    if (!takesVariants) {
      throw own.problem(
          TableProblem.Code.REQUIRED,
          "A product needs a name. Write one. If rows without a name are variants of the product above, here %s, map handle to the column of the name (handleColumn=%s)."
              .formatted(product, nameColumn));
    }
    report.warn(row.number(), own.column(), "variant", "Named after " + product + ".");
    return row.with(ProductColumns.NAME, above);
  }
}
