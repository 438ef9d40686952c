package org.justonce.spreadsheet;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.spreadsheet.TableProblem.Code;

/** Looks for the first row that has all required columns. */
final class HeaderSearch {
  private static final Comparator<Header> NEARER =
      Comparator.<Header>comparingInt(header -> header.found().places().size())
          .thenComparingInt(header -> header.allTitles().size());

  private final List<Column> columns;
  private final TableChoices choices;
  private Header nearest;
  private TableException failure;

  HeaderSearch(List<Column> columns, TableChoices choices) {
    this.columns = columns;
    this.choices = choices;
  }

  /**
   * The header; where there is none, the row that comes nearest.
   *
   * @throws TableException if there are no rows, or it is not clear which sheet is meant
   */
  Header in(List<RawTable> tables) throws IOException {
    List<Header> ofSheets = new ArrayList<>();
    for (RawTable table : chosen(tables)) {
      Optional<Header> header = in(table);
      if (header.isPresent() && table.separator().isPresent()) {
        return header.get();
      }
      header.ifPresent(ofSheets::add);
    }
    if (ofSheets.size() > 1) {
      throw new TableException(
          Code.SHEET,
          "Each of the sheets %s can be meant. Choose one (sheet=…)."
              .formatted(listed(ofSheets.stream().map(Header::table))));
    }
    return ofSheets.isEmpty() ? nearest() : ofSheets.get(0);
  }

  private Optional<Header> in(RawTable table) throws IOException {
    try (RawTable.Rows rows = table.open()) {
      StringJoiner above = new StringJoiner(" ");
      RawRow row = rows.next();
      for (int seen = 0; row != null && seen < Limits.HEADER_ROWS; seen++) {
        Header header = header(table, row.asShown(), above.toString());
        if (header.found().isHeader()) {
          return Optional.of(header);
        }
        if (!row.isEmpty() && (nearest == null || NEARER.compare(header, nearest) > 0)) {
          nearest = header;
        }
        row.filled().stream()
            .map(RawCell::text)
            .filter(text -> !text.isEmpty())
            .takeWhile(any -> above.length() < Limits.CHARACTERS)
            .forEach(above::add);
        row = rows.next();
      }
    } catch (TableException e) {
      // with another separator the rows can be right
      failure = failure == null ? e : failure;
    }
    return Optional.empty();
  }

  /**
   * The header with what merged cells add to its titles.
   *
   * @throws TableException if the rows below it cannot be read
   */
  Header completed(Header header) throws IOException {
    return header.table().separator().isEmpty() && header.found().isHeader()
        ? header(header.table(), MergedTitles.of(header, columns), header.above())
        : header;
  }

  private Header header(RawTable table, RawRow titles, String above) {
    return new Header(table, titles, new ColumnPlaces(titles, columns, choices.titles()), above);
  }

  private Header nearest() {
    if (failure != null && (nearest == null || nearest.allTitles().size() < 2)) {
      throw failure;
    }
    if (nearest == null) {
      throw new TableException(Code.EMPTY, "The file is empty.");
    }
    return nearest;
  }

  private List<RawTable> chosen(List<RawTable> tables) {
    if (choices.sheet() == null) {
      return tables;
    }
    List<RawTable> sheets = tables.stream().filter(table -> table.separator().isEmpty()).toList();
    return List.of(
        sheets.stream()
            .filter(sheet -> sheet.place().strip().equalsIgnoreCase(choices.sheet()))
            .findFirst()
            .orElseThrow(
                () ->
                    new TableException(
                        Code.SHEET,
                        "There is no sheet %s. The file has %s."
                            .formatted(
                                TableProblem.quoted(choices.sheet()),
                                sheets.isEmpty() ? "none" : listed(sheets.stream())))));
  }

  private static String listed(Stream<RawTable> sheets) {
    return sheets.map(RawTable::place).map(TableProblem::quoted).collect(Collectors.joining(", "));
  }
}
