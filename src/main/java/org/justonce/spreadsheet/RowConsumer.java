package org.justonce.spreadsheet;

/** Takes what {@link TableReader} reads, in the order of the file. */
public interface RowConsumer {

  /** Takes a row. What it throws ends the reading. */
  void accept(Row row);

  /**
   * Hears why a row is not given to {@link #accept}, once for each of its problems. Reading goes
   * on.
   */
  void refuse(TableProblem problem);

  /**
   * Hears of something that the sender may not expect, and that is no reason to reject the file.
   */
  void warn(TableProblem warning);
}
