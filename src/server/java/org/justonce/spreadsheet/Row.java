package org.justonce.spreadsheet;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A data row of a table, with the cells of the columns that the caller asked for. */
public final class Row {

  private final int number;
  private final Map<String, Cell> cells;
  private final Set<String> keysMergedFromAbove;

  Row(int number, Map<String, Cell> cells, Set<String> keysMergedFromAbove) {
    this.number = number;
    this.cells = cells;
    this.keysMergedFromAbove = keysMergedFromAbove;
  }

  /** The one-based number of the row, as a spreadsheet shows it. */
  public int number() {
    return number;
  }

  /** Whether the file has this column at all. */
  public boolean has(String key) {
    return cells.containsKey(key);
  }

  /** The cell of the column with this {@link Column#key()}; an empty one if the file lacks it. */
  public Cell cell(String key) {
    Cell cell = cells.get(key);
    return cell == null ? new Cell(number, key, "", false) : cell;
  }

  public String text(String key) {
    return cell(key).text();
  }

  /** Whether the value comes from a merged cell that begins in an earlier row. */
  public boolean isMergedFromAbove(String key) {
    return keysMergedFromAbove.contains(key);
  }

  /** Whether all cells outside the given columns are empty or merged from above. */
  public boolean isEmptyExcept(String... keys) {
    return cells.entrySet().stream()
        .filter(cell -> !isMergedFromAbove(cell.getKey()))
        .allMatch(cell -> cell.getValue().isEmpty() || List.of(keys).contains(cell.getKey()));
  }

  /** Returns a copy of the row with the text of one column replaced. */
  public Row with(String key, String text) {
    Map<String, Cell> copy = new HashMap<>(cells);
    copy.put(key, new Cell(number, cell(key).column(), text, false));
    return new Row(number, copy, keysMergedFromAbove);
  }
}
