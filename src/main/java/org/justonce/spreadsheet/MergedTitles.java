package org.justonce.spreadsheet;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Gives each column of a sheet the title that people see above it.
 *
 * <p>Where the title of a required column is merged downwards, or words divide a merged title, the
 * header has several rows: "Price" above "net" is "Price net". A title that is merged sideways is
 * that of each column beneath it that has values of its own.
 */
final class MergedTitles {
  private static final int MOST_ROWS = 3;

  private final List<RawCell> titles;
  private int lastRow;

  private MergedTitles(RawRow first) {
    titles = new ArrayList<>(first.cells());
    lastRow = first.number();
  }

  /** The titles as one row, with the number of the header's last row. */
  static RawRow of(Header header, List<Column> columns) throws IOException {
    List<Integer> required =
        columns.stream()
            .filter(
                column -> column.required() && header.found().places().containsKey(column.key()))
            .map(column -> header.found().places().get(column.key()))
            .toList();
    int first = header.titles().number();
    MergedTitles merged = new MergedTitles(header.titles());
    boolean inHeader = true;
    try (RawTable.Rows rows = header.table().open()) {
      for (RawRow row = rows.next(); row != null; row = rows.next()) {
        if (row.number() > first && !row.isEmpty()) {
          inHeader &=
              row.number() < first + MOST_ROWS
                  && (required.stream().anyMatch(row::isFromAbove)
                      || merged.isDividedBy(row, required));
          if (inHeader) {
            merged.append(row);
          } else if (!merged.spreadOver(row)) {
            break;
          }
        }
      }
    }
    return new RawRow(merged.lastRow, merged.titles);
  }

  /** Whether the row has nothing but words, each under its own part of a merged title. */
  private boolean isDividedBy(RawRow row, List<Integer> required) {
    return row.filled().size() > 1
        && required.stream().allMatch(place -> row.cell(place).isEmpty())
        && IntStream.range(0, row.cells().size())
            .filter(place -> !row.cell(place).isEmpty())
            .allMatch(
                place ->
                    (isCovered(place) || isCovered(place + 1))
                        && row.cell(place).text().chars().noneMatch(Character::isDigit));
  }

  private boolean isCovered(int place) {
    return place < titles.size() && titles.get(place).isCovered();
  }

  private void append(RawRow row) {
    spreadOver(row);
    lastRow = row.number();
    for (int place = 0; place < row.cells().size(); place++) {
      if (place == titles.size()) {
        titles.add(RawCell.EMPTY);
      }
      if (!row.cell(place).isEmpty()) {
        titles.set(place, RawCell.text(titles.get(place).text() + " " + row.cell(place).text()));
      }
    }
  }

  /** Returns whether a merged title is left that a later row may have a value under. */
  private boolean spreadOver(RawRow row) {
    RawCell left = RawCell.EMPTY;
    boolean remains = false;
    for (int place = 0; place < titles.size(); place++) {
      if (!titles.get(place).isCovered()) {
        left = titles.get(place);
      } else if (row.cell(place).isEmpty()) {
        remains = true;
      } else {
        titles.set(place, left);
      }
    }
    return remains;
  }
}
