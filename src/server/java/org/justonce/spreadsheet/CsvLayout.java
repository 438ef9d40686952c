package org.justonce.spreadsheet;

import java.util.Optional;
import java.util.stream.Collectors;
import org.justonce.spreadsheet.TableProblem.Code;

/** Detects CSV rows whose cells were shifted by a stray separator or quote. */
final class CsvLayout {
  private CsvLayout() {}

  static Optional<TableProblem> findProblem(RawRow headerRow, RawRow row, char separator) {
    int width = headerRow.cells().size();
    if (row.cells().stream().anyMatch(cell -> cell.text().contains("\n"))
        && eachLineLooksLikeRow(row, separator, width)) {
      return Optional.of(
          row.problem(
              Code.QUOTES,
              "A quote opens here and closes in a later line, but these lines look like rows of their own. Delete the stray quote, or the line break."));
    }
    // With commas, empty trailing cells count: an unquoted "1,50" may have shifted them there.
    int cells = separator == ',' ? row.cells().size() : widthWithoutEmptyTail(row);
    return cells <= width
        ? Optional.empty()
        : Optional.of(
            row.problem(
                Code.CELL_COUNT,
                "The row has %d cells, and the header has %d. Put quotes around a text or number that contains the separator, and delete separators behind the last column."
                    .formatted(cells, width)));
  }

  private static boolean eachLineLooksLikeRow(RawRow row, char separator, int width) {
    return row.cells().stream()
        .map(RawCell::text)
        .collect(Collectors.joining(String.valueOf(separator)))
        .lines()
        .filter(line -> !line.isBlank())
        .allMatch(
            line -> line.chars().filter(character -> character == separator).count() >= width - 1);
  }

  private static int widthWithoutEmptyTail(RawRow row) {
    int cells = row.cells().size();
    while (row.cell(cells - 1).isEmpty()) {
      cells--;
    }
    return cells;
  }
}
