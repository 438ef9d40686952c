package org.justonce.spreadsheet;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  /** Gives the known cells of a row to the consumer, or what is wrong with it. */
  void read(RawRow row, RowConsumer rows) {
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
    Map<String, Cell> cells = new LinkedHashMap<>();
    found
        .places()
        .forEach(
            (key, place) -> {
              try {
                cells.put(key, row.cell(place).in(row.number(), title(place)));
              } catch (TableException e) {
                rows.refuse(e.problem());
              }
            });
    if (cells.size() == found.places().size()) {
      rows.accept(new Row(row.number(), cells));
    }
  }
}
