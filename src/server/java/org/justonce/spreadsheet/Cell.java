package org.justonce.spreadsheet;

/**
 * The value in one column of a row.
 *
 * @param row the one-based row number
 * @param column the title of the column in the file
 * @param text the content, without surrounding whitespace
 * @param isNumeric whether the file stores a number, in which case {@code text} is plain, like
 *     {@code 1290.5}; always false for CSV
 * @param unit the symbol that the number format displays, such as {@code €}; empty if none
 */
public record Cell(int row, String column, String text, boolean isNumeric, String unit) {

  public Cell(int row, String column, String text, boolean isNumeric) {
    this(row, column, text, isNumeric, "");
  }

  public boolean isEmpty() {
    return text.isEmpty();
  }

  /** Creates an exception that reports a problem in this cell. */
  public TableException problem(TableProblem.Code code, String detail) {
    return new TableException(new TableProblem(code, row, column, detail));
  }
}
