package org.justonce.spreadsheet;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.justonce.spreadsheet.TableProblem.Code;

/** The row of a table that has the titles, and the rows below by them; with the text above it. */
record Header(RawTable table, RawRow titles, ColumnPlaces found, String above) {

  private String title(int place) {
    return titles.cell(place).text();
  }

  List<String> allTitles() {
    return titles.cells().stream().map(RawCell::text).filter(title -> !title.isEmpty()).toList();
  }

  /** By key, the titles of the known columns. */
  Map<String, String> columns() {
    Map<String, String> columns = new LinkedHashMap<>();
    found.places().forEach((key, place) -> columns.put(key, title(place)));
    return columns;
  }

  /** A warning for each known column that the sheet hides. */
  List<TableProblem> hiddenColumns() {
    return found.places().values().stream()
        .distinct()
        .filter(table::hidesColumn)
        .map(
            place ->
                new TableProblem(
                    Code.HIDDEN_COLUMN,
                    titles.number(),
                    title(place),
                    "The column is hidden, and is read like the others."))
        .toList();
  }

  /** Gives the known cells of a row to the consumer, or what is wrong with it. */
  void read(RawRow row, RowConsumer rows) {
    if (row.isHidden()) {
      String detail = "The row is hidden, and is read like the others. Delete it to leave it out.";
      rows.warn(new TableProblem(Code.HIDDEN_ROW, row.number(), "", detail));
    }
    Optional<TableProblem> ofRow =
        Totals.isTotal(row)
            ? Optional.of(
                new TableProblem(
                    Code.TOTAL,
                    row.number(),
                    "",
                    "The row looks like the total of those above, and is not read. Delete it."))
            : table.separator().flatMap(separator -> CsvLayout.fault(titles, row, separator));
    if (ofRow.isPresent()) {
      rows.refuse(ofRow.get());
      return;
    }
    Set<String> fromAbove =
        found.places().keySet().stream()
            .filter(key -> row.isFromAbove(found.places().get(key)))
            .collect(Collectors.toSet());
    if (fromAbove.isEmpty() && isHeading(row)) {
      String detail =
          "Skipped: the heading " + TableProblem.quoted(row.filled().get(0).text()) + ".";
      rows.warn(new TableProblem(Code.SKIPPED, row.number(), "", detail));
      return;
    }
    Map<String, Cell> cells = new LinkedHashMap<>();
    found
        .places()
        .forEach(
            (key, place) -> {
              try {
                cells.put(key, row.shown(place).in(row.number(), title(place)));
              } catch (TableException e) {
                rows.refuse(e.problem());
              }
            });
    if (cells.size() == found.places().size()) {
      rows.accept(new Row(row.number(), cells, fromAbove));
    }
  }

  /** Whether the row has nothing but a text that is merged into a known column to its right. */
  private boolean isHeading(RawRow row) {
    List<RawCell> filled = row.filled();
    if (filled.size() > 1 || filled.get(0).kind() != RawCell.Kind.TEXT) {
      return false;
    }
    return IntStream.iterate(
            row.cells().indexOf(filled.get(0)) + 1,
            place -> row.shown(place).isCovered(),
            place -> place + 1)
        .anyMatch(found.places()::containsValue);
  }
}
