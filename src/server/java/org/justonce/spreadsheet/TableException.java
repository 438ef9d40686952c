package org.justonce.spreadsheet;

/** Thrown when a file, row or cell is invalid. The message is meant for the user. */
public class TableException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient TableProblem problem;

  public TableException(TableProblem problem) {
    super(problem.text());
    this.problem = problem;
  }

  TableException(TableProblem.Code code, String detail) {
    this(code, 0, detail);
  }

  /** A problem of a row, or of the whole file if {@code row} is 0. */
  TableException(TableProblem.Code code, int row, String detail) {
    this(new TableProblem(code, row, "", detail));
  }

  public TableProblem problem() {
    return problem;
  }
}
