package org.justonce.spreadsheet;

import org.justonce.spreadsheet.TableProblem.Code;

/** A cell as read from the file, stripped of surrounding whitespace but not yet validated. */
record RawCell(String text, Kind kind, String displayedUnit) {

  static final RawCell EMPTY = new RawCell("", Kind.TEXT);
  static final RawCell MERGED_FROM_LEFT = new RawCell("", Kind.MERGED_FROM_LEFT);

  /** The type of a cell's content. An unusable type carries the problem to report. */
  enum Kind {
    TEXT(null, ""),
    NUMBER(null, ""),
    DATE(
        Code.DATE,
        "The cell is a date. Spreadsheets also make dates of texts like 3-4: format the cell as"
            + " text and type it again."),
    ERROR(Code.FORMULA, "The cell shows an error. Correct its formula."),
    UNCALCULATED_FORMULA(
        Code.FORMULA,
        "The formula has no result yet. Open the file in a spreadsheet and save it again."),
    MERGED_FROM_LEFT(
        Code.MERGED_CELL,
        "The cell is merged with the one to its left, so the value can belong to either column."
            + " Unmerge the cells."),
    LOST_DIGITS(
        Code.LOST_DIGITS,
        "The spreadsheet has rounded a long number. Format the cell as text and type it again."),
    /** A CSV field like {@code 1.2E+11}. Only in a column of numbers can it be what was meant. */
    SCIENTIFIC(LOST_DIGITS.code, LOST_DIGITS.detail);

    private final Code code;
    private final String detail;

    Kind(Code code, String detail) {
      this.code = code;
      this.detail = detail;
    }
  }

  RawCell(String text, Kind kind) {
    this(text, kind, "");
  }

  static RawCell text(String text) {
    return new RawCell(Whitespace.normalize(text), Kind.TEXT);
  }

  boolean isMergedFromLeft() {
    return kind == Kind.MERGED_FROM_LEFT;
  }

  boolean isEmpty() {
    return text.isEmpty() && kind != Kind.UNCALCULATED_FORMULA;
  }

  /** Adds the position. Throws {@link TableException} if the cell holds no reliable value. */
  Cell toCell(int row, String column) {
    if (kind.code == null) {
      return new Cell(row, column, text, kind == Kind.NUMBER, displayedUnit);
    }
    String contentNote = text.isEmpty() ? "" : " It has " + TableProblem.quoted(text) + ".";
    throw new TableException(new TableProblem(kind.code, row, column, kind.detail + contentNote));
  }
}
