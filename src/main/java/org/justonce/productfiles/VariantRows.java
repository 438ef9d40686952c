package org.justonce.productfiles;

import org.justonce.spreadsheet.Row;

/** Completes the rows of an export with a row for each variant, as Shopify writes it. */
final class VariantRows {
  private String handle = "";
  private String name = "";

  /**
   * Only the first row of a handle has the name, and a sku that is a number has an apostrophe in
   * front.
   */
  Row completed(Row row) {
    if (!row.text(ProductColumns.HANDLE).equals(handle)
        || !row.text(ProductColumns.NAME).isEmpty()) {
      handle = row.text(ProductColumns.HANDLE);
      name = row.text(ProductColumns.NAME);
    }
    if (handle.isEmpty()) {
      return row;
    }
    String sku = row.text(ProductColumns.SKU);
    return (sku.matches("'[0-9].*") ? row.with(ProductColumns.SKU, sku.substring(1)) : row)
        .with(ProductColumns.NAME, name);
  }
}
