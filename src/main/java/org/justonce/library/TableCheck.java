package org.justonce.library;

import static java.util.stream.Collectors.joining;

import java.sql.SQLException;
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

    /** {@code postgresql} or {@code derby}. */
    String kind();

    /** Whether the query has a result; throws with the database's failure among the causes. */
    boolean hasRows(String query);
  }

  /**
   * Something that is missing.
   *
   * @param what a sentence
   * @param remedy SQL statements, without their semicolons
   */
  record Gap(String what, List<String> remedy) {}

  /** SQLStates of PostgreSQL and Derby, whose schema comes into being with its first table. */
  private static final Set<String> NO_TABLE = Set.of("42P01", "42X05", "42Y07");

  private static final Set<String> NO_COLUMN = Set.of("42703", "42X04");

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
    if (!table.inserts().isEmpty() && !database.hasRows("SELECT 1 FROM " + name)) {
      return List.of(new Gap("The table " + name + " lacks its row.", table.inserts()));
    }
    return List.of();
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
