package org.justonce.spreadsheet;

import java.util.function.UnaryOperator;

/** Receives the rows and problems that {@link TableReader} finds, in file order. */
public interface RowConsumer {

  /** Receives a valid row. An exception from this method aborts the reading. */
  void accept(Row row);

  /** Receives a valid row, with the unchecked text in its {@link TableSummary#unknownColumns()}. */
  default void accept(Row row, UnaryOperator<String> textByLabel) {
    accept(row);
  }

  /** Receives each problem of an invalid row or header. Reading continues after an invalid row. */
  void reject(TableProblem problem);

  /** Receives a warning, which is no reason to reject the file. */
  void warn(TableProblem warning);
}
