package org.justonce.spreadsheet;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.justonce.spreadsheet.TableProblem.Code;

/**
 * Reads the table in a CSV or xlsx file row by row. What kind of file it is, its encoding and its
 * separator are told from its content.
 *
 * <p>The first of the first 50 rows that has all required columns is the header. In xlsx the chosen
 * sheet is read, or the only visible one with a header; hidden rows and columns count, with a
 * warning, and formulas have the result that was saved with them. A cell that is merged downwards
 * has its value in each of its rows; one that is merged sideways, in its first column.
 */
public final class TableReader {

  private TableReader() {}

  /**
   * Gives each row below the header to {@code rows}, without the empty ones; or why header or sheet
   * are not clear.
   *
   * @param file is not changed, and can be read again
   * @throws TableException if the file as a whole cannot be read, even after some rows: with more
   *     than 100 MB, also unpacked, 1,000,000 rows, 200 columns or 32,767 characters in a cell too
   */
  public static ReadTable read(
      Path file, TableChoices choices, List<Column> columns, RowConsumer rows) throws IOException {
    try (RawTable.Source source = FileKind.open(file, choices.encoding())) {
      List<RawTable> tables = source.tables();
      List<String> sheets =
          tables.stream()
              .filter(table -> table.separator().isEmpty())
              .map(RawTable::place)
              .toList();
      for (String sheet : source.hiddenSheets()) {
        String detail =
            "The sheet %s is hidden, and not read.".formatted(TableProblem.quoted(sheet));
        rows.warn(new TableProblem(Code.HIDDEN_SHEET, 0, "", detail));
      }
      HeaderSearch search = new HeaderSearch(columns, choices);
      Header header;
      try {
        header = search.completed(search.in(tables));
      } catch (TableException e) {
        rows.refuse(e.problem());
        return new ReadTable(null, 0, Map.of(), Map.of(), List.of(), "", sheets, 0);
      }
      List<TableProblem> problems = header.found().problems();
      problems.forEach(rows::refuse);
      return new ReadTable(
          header.table().place(),
          header.titles().number(),
          header.columns(),
          header.found().labels(),
          header.found().ignored(),
          header.above(),
          sheets,
          problems.isEmpty() ? readBelow(header, rows) : 0);
    }
  }

  private static int readBelow(Header header, RowConsumer rows) throws IOException {
    int count = 0;
    header.hiddenColumns().forEach(rows::warn);
    try (RawTable.Rows below = header.table().open()) {
      for (RawRow row = below.next(); row != null; row = below.next()) {
        if (row.number() > header.titles().number() && !row.isEmpty()) {
          count = count(count, row);
          header.read(row, rows);
        }
      }
    }
    return count;
  }

  private static int count(int before, RawRow row) {
    if (before == Limits.ROWS) {
      throw new TableException(
          Code.TOO_LARGE, row.number(), "The file has more than 1,000,000 rows. Split it.");
    }
    return before + 1;
  }
}
