package org.justonce.library;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.justonce.library.TableCheck.Defect;
import org.justonce.library.TableCheck.Inspector;

/** Finds MariaDB and MySQL settings, including defaults, that could lose or duplicate a write. */
final class InnoDbCheck {

  private InnoDbCheck() {}

  static boolean appliesTo(Inspector database) {
    return Set.of("mariadb", "mysql").contains(database.kind());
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

  /** Checks the settings of the database session, and that the JVM's time zone is UTC. */
  static List<Defect> checkSession(Inspector database, ZoneId jvmZone) {
    if (!appliesTo(database)) {
      return List.of();
    }
    String isolation =
        database.kind().equals("mariadb") ? "@@tx_isolation" : "@@transaction_isolation";
    Map<String, String> remedyByCondition =
        Map.of(
            isolation + " = 'READ-COMMITTED'",
            "Set the isolation level of the data source to read committed.",
            "@@sql_mode LIKE '%STRICT_%'",
            "Add STRICT_TRANS_TABLES to sql_mode, or long ids are cut.",
            "NOT @@innodb_rollback_on_timeout",
            "Switch innodb_rollback_on_timeout off.",
            "IF(@@time_zone = 'SYSTEM', @@system_time_zone, @@time_zone) IN ('UTC', '+00:00')",
            "Set time_zone to '+00:00', at the server or by the driver's sessionVariables.",
            String.valueOf(jvmZone.normalized().equals(ZoneOffset.UTC)),
            "Start the JVM with -Duser.timezone=UTC.");
    return remedyByCondition.keySet().stream()
        .filter(condition -> !database.hasRows("SELECT 1 FROM DUAL WHERE " + condition))
        .map(remedyByCondition::get)
        .sorted()
        .map(remedy -> new Defect(remedy, List.of()))
        .toList();
  }
}
