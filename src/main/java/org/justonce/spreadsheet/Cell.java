package org.justonce.spreadsheet;

/**
 * What stands in one column of a row.
 *
 * @param row as in {@link TableProblem#row()}
 * @param column as the header of the file calls it
 * @param text without blanks at its ends; empty if nothing is in the cell
 * @param number whether the file has a number here, so that {@code text} has a point as its decimal
 *     mark and no other marks. In a CSV file all cells are texts.
 * @param unit what the format of a number shows beside its digits, such as {@code €}; empty for
 *     nothing
 */
public record Cell(int row, String column, String text, boolean number, String unit) {

  /** Without a unit. */
  public Cell(int row, String column, String text, boolean number) {
    this(row, column, text, number, "");
  }

  /** Whether nothing is in the cell. */
  public boolean isEmpty() {
    return text.isEmpty();
  }

  /** A problem of this cell. */
  public TableException problem(TableProblem.Code code, String detail) {
    return new TableException(new TableProblem(code, row, column, detail));
  }
}
