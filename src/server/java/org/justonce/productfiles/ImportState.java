package org.justonce.productfiles;

/** The state of a product import. */
public enum ImportState {
  /** The file is being read. Nothing was changed. */
  READING,
  /** Something is wrong with the file. Nothing was changed. */
  REFUSED,
  /** The file of a dry run is valid and awaits confirmation. Nothing was changed. */
  PREVIEWED,
  /** All rows are valid, and the products are being changed. */
  APPLYING,
  /** All its rows are applied. */
  DONE,
  /** The server stopped or failed before it had read the file. Nothing was changed. */
  LOST
}
