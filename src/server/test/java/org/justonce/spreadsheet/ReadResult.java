package org.justonce.spreadsheet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads a table file, and collects its rows, problems and warnings as strings for assertions. */
final class ReadResult implements RowConsumer {

  static final List<Column> COLUMNS =
      List.of(
          Column.required("sku", "sku", "article number", "Artikelnummer", "商品番号"),
          Column.required("price", "price", "Preis", "prix", "価格").withQualifiers("EUR"::equals),
          Column.optional("name", "name", "Größe", "désignation", "商品名"));

  final List<String> rowsAndProblems = new ArrayList<>();
  final List<String> problemMessages = new ArrayList<>();
  final List<String> warnings = new ArrayList<>();
  TableSummary summary;

  static ReadResult of(byte[] content) {
    return of(content, null);
  }

  /** Reads a file with the encoding that the user has chosen, which is null if there is none. */
  static ReadResult of(byte[] content, Charset encoding) {
    try {
      Path file = Files.createTempFile("table", ".upload");
      try {
        Files.write(file, content);
        return of(file, new TableChoices(encoding, null, Map.of()));
      } finally {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static ReadResult of(Path file) throws IOException {
    return of(file, TableChoices.NONE);
  }

  private static ReadResult of(Path file, TableChoices choices) throws IOException {
    ReadResult result = new ReadResult();
    try {
      result.summary = TableReader.read(file, choices, COLUMNS, result);
    } catch (TableException e) {
      result.reject(e.problem());
    }
    return result;
  }

  @Override
  public void accept(Row row) {
    rowsAndProblems.add(
        "%d %s|%s|%s"
            .formatted(row.number(), row.text("sku"), row.text("price"), row.text("name")));
  }

  @Override
  public void reject(TableProblem problem) {
    rowsAndProblems.add(
        "%d %s %s".formatted(problem.row(), problem.code(), problem.column()).stripTrailing());
    problemMessages.add(problem.text());
  }

  @Override
  public void warn(TableProblem warning) {
    warnings.add(
        "%d %s %s".formatted(warning.row(), warning.code(), warning.column()).stripTrailing());
  }
}
