package org.justonce.library.check;

import java.util.List;
import java.util.Set;
import org.justonce.library.check.TableCheck.Defect;
import org.justonce.library.check.TableCheck.Inspector;

/** Finds MariaDB and MySQL tables whose engine or collation could lose or duplicate a write. */
public final class InnoDbCheck {

  public static final Set<String> KINDS = Set.of("mariadb", "mysql");

  private InnoDbCheck() {}

  static boolean appliesTo(Inspector database) {
    return KINDS.contains(database.kind());
  }

  static List<Defect> checkTable(Inspector database, TableDefinition table) {
    if (!appliesTo(database)) {
      return List.of();
    }
    String createTable = table.statements().get(0);
    String collation = createTable.substring(createTable.lastIndexOf(' ') + 1);
    String whereTable =
        " WHERE table_schema = DATABASE() AND table_name = '" + table.name() + "' AND ";
    boolean isWrong =
        database.hasRows(
                "SELECT 1 FROM information_schema.tables" + whereTable + "engine <> 'InnoDB'")
            || database.hasRows(
                "SELECT 1 FROM information_schema.columns"
                    + whereTable
                    + "collation_name <> '"
                    + collation
                    + "'");
    return isWrong
        ? List.of(
            new Defect(
                "The table %s needs InnoDB for transactions, and %s to tell abc from ABC."
                    .formatted(table.name(), collation),
                List.of(
                    "ALTER TABLE %s ENGINE InnoDB, CONVERT TO CHARACTER SET utf8mb4 COLLATE %s"
                        .formatted(table.name(), collation))))
        : List.of();
  }
}
