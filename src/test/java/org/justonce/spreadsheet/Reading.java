package org.justonce.spreadsheet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What a shop's import would get of a file, as short lines. */
final class Reading implements RowConsumer {

  static final List<Column> COLUMNS =
      List.of(
          Column.required("sku", "sku", "article number", "Artikelnummer", "商品番号"),
          Column.required("price", "price", "Preis", "prix", "価格").withQualifiers("EUR"::equals),
          Column.optional("name", "name", "Größe", "désignation", "商品名"));

  final List<String> lines = new ArrayList<>();
  final List<String> details = new ArrayList<>();
  final List<String> warnings = new ArrayList<>();
  TableSummary table;

  static Reading of(byte[] content) {
    try {
      Path file = Files.createTempFile("table", ".upload");
      try {
        Files.write(file, content);
        return of(file);
      } finally {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Reading of(Path file) throws IOException {
    Reading reading = new Reading();
    try {
      reading.table = TableReader.read(file, TableChoices.NONE, COLUMNS, reading);
    } catch (TableException e) {
      reading.reject(e.problem());
    }
    return reading;
  }

  @Override
  public void accept(Row row) {
    lines.add(
        "%d %s|%s|%s"
            .formatted(row.number(), row.text("sku"), row.text("price"), row.text("name")));
  }

  @Override
  public void reject(TableProblem problem) {
    lines.add(
        "%d %s %s".formatted(problem.row(), problem.code(), problem.column()).stripTrailing());
    details.add(problem.text());
  }

  @Override
  public void warn(TableProblem warning) {
    warnings.add(
        "%d %s %s".formatted(warning.row(), warning.code(), warning.column()).stripTrailing());
  }
}
