package org.justonce.library;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A table of the layers, as the DDL in the jar has it.
 *
 * @param statements all that make it, without their semicolons; the first is its CREATE TABLE
 */
record TableDefinition(String name, List<String> statements) {

  private static final Pattern COLUMN = Pattern.compile("(?m)^ +([a-z_]+ +[A-Z].*?),?$");

  /** Only with {@code justonce.idempotency.keep-requests}; tables of earlier releases lack it. */
  private static final String OPTIONAL = "first_request";

  /**
   * Reads it.
   *
   * @param kind {@code postgresql} or {@code derby}
   */
  static TableDefinition of(String kind, String name) {
    Pattern ofTable = Pattern.compile("\\b(TABLE|ON|INTO) " + name + " ");
    return new TableDefinition(
        name,
        Stream.of((ddl(kind) + ddl(kind + "-tombstones")).replaceAll("(?m)^--.*$", "").split(";"))
            .map(String::strip)
            .filter(statement -> ofTable.matcher(statement).find())
            .toList());
  }

  private static String ddl(String name) {
    try (InputStream file =
        TableDefinition.class.getResourceAsStream("/META-INF/justonce/" + name + ".sql")) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A column; its definition begins with its name. */
  record Column(String name, String definition) {}

  /** Those without which the layers cannot work. */
  List<Column> columns() {
    return COLUMN
        .matcher(statements.get(0))
        .results()
        .map(found -> found.group(1).replaceAll("\\s+", " "))
        .map(definition -> new Column(definition.substring(0, definition.indexOf(' ')), definition))
        .filter(column -> !column.name().equals(OPTIONAL))
        .toList();
  }

  /** The statements that give it its first rows. */
  List<String> inserts() {
    return statements.stream().filter(statement -> statement.startsWith("INSERT")).toList();
  }
}
