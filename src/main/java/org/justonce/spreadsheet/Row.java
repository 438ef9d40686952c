package org.justonce.spreadsheet;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A row below the header, with the columns that the caller knows. */
public final class Row {

  private final int number;
  private final Map<String, Cell> cells;
  private final Set<String> fromAbove;

  Row(int number, Map<String, Cell> cells, Set<String> fromAbove) {
    this.number = number;
    this.cells = cells;
    this.fromAbove = fromAbove;
  }

  /** As the person sees it: the line of a CSV file or the row of a sheet, from 1. */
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

  /** The text of {@link #cell}. */
  public String text(String key) {
    return cell(key).text();
  }

  /** Whether the value is that of a merged cell which begins in a row above. */
  public boolean isFromAbove(String key) {
    return fromAbove.contains(key);
  }

  /** Whether nothing of its own stands in the known columns, but perhaps in these. */
  public boolean isEmptyBut(String... keys) {
    return cells.entrySet().stream()
        .filter(cell -> !isFromAbove(cell.getKey()))
        .allMatch(cell -> cell.getValue().isEmpty() || List.of(keys).contains(cell.getKey()));
  }

  /** The same with another text in a column. */
  public Row with(String key, String text) {
    Map<String, Cell> changed = new HashMap<>(cells);
    changed.put(key, new Cell(number, cell(key).column(), text, false));
    return new Row(number, changed, fromAbove);
  }
}
