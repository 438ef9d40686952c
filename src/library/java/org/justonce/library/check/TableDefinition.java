package org.justonce.library.check;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One of the library's tables, as the DDL files in the jar define it.
 *
 * @param statements the table's statements without their semicolons, beginning with CREATE TABLE
 */
record TableDefinition(String name, List<String> statements) {

  private static final Pattern COLUMN = Pattern.compile("(?m)^ +([a-z_]+ +[A-Z].*?),?$");

  private static final Pattern KEY =
      Pattern.compile("(?m)(?:PRIMARY KEY|UNIQUE) \\((.*)\\)|^ +([a-z_]+) .*PRIMARY KEY,");

  /** Only {@code justonce.idempotency.keep-requests} needs this column; old tables lack it. */
  private static final String OPTIONAL_COLUMN = "first_request";

  /** Reads the definition for a kind of database, such as {@code postgresql}. */
  static TableDefinition of(String kind, String name) {
    Pattern tableReference = Pattern.compile("\\b(TABLE|ON|INTO) " + name + " ");
    return new TableDefinition(
        name,
        Stream.of(
                (ddl(kind + "-keys") + ddl(kind + "-messages") + ddl(kind + "-tombstones"))
                    .replaceAll("(?m)^--.*$", "")
                    .split(";"))
            .map(String::strip)
            .filter(statement -> tableReference.matcher(statement).find())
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

    /** The default size limit of a response or an event, in bytes. */
    private static final int LOB_WIDTH = 1 << 20;

    String type() {
      return definition.split(" ", 3)[1];
    }

    /** The minimum width in characters or bytes; 0 for a type without a width. */
    int width() {
      if (type().startsWith("VARCHAR(")) {
        return Integer.parseInt(type().replaceAll("\\D", ""));
      }
      return type().matches(".*(TEXT|LOB)|BYTEA|VARCHAR|VARBINARY") ? LOB_WIDTH : 0;
    }
  }

  /** The columns of each unique key. */
  List<List<String>> uniqueKeys() {
    return KEY.matcher(statements.get(0))
        .results()
        .map(
            match ->
                List.of(Objects.requireNonNullElse(match.group(1), match.group(2)).split(", ", -1)))
        .toList();
  }

  /** The columns that the library requires. */
  List<Column> columns() {
    return COLUMN
        .matcher(statements.get(0))
        .results()
        .map(match -> match.group(1).replaceAll("\\s+", " "))
        .map(definition -> new Column(definition.substring(0, definition.indexOf(' ')), definition))
        .filter(column -> !column.name().equals(OPTIONAL_COLUMN))
        .toList();
  }

  /** The statements that insert the table's initial rows. */
  List<String> inserts() {
    return statements.stream().filter(statement -> statement.startsWith("INSERT")).toList();
  }
}
