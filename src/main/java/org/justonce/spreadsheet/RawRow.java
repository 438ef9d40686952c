package org.justonce.spreadsheet;

import java.util.List;
import java.util.stream.IntStream;

/**
 * A row as the file has it; the number is that which the person sees.
 *
 * @param cells its own; empty where a merged cell covers them
 * @param merged by column, the value of a merged cell that begins above, or {@link RawCell#COVERED}
 *     for one that begins further left
 */
record RawRow(int number, List<RawCell> cells, List<RawCell> merged, boolean isHidden) {

  RawRow(int number, List<RawCell> cells) {
    this(number, cells, List.of(), false);
  }

  /** Also beyond the last one. */
  RawCell cell(int index) {
    return index < cells.size() ? cells.get(index) : RawCell.EMPTY;
  }

  /** Its own cell, or what a merged one shows in its place. */
  RawCell shown(int index) {
    return cell(index).isEmpty() && index < merged.size() ? merged.get(index) : cell(index);
  }

  /** The same with all that it shows as its own cells. */
  RawRow asShown() {
    int width = Math.max(cells.size(), merged.size());
    return new RawRow(number, IntStream.range(0, width).mapToObj(this::shown).toList());
  }

  boolean isFromAbove(int index) {
    return cell(index).isEmpty() && !shown(index).isEmpty();
  }

  /** Its own cells that are not empty. */
  List<RawCell> filled() {
    return cells.stream().filter(cell -> !cell.isEmpty()).toList();
  }

  boolean isEmpty() {
    return cells.stream().allMatch(RawCell::isEmpty);
  }
}
