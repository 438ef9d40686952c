package org.justonce.library;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A table of the layers, as the DDL in the jar has it.
 *
 * @param statements all that make it, without their semicolons; the first is its CREATE TABLE
 */
record TableDefinition(String name, List<String> statements) {

  private static final Pattern COLUMN = Pattern.compile("(?m)^ +([a-z_]+ +[A-Z].*?),?$");

  private static final Pattern KEY =
      Pattern.compile("(?m)(?:PRIMARY KEY|UNIQUE) \\((.*)\\)|^ +([a-z_]+) .*PRIMARY KEY,");

  /** Only with {@code justonce.idempotency.keep-requests}; tables of earlier releases lack it. */
  private static final String OPTIONAL = "first_request";

  /**
   * Reads it.
   *
   * @param kind of the database, as the files are named
   */
  static TableDefinition of(String kind, String name) {
    Pattern ofTable = Pattern.compile("\\b(TABLE|ON|INTO) " + name + " ");
    return new TableDefinition(
        name,
        Stream.of(
                (ddl(kind + "-keys") + ddl(kind + "-messages") + ddl(kind + "-tombstones"))
                    .replaceAll("(?m)^--.*$", "")
                    .split(";"))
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
  record Column(String name, String definition) {

    /** What a response or an event may have by default. */
    private static final int LARGE = 1 << 20;

    String type() {
      return definition.split(" ", 3)[1];
    }

    /** The least, in characters or bytes; 0 for a type that has none. */
    int width() {
      if (type().startsWith("VARCHAR(")) {
        return Integer.parseInt(type().replaceAll("\\D", ""));
      }
      return type().matches(".*(TEXT|LOB)|BYTEA|VARCHAR|VARBINARY") ? LARGE : 0;
    }
  }

  /** The columns of each unique key. */
  List<List<String>> uniqueKeys() {
    return KEY.matcher(statements.get(0))
        .results()
        .map(
            found ->
                List.of(Objects.requireNonNullElse(found.group(1), found.group(2)).split(", ", -1)))
        .toList();
  }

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
