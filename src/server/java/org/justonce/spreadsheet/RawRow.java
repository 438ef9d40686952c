package org.justonce.spreadsheet;

import java.util.List;
import java.util.stream.IntStream;

/**
 * A row as read from the file, with the one-based row number that the user sees.
 *
 * @param cells the row's own cells, which are empty where a merged area covers them
 * @param mergedCells for each column, the value of a merged area that begins above, or {@link
 *     RawCell#MERGED_FROM_LEFT} if the area begins further left
 */
record RawRow(int number, List<RawCell> cells, List<RawCell> mergedCells, boolean isHidden) {

  RawRow(int number, List<RawCell> cells) {
    this(number, cells, List.of(), false);
  }

  /** Returns an empty cell for an index beyond the end of the row. */
  RawCell cell(int index) {
    return index < cells.size() ? cells.get(index) : RawCell.EMPTY;
  }

  RawCell displayedCell(int index) {
    return cell(index).isEmpty() && index < mergedCells.size()
        ? mergedCells.get(index)
        : cell(index);
  }

  /** Returns a copy in which the values of merged areas are ordinary cells. */
  RawRow asDisplayed() {
    int width = Math.max(cells.size(), mergedCells.size());
    return new RawRow(number, IntStream.range(0, width).mapToObj(this::displayedCell).toList());
  }

  boolean isMergedFromAbove(int index) {
    return cell(index).isEmpty() && !displayedCell(index).isEmpty();
  }

  List<RawCell> nonEmptyCells() {
    return cells.stream().filter(cell -> !cell.isEmpty()).toList();
  }

  TableProblem problem(TableProblem.Code code, String detail) {
    return new TableProblem(code, number, "", detail);
  }

  boolean isEmpty() {
    return cells.stream().allMatch(RawCell::isEmpty);
  }
}
