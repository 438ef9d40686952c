package org.justonce.spreadsheet;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.justonce.spreadsheet.TableProblem.Code;

/** The header row of a table, which maps the cells of the rows below it to the known columns. */
record Header(RawTable table, RawRow titles, ColumnMapping mapping, String textAbove) {

  private String title(int index) {
    return titles.cell(index).text();
  }

  List<String> allTitles() {
    return titles.cells().stream().map(RawCell::text).filter(title -> !title.isEmpty()).toList();
  }

  /** The title of each known column, by column key. */
  Map<String, String> columns() {
    Map<String, String> columns = new LinkedHashMap<>();
    mapping.indexes().forEach((key, index) -> columns.put(key, title(index)));
    return columns;
  }

  List<TableProblem> hiddenColumnWarnings() {
    return mapping.indexes().values().stream()
        .distinct()
        .filter(table::hidesColumn)
        .map(
            index ->
                new TableProblem(
                    Code.HIDDEN_COLUMN,
                    titles.number(),
                    title(index),
                    "The column is hidden, and is read like the others."))
        .toList();
  }

  /** Passes the row's cells in the known columns, or the row's problems, to the consumer. */
  void read(RawRow row, RowConsumer consumer) {
    if (row.isHidden()) {
      String detail = "The row is hidden, and is read like the others. Delete it to leave it out.";
      consumer.warn(row.problem(Code.HIDDEN_ROW, detail));
    }
    Optional<TableProblem> rowProblem =
        Totals.isTotal(row)
            ? Optional.of(
                row.problem(
                    Code.TOTAL,
                    "The row looks like the total of those above, and is not read. Delete it."))
            : table.separator().flatMap(separator -> CsvLayout.findProblem(titles, row, separator));
    if (rowProblem.isPresent()) {
      consumer.reject(rowProblem.get());
      return;
    }
    Set<String> keysMergedFromAbove =
        mapping.indexes().keySet().stream()
            .filter(key -> row.isMergedFromAbove(mapping.indexes().get(key)))
            .collect(Collectors.toSet());
    if (keysMergedFromAbove.isEmpty() && isHeading(row)) {
      String detail =
          "Skipped: the heading " + TableProblem.quoted(row.nonEmptyCells().get(0).text()) + ".";
      consumer.warn(row.problem(Code.SKIPPED, detail));
      return;
    }
    Map<String, Cell> cells = new LinkedHashMap<>();
    mapping
        .indexes()
        .forEach(
            (key, index) -> {
              try {
                RawCell cell = row.displayedCell(index);
                if (cell.kind() == RawCell.Kind.SCIENTIFIC && mapping.isNumeric(key)) {
                  cell = RawCell.text(cell.text());
                }
                cells.put(key, cell.toCell(row.number(), title(index)));
              } catch (TableException e) {
                consumer.reject(e.problem());
              }
            });
    if (cells.size() == mapping.indexes().size()) {
      consumer.accept(
          new Row(row.number(), cells, keysMergedFromAbove),
          label -> row.displayedCell(mapping.ignoredIndexes().get(label)).text());
    }
  }

  /** Whether the row's only value is text that is merged rightwards into a known column. */
  private boolean isHeading(RawRow row) {
    List<RawCell> nonEmptyCells = row.nonEmptyCells();
    if (nonEmptyCells.size() > 1 || nonEmptyCells.get(0).kind() != RawCell.Kind.TEXT) {
      return false;
    }
    return IntStream.iterate(
            row.cells().indexOf(nonEmptyCells.get(0)) + 1,
            index -> row.displayedCell(index).isMergedFromLeft(),
            index -> index + 1)
        .anyMatch(mapping.indexes()::containsValue);
  }
}
