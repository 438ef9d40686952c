package org.justonce.library;

import static java.util.stream.Collectors.joining;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.justonce.library.TableDefinition.Column;

/**
 * Finds what a table lacks. It asks by queries and not the catalog, so it sees a table exactly if
 * the layers' statements do.
 */
final class TableCheck {

  /** The database. */
  interface Questions {

    /** As the files of its DDL are named. */
    String kind();

    /** Whether the query has a result; throws with the database's failure among the causes. */
    boolean hasRows(String query);

    /** Of a table that exists. */
    TableShape shape(String table);
  }

  /**
   * Something that is missing.
   *
   * @param what a sentence
   * @param remedy SQL statements, without their semicolons
   */
  record Gap(String what, List<String> remedy) {}

  /** SQLStates of all databases. Derby's schema comes into being with its first table. */
  private static final Set<String> NO_TABLE =
      Set.of("42P01", "42X05", "42Y07", "42S02", "42S03", "42S04");

  private static final Set<String> NO_COLUMN = Set.of("42703", "42X04", "42S22");

  private final Questions database;

  TableCheck(Questions database) {
    this.database = database;
  }

  /**
   * What the table lacks; empty when it is complete.
   *
   * @throws RuntimeException when the database fails for another reason
   */
  List<Gap> gaps(String name) {
    TableDefinition table = TableDefinition.of(database.kind(), name);
    Optional<String> refusal =
        refusal(name, table.columns().stream().map(Column::name).collect(joining(", ")));
    if (refusal.filter(NO_TABLE::contains).isPresent()) {
      return List.of(new Gap("The table " + name + " is missing.", table.statements()));
    }
    if (refusal.isPresent()) {
      return table.columns().stream()
          .filter(column -> refusal(name, column.name()).isPresent())
          .map(column -> withoutColumn(name, column))
          .toList();
    }
    List<Gap> gaps = new ArrayList<>(InnoDbCheck.ofTable(database, table));
    if (!table.inserts().isEmpty() && !database.hasRows("SELECT 1 FROM " + name)) {
      gaps.add(new Gap("The table " + name + " lacks its row.", table.inserts()));
    }
    TableShape shape = database.shape(name);
    for (Column column : table.columns()) {
      int width = shape.widths().get(column.name());
      if (width > 0 && width < column.width()) {
        gaps.add(
            new Gap(
                "The column %s.%s is too narrow: it must be %s."
                    .formatted(name, column.name(), column.type()),
                widening(name, column)));
      }
    }
    for (List<String> key : table.uniqueKeys()) {
      if (!shape.uniqueKeys().contains(Set.copyOf(key))) {
        String columns = "(" + String.join(", ", key) + ")";
        gaps.add(
            new Gap(
                "The table " + name + " lacks a unique key on " + columns + ".",
                List.of("ALTER TABLE " + name + " ADD UNIQUE " + columns)));
      }
    }
    return gaps;
  }

  /**
   * The statements for the indexes that a table lacks, as one does that JPA has generated. It works
   * without, ever more slowly.
   */
  List<String> missingIndexes(String name) {
    Set<String> indexes = database.shape(name).indexes();
    return TableDefinition.of(database.kind(), name).statements().stream()
        .filter(sql -> sql.startsWith("CREATE INDEX") && !indexes.contains(sql.split(" ", 4)[2]))
        .toList();
  }

  /** Derby cannot turn a VARCHAR into a CLOB. */
  private List<String> widening(String table, Column column) {
    List<String> steps;
    if (InnoDbCheck.appliesTo(database)) {
      steps = List.of("ALTER TABLE %1$s MODIFY " + column.definition().replace(" PRIMARY KEY", ""));
    } else if (column.type().endsWith("LOB")) {
      steps =
          List.of(
              "ALTER TABLE %1$s ADD COLUMN wider %3$s",
              "UPDATE %1$s SET wider = CAST(%2$s AS %3$s)",
              "ALTER TABLE %1$s DROP COLUMN %2$s",
              "RENAME COLUMN %1$s.wider TO %2$s");
    } else {
      steps = List.of("ALTER TABLE %1$s ALTER COLUMN %2$s SET DATA TYPE %3$s");
    }
    return steps.stream().map(step -> step.formatted(table, column.name(), column.type())).toList();
  }

  private static Gap withoutColumn(String table, Column column) {
    return new Gap(
        "The table " + table + " lacks the column " + column.name() + ".",
        List.of("ALTER TABLE " + table + " ADD COLUMN " + column.definition()));
  }

  /** The SQLState by which the database says that it lacks the table or one of the columns. */
  private Optional<String> refusal(String table, String columns) {
    try {
      database.hasRows("SELECT " + columns + " FROM " + table + " WHERE 1 = 0");
      return Optional.empty();
    } catch (RuntimeException thrown) {
      for (Throwable t = thrown; t != null; t = t.getCause()) {
        if (t instanceof SQLException e && isOfSomethingMissing(e.getSQLState())) {
          return Optional.of(e.getSQLState());
        }
      }
      throw thrown;
    }
  }

  private static boolean isOfSomethingMissing(String state) {
    return state != null && (NO_TABLE.contains(state) || NO_COLUMN.contains(state));
  }
}
