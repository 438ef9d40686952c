package org.justonce.productfiles;

import java.util.BitSet;
import org.justonce.spreadsheet.Cell;
import org.justonce.spreadsheet.Row;
import org.justonce.spreadsheet.TableException;
import org.justonce.spreadsheet.TableProblem;

/**
 * Fills in product names in shop exports that have one row per variant and the name only in the
 * first row. Shopify and Wix link the rows by a shared product key, the handle. Squarespace and
 * BigCommerce do not, so only the user can tell a variant from a product whose name is missing.
 */
final class VariantRows {
  private final boolean userMappedHandle;
  private final String nameColumnLabel;
  private final ImportReport report;
  private final BitSet headingRows = new BitSet();
  private String currentHandle = "";
  private String currentProductName = "";
  private int previousRowNumber;
  private Row lastNamedRow;
  private boolean acceptsVariants;

  /** The label of the name column is used in error messages. */
  VariantRows(boolean userMappedHandle, String nameColumnLabel, ImportReport report) {
    this.userMappedHandle = userMappedHandle;
    this.nameColumnLabel = nameColumnLabel;
    this.report = report;
  }

  /** Whether the row belongs to the product above. Must precede {@link #withNameOfHandle}. */
  boolean continuesProduct(Row row) {
    String handle = row.text(ProductColumns.HANDLE);
    return handle.isEmpty()
        ? userMappedHandle && row.text(ProductColumns.NAME).isEmpty()
        : handle.equals(currentHandle);
  }

  /**
   * Gives an unnamed row the product name of the preceding rows with the same handle, and removes
   * the apostrophe that Shopify writes before a numeric SKU.
   */
  Row withNameOfHandle(Row row) {
    if (!row.text(ProductColumns.HANDLE).equals(currentHandle)
        || !row.text(ProductColumns.NAME).isEmpty()) {
      currentHandle = row.text(ProductColumns.HANDLE);
      currentProductName = row.text(ProductColumns.NAME);
    }
    if (currentHandle.isEmpty() && !(userMappedHandle && currentProductName.isEmpty())) {
      return row;
    }
    String sku = row.text(ProductColumns.SKU);
    return (sku.matches("'[0-9].*") ? row.with(ProductColumns.SKU, sku.substring(1)) : row)
        .with(ProductColumns.NAME, currentProductName);
  }

  /** A heading in this row ends the variants of the product above it. */
  void recordHeading(int row) {
    headingRows.set(row);
  }

  /** Must be called for each row, in file order, before {@link #withInheritedName}. */
  void advanceTo(Row row) {
    if (headingRows.get(previousRowNumber, row.number()).cardinality() > 0) {
      lastNamedRow = null;
    }
    previousRowNumber = row.number();
    boolean hasHandle = !row.text(ProductColumns.HANDLE).isEmpty();
    if (!row.text(ProductColumns.NAME).isEmpty()) {
      lastNamedRow = row;
      acceptsVariants = userMappedHandle && hasHandle;
    } else if (hasHandle) {
      acceptsVariants = false;
    }
  }

  /**
   * Gives a new product that still has no name the name of the product above it.
   *
   * @throws TableException if the user has not declared such rows to be variants
   */
  Row withInheritedName(Row row) {
    Cell nameCell = row.cell(ProductColumns.NAME);
    if (!nameCell.isEmpty() || lastNamedRow == null || row.text(ProductColumns.SKU).isEmpty()) {
      return row;
    }
    String inheritedName = lastNamedRow.text(ProductColumns.NAME);
    String product =
        "%s in row %d".formatted(TableProblem.quoted(inheritedName), lastNamedRow.number());
    if (!acceptsVariants) {
      throw nameCell.problem(
          TableProblem.Code.REQUIRED,
          "A product needs a name. Write one. If rows without a name are variants of the product above, here %s, map handle to the column of the name (handleColumn=%s)."
              .formatted(product, nameColumnLabel));
    }
    report.warn(row.number(), nameCell.column(), "variant", "Named after " + product + ".");
    return row.with(ProductColumns.NAME, inheritedName);
  }
}
