package org.justonce.spreadsheet;

/** The size limits of a CSV or xlsx file. Reading stops as soon as a limit is exceeded. */
final class Limits {

  /** The maximum number of non-empty rows below the header. */
  static final int MAX_ROWS = 1_000_000;

  /** Applies to the file, and also to the unzipped XML of a workbook. */
  static final long MAX_BYTES = 100L * 1024 * 1024;

  static final int MAX_COLUMNS = 200;

  /** Spreadsheet programs have the same limit. */
  static final int MAX_CELL_LENGTH = 32_767;

  /**
   * A longer text is neither a title nor a number. Normalizing and matching take quadratic time.
   */
  static final int MAX_TITLE_OR_NUMBER_LENGTH = 255;

  static final int HEADER_SEARCH_ROWS = 50;

  private Limits() {}

  static TableException tooManyColumns(int row) {
    return new TableException(
        TableProblem.Code.TOO_LARGE,
        row,
        "The row has more than 200 columns. Delete those that are not needed.");
  }

  static TableException cellTooLong(int row) {
    return new TableException(
        TableProblem.Code.TOO_LARGE, row, "A text has more than 32,767 characters. Shorten it.");
  }
}
