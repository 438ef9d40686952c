package org.justonce.spreadsheet;

/**
 * The value in one column of a row.
 *
 * @param row the one-based row number
 * @param column the title of the column in the file
 * @param text the content, without surrounding whitespace
 * @param number whether the file stores a number, in which case {@code text} has a decimal point
 *     and no thousands separators; always false for CSV
 * @param unit the symbol that the number format displays, such as {@code €}; empty if none
 */
public record Cell(int row, String column, String text, boolean number, String unit) {

  public Cell(int row, String column, String text, boolean number) {
    this(row, column, text, number, "");
  }

  public boolean isEmpty() {
    return text.isEmpty();
  }

  /** Creates an exception that reports a problem in this cell. */
  public TableException problem(TableProblem.Code code, String detail) {
    return new TableException(new TableProblem(code, row, column, detail));
  }
}
