package org.justonce.spreadsheet;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Works out the title of each column when the header of a sheet has merged cells.
 *
 * <p>The header spans several rows if the title of a required column is merged downwards, or a
 * merged title has subtitles: "Price" above "net" becomes "Price net". A horizontally merged title
 * applies to each column below it that has values.
 */
final class MergedTitles {
  private static final int MAX_HEADER_ROWS = 3;

  private final List<RawCell> titles;
  private int lastRow;

  private MergedTitles(RawRow first) {
    titles = new ArrayList<>(first.cells());
    lastRow = first.number();
  }

  /** The titles as one row, with the number of the header's last row. */
  static RawRow of(Header header, List<Column> columns) throws IOException {
    List<Integer> requiredIndexes =
        columns.stream()
            .filter(
                column -> column.required() && header.mapping().indexes().containsKey(column.key()))
            .map(column -> header.mapping().indexes().get(column.key()))
            .toList();
    int first = header.titles().number();
    MergedTitles merged = new MergedTitles(header.titles());
    boolean inHeader = true;
    try (RawTable.Rows rows = header.table().open()) {
      for (RawRow row = rows.next(); row != null; row = rows.next()) {
        if (row.number() > first && !row.isEmpty()) {
          inHeader &=
              row.number() < first + MAX_HEADER_ROWS
                  && (requiredIndexes.stream().anyMatch(row::isMergedFromAbove)
                      || merged.isSubtitleRow(row, requiredIndexes));
          if (inHeader) {
            merged.append(row);
          } else if (!merged.copyTitlesAboveValues(row)) {
            break;
          }
        }
      }
    }
    return new RawRow(merged.lastRow, merged.titles);
  }

  /** Whether the row has only cells without digits, all of them below merged titles. */
  private boolean isSubtitleRow(RawRow row, List<Integer> requiredIndexes) {
    return row.nonEmptyCells().size() > 1
        && requiredIndexes.stream().allMatch(index -> row.cell(index).isEmpty())
        && IntStream.range(0, row.cells().size())
            .filter(index -> !row.cell(index).isEmpty())
            .allMatch(
                index ->
                    (isMergedFromLeft(index) || isMergedFromLeft(index + 1))
                        && row.cell(index).text().chars().noneMatch(Character::isDigit));
  }

  private boolean isMergedFromLeft(int index) {
    return index < titles.size() && titles.get(index).isMergedFromLeft();
  }

  private void append(RawRow row) {
    copyTitlesAboveValues(row);
    lastRow = row.number();
    for (int index = 0; index < row.cells().size(); index++) {
      if (index == titles.size()) {
        titles.add(RawCell.EMPTY);
      }
      if (!row.cell(index).isEmpty()) {
        titles.set(index, RawCell.text(titles.get(index).text() + " " + row.cell(index).text()));
      }
    }
  }

  /**
   * Copies each merged title to the columns in which the row has a value. Returns whether a column
   * below a merged title is still untitled.
   */
  private boolean copyTitlesAboveValues(RawRow row) {
    RawCell titleToLeft = RawCell.EMPTY;
    boolean hasUntitledColumn = false;
    for (int index = 0; index < titles.size(); index++) {
      if (!titles.get(index).isMergedFromLeft()) {
        titleToLeft = titles.get(index);
      } else if (row.cell(index).isEmpty()) {
        hasUntitledColumn = true;
      } else {
        titles.set(index, titleToLeft);
      }
    }
    return hasUntitledColumn;
  }
}
