package org.justonce.spreadsheet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.dhatim.fastexcel.reader.CellRangeAddress;

/**
 * Applies the merged areas of a sheet to its rows, which must be passed in order. An area shows the
 * value of its top left cell and hides its other cells. A tall area costs no extra time.
 */
final class MergedCells {
  private final List<CellRangeAddress> areas;
  private int nextArea;

  /** For each column, the area that began most recently, or null. */
  private final Area[] latestAreas = new Area[Limits.MAX_COLUMNS];

  private int width;

  private record Area(CellRangeAddress range, RawCell value) {}

  MergedCells(List<CellRangeAddress> areas) {
    this.areas =
        areas.stream().sorted(Comparator.comparingInt(CellRangeAddress::getFirstRow)).toList();
  }

  /** Returns the row as it is displayed. Throws {@link TableException} if areas overlap. */
  RawRow applyTo(RawRow row) {
    int rowIndex = row.number() - 1;
    while (nextArea < areas.size() && areas.get(nextArea).getFirstRow() <= rowIndex) {
      CellRangeAddress range = areas.get(nextArea++);
      begin(
          range,
          range.getFirstRow() == rowIndex ? row.cell(range.getFirstColumn()) : RawCell.EMPTY);
    }
    if (width == 0 || row.isEmpty()) {
      return row;
    }
    List<RawCell> ownCells = new ArrayList<>(row.cells());
    List<RawCell> mergedCells = new ArrayList<>(width);
    for (int column = 0; column < width; column++) {
      Area area = latestAreas[column];
      boolean isCovered =
          area != null
              && area.range().containsRow(rowIndex)
              && (area.range().getFirstRow() < rowIndex || area.range().getFirstColumn() < column);
      if (isCovered && column < ownCells.size()) {
        ownCells.set(column, RawCell.EMPTY);
      }
      if (!isCovered || area.value().isEmpty()) {
        mergedCells.add(RawCell.EMPTY);
      } else {
        mergedCells.add(
            area.range().getFirstColumn() < column ? RawCell.MERGED_FROM_LEFT : area.value());
      }
    }
    return new RawRow(row.number(), ownCells, mergedCells, row.isHidden());
  }

  private void begin(CellRangeAddress range, RawCell value) {
    Area area = new Area(range, value);
    int last = Math.min(range.getLastColumn(), Limits.MAX_COLUMNS - 1);
    for (int column = range.getFirstColumn(); column <= last; column++) {
      if (latestAreas[column] != null
          && latestAreas[column].range().containsRow(range.getFirstRow())) {
        throw XlsxCheck.damagedFileError();
      }
      latestAreas[column] = area;
      width = Math.max(width, column + 1);
    }
  }
}
