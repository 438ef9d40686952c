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

/** Finds the header of a table: the first row that has the titles of all required columns. */
final class HeaderSearch {
  private static final Comparator<Header> BY_MATCH_QUALITY =
      Comparator.<Header>comparingInt(header -> header.mapping().indexes().size())
          .thenComparingInt(header -> header.allTitles().size());

  private final List<Column> columns;
  private final TableChoices choices;
  private Header bestCandidate;
  private TableException firstFailure;

  HeaderSearch(List<Column> columns, TableChoices choices) {
    this.columns = columns;
    this.choices = choices;
  }

  /**
   * Returns the header or, if there is none, the row that matches best.
   *
   * @throws TableException if there are no rows, or it is not clear which sheet is meant
   */
  Header findIn(List<RawTable> tables) throws IOException {
    List<Header> sheetHeaders = new ArrayList<>();
    for (RawTable table : chosenTables(tables)) {
      Optional<Header> header = findIn(table);
      if (header.isPresent() && table.separator().isPresent()) {
        return header.get();
      }
      header.ifPresent(sheetHeaders::add);
    }
    if (sheetHeaders.size() > 1) {
      throw new TableException(
          Code.SHEET,
          "Each of the sheets %s can be meant. Choose one (sheet=…)."
              .formatted(quotedNames(sheetHeaders.stream().map(Header::table))));
    }
    return sheetHeaders.isEmpty() ? bestCandidateOrThrow() : sheetHeaders.get(0);
  }

  private Optional<Header> findIn(RawTable table) throws IOException {
    try (RawTable.Rows rows = table.open()) {
      StringJoiner textAbove = new StringJoiner(" ");
      RawRow row = rows.next();
      for (int rowsRead = 0; row != null && rowsRead < Limits.HEADER_SEARCH_ROWS; rowsRead++) {
        Header header = header(table, row.asDisplayed(), textAbove.toString());
        if (header.mapping().isHeader()) {
          return Optional.of(header);
        }
        if (!row.isEmpty()
            && (bestCandidate == null || BY_MATCH_QUALITY.compare(header, bestCandidate) > 0)) {
          bestCandidate = header;
        }
        row.nonEmptyCells().stream()
            .map(RawCell::text)
            .filter(text -> !text.isEmpty())
            .takeWhile(any -> textAbove.length() < Limits.MAX_CELL_LENGTH)
            .forEach(textAbove::add);
        row = rows.next();
      }
    } catch (TableException e) {
      // The file may still be readable with another separator.
      firstFailure = firstFailure == null ? e : firstFailure;
    }
    return Optional.empty();
  }

  /**
   * Completes the titles of a sheet's header with the text of merged cells.
   *
   * @throws TableException if the rows below the header cannot be read
   */
  Header withMergedTitles(Header header) throws IOException {
    return header.table().separator().isEmpty() && header.mapping().isHeader()
        ? header(header.table(), MergedTitles.of(header, columns), header.textAbove())
        : header;
  }

  private Header header(RawTable table, RawRow titles, String textAbove) {
    return new Header(
        table, titles, new ColumnMapping(titles, columns, choices.titles()), textAbove);
  }

  private Header bestCandidateOrThrow() {
    if (firstFailure != null && (bestCandidate == null || bestCandidate.allTitles().size() < 2)) {
      TableProblem problem = firstFailure.problem();
      // JSON and HTML have quotes where CSV allows none.
      throw problem.code() == Code.QUOTES
          ? new TableException(
              Code.QUOTES, problem.row(), problem.detail() + " " + TableProblem.SUPPORTED_FORMATS)
          : firstFailure;
    }
    if (bestCandidate == null) {
      throw new TableException(Code.EMPTY, "The file is empty.");
    }
    return bestCandidate;
  }

  private List<RawTable> chosenTables(List<RawTable> tables) {
    if (choices.sheet() == null) {
      return tables;
    }
    List<RawTable> sheets = tables.stream().filter(table -> table.separator().isEmpty()).toList();
    return List.of(
        sheets.stream()
            .filter(sheet -> sheet.displayName().strip().equalsIgnoreCase(choices.sheet()))
            .findFirst()
            .orElseThrow(
                () ->
                    new TableException(
                        Code.SHEET,
                        "There is no sheet %s. The file has %s."
                            .formatted(
                                TableProblem.quoted(choices.sheet()),
                                sheets.isEmpty() ? "none" : quotedNames(sheets.stream())))));
  }

  private static String quotedNames(Stream<RawTable> sheets) {
    return sheets
        .map(RawTable::displayName)
        .map(TableProblem::quoted)
        .collect(Collectors.joining(", "));
  }
}
