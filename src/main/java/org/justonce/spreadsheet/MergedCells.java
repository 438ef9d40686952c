package org.justonce.spreadsheet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.dhatim.fastexcel.reader.CellRangeAddress;

/**
 * Lays the merged areas of a sheet over its rows, from the first row on. An area shows its first
 * cell, whatever the file has in the others. Its height costs neither memory nor time.
 */
final class MergedCells {
  private final List<CellRangeAddress> areas;
  private int begun;

  /** By column, the last area that has begun; null for none. */
  private final Area[] open = new Area[Limits.COLUMNS];

  private int width;

  private record Area(CellRangeAddress range, RawCell value) {}

  MergedCells(List<CellRangeAddress> areas) {
    this.areas =
        areas.stream().sorted(Comparator.comparingInt(CellRangeAddress::getFirstRow)).toList();
  }

  /**
   * The row as people see it.
   *
   * @throws TableException if areas overlap
   */
  RawRow over(RawRow row) {
    int index = row.number() - 1;
    while (begun < areas.size() && areas.get(begun).getFirstRow() <= index) {
      CellRangeAddress range = areas.get(begun++);
      begin(range, range.getFirstRow() == index ? row.cell(range.getFirstColumn()) : RawCell.EMPTY);
    }
    if (width == 0 || row.isEmpty()) {
      return row;
    }
    List<RawCell> own = new ArrayList<>(row.cells());
    List<RawCell> merged = new ArrayList<>(width);
    for (int place = 0; place < width; place++) {
      Area area = open[place];
      boolean isCovered =
          area != null
              && area.range().containsRow(index)
              && (area.range().getFirstRow() < index || area.range().getFirstColumn() < place);
      if (isCovered && place < own.size()) {
        own.set(place, RawCell.EMPTY);
      }
      if (!isCovered || area.value().isEmpty()) {
        merged.add(RawCell.EMPTY);
      } else {
        merged.add(area.range().getFirstColumn() < place ? RawCell.COVERED : area.value());
      }
    }
    return new RawRow(row.number(), own, merged, row.isHidden());
  }

  private void begin(CellRangeAddress range, RawCell value) {
    Area area = new Area(range, value);
    int last = Math.min(range.getLastColumn(), Limits.COLUMNS - 1);
    for (int place = range.getFirstColumn(); place <= last; place++) {
      if (open[place] != null && open[place].range().containsRow(range.getFirstRow())) {
        throw XlsxCheck.damaged();
      }
      open[place] = area;
      width = Math.max(width, place + 1);
    }
  }
}
