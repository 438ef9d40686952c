package org.justonce.spreadsheet;

import java.util.regex.Pattern;

/**
 * An error or warning about a file, row or cell.
 *
 * @param row the one-based row, as a spreadsheet shows it; 0 if no single row is affected
 * @param column the title of the column in the file; empty if no single column is affected
 * @param detail tells the user what is wrong and how to correct it
 */
public record TableProblem(Code code, int row, String column, String detail) {

  /** Ends the messages that a file of another format can cause, since it is taken for CSV. */
  static final String SUPPORTED_FORMATS = "Only CSV and .xlsx files are read.";

  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}+");
  private static final int MAX_QUOTED_LENGTH = 60;

  public enum Code {
    EMPTY,
    /** The file is neither CSV nor xlsx. */
    OTHER_KIND,
    /** The file is corrupt or truncated. */
    DAMAGED,
    /** The file, a row or a cell is over a limit. */
    TOO_LARGE,
    /** A character is not valid in the file's encoding. */
    LETTERS,
    /** A quote is not closed, or text follows the closing one. */
    QUOTES,
    /** No row has all required columns. */
    MISSING_COLUMN,
    /** Several titles match the same column. */
    DOUBLE_COLUMN,
    /** A title has a qualifier that may change its meaning. */
    UNCLEAR_COLUMN,
    /** It is not clear which sheet is meant. */
    SHEET,
    /** The SKU resembles another SKU, so it may be mistyped or reformatted. */
    SIMILAR_SKU,
    /** The row has more cells than the header. */
    CELL_COUNT,
    /** The row looks like a total of the rows above it. */
    TOTAL,
    /** The cell shows an error of its formula, or its formula has no result. */
    FORMULA,
    DATE,
    /** The spreadsheet has rounded a long number. */
    LOST_DIGITS,
    NOT_A_NUMBER,
    /** The point or comma in a number may be a decimal mark or a thousands separator. */
    AMBIGUOUS_NUMBER,
    NEGATIVE,
    /** The number has too many decimal places. */
    TOO_PRECISE,
    /** A required cell is empty. */
    REQUIRED,
    NOT_YES_OR_NO,
    /** The value is reserved for another purpose. */
    RESERVED,
    /** Two rows describe the same item. */
    DOUBLE_ROW,
    OTHER_CURRENCY,
    /** It is not clear which row or column a merged cell belongs to. */
    MERGED_CELL,
    /** A warning: the row is a heading, and is left out. */
    SKIPPED,
    /** A warning: the row is read, although the sheet hides it. */
    HIDDEN_ROW,
    /** A warning: the column is read, although the sheet hides it. */
    HIDDEN_COLUMN,
    /** A warning: the sheet is hidden, and not read. */
    HIDDEN_SHEET
  }

  /** The message with its location: {@code Row 5, column "Price": The cell is a date.} */
  public String text() {
    StringBuilder location = new StringBuilder();
    if (row > 0) {
      location.append("Row ").append(row);
    }
    if (!column.isEmpty()) {
      location.append(row > 0 ? ", column " : "Column ").append(quoted(column));
    }
    return location.isEmpty() ? detail : location + ": " + detail;
  }

  /** Quotes text from the file for a message, shortened to one line of 60 characters. */
  public static String quoted(String text) {
    String line = CONTROL.matcher(text).replaceAll(" ");
    int end =
        line.offsetByCodePoints(
            0, Math.min(MAX_QUOTED_LENGTH, line.codePointCount(0, line.length())));
    return '"' + (end < line.length() ? line.substring(0, end) + "…" : line) + '"';
  }
}
