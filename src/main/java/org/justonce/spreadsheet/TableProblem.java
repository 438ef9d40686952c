package org.justonce.spreadsheet;

import java.util.regex.Pattern;

/**
 * Why a file, a row or a cell is not taken, or what its sender should check.
 *
 * @param code for programs
 * @param row as the person sees it: the line of a CSV file or the row of a sheet, from 1; 0 if the
 *     problem is of no single row
 * @param column as the header of the file calls it; empty if the problem is of no single column
 * @param detail sentences for people: what is wrong and what to do
 */
public record TableProblem(Code code, int row, String column, String detail) {

  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}+");
  private static final int QUOTED = 60;

  /** What kind of problem it is. */
  public enum Code {
    /** The file has no content. */
    EMPTY,
    /** The file is neither CSV nor xlsx. */
    OTHER_KIND,
    /** The file opens with a password only. */
    PROTECTED,
    /** The file is not whole. */
    DAMAGED,
    /** The file, a row or a cell is over a limit. */
    TOO_LARGE,
    /** It cannot be told which letters the file has. */
    LETTERS,
    /** A quote is not closed, or text follows the closing one. */
    QUOTES,
    /** No row has all required columns. */
    MISSING_COLUMN,
    /** Two columns have one meaning. */
    DOUBLE_COLUMN,
    /** A title may mean something else. */
    UNCLEAR_COLUMN,
    /** It is not clear which sheet is meant. */
    SHEET,
    /** A spreadsheet or a typist may have changed the sku. */
    SIMILAR_SKU,
    /** The row has more or fewer cells than the header. */
    CELL_COUNT,
    /** The row looks like the sum of those above. */
    TOTAL,
    /** The cell shows an error of its formula, or its formula has no result. */
    FORMULA,
    /** The cell is a date. */
    DATE,
    /** The spreadsheet has rounded a long number. */
    LOST_DIGITS,
    /** The cell has no number. */
    NOT_A_NUMBER,
    /** The cell can mean two numbers. */
    AMBIGUOUS_NUMBER,
    /** The number is less than zero. */
    NEGATIVE,
    /** The number has more digits behind the decimal mark than it may have. */
    TOO_PRECISE,
    /** An empty cell that is needed. */
    REQUIRED,
    /** The cell says neither yes nor no. */
    NOT_YES_OR_NO,
    /** The name means something else. */
    RESERVED,
    /** Two rows are about the same. */
    DOUBLE_ROW,
    /** The amount is in another currency. */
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

  /** The place and the detail, for example {@code Row 5, column "Price": The cell is a date.} */
  public String text() {
    StringBuilder place = new StringBuilder();
    if (row > 0) {
      place.append("Row ").append(row);
    }
    if (!column.isEmpty()) {
      place.append(row > 0 ? ", column " : "Column ").append(quoted(column));
    }
    return place.isEmpty() ? detail : place + ": " + detail;
  }

  /** What stands in the file, short enough for a sentence. */
  public static String quoted(String text) {
    String line = CONTROL.matcher(text).replaceAll(" ");
    int end = line.offsetByCodePoints(0, Math.min(QUOTED, line.codePointCount(0, line.length())));
    return '"' + (end < line.length() ? line.substring(0, end) + "…" : line) + '"';
  }
}
