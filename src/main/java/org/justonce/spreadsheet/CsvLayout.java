package org.justonce.spreadsheet;

import java.util.Optional;
import java.util.stream.Collectors;
import org.justonce.spreadsheet.TableProblem.Code;

/** Tells whether a separator or a quote may have moved the cells of a row. */
final class CsvLayout {
  private CsvLayout() {}

  static Optional<TableProblem> fault(RawRow titles, RawRow row, char separator) {
    int width = titles.cells().size();
    if (row.cells().stream().anyMatch(cell -> cell.text().contains("\n"))
        && isRowByLine(row, separator, width)) {
      return Optional.of(
          new TableProblem(
              Code.QUOTES,
              row.number(),
              "",
              "A quote opens here and closes in a later line, but these lines look like rows of their own. Delete the stray quote, or the line break."));
    }
    // a comma also stands in numbers and names, and pushes an empty last cell out
    int cells = separator == ',' ? row.cells().size() : filled(row);
    return cells <= width
        ? Optional.empty()
        : Optional.of(
            new TableProblem(
                Code.CELL_COUNT,
                row.number(),
                "",
                "The row has %d cells, and the header has %d. Put quotes around a text or number that contains the separator, and delete separators behind the last column."
                    .formatted(cells, width)));
  }

  private static boolean isRowByLine(RawRow row, char separator, int width) {
    return row.cells().stream()
        .map(RawCell::text)
        .collect(Collectors.joining(String.valueOf(separator)))
        .lines()
        .filter(line -> !line.isBlank())
        .allMatch(line -> line.chars().filter(one -> one == separator).count() >= width - 1);
  }

  private static int filled(RawRow row) {
    int cells = row.cells().size();
    while (row.cell(cells - 1).isEmpty()) {
      cells--;
    }
    return cells;
  }
}
