package org.justonce.library.check;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.justonce.library.check.TableCheck.Defect;
import org.justonce.library.check.TableCheck.Inspector;

/**
 * Finds settings of the database, its session and the JVM, including defaults, that could lose or
 * duplicate a write.
 */
final class DatabaseSettingsCheck {

  private static final String READ_COMMITTED =
      "Set the isolation level of the data source to read committed.";

  private static final String DERBY_DURABILITY = "derby.system.durability";

  private final Inspector database;
  private final ZoneId jvmZone;
  private final Properties systemProperties;
  private final List<Defect> defects = new ArrayList<>();

  private DatabaseSettingsCheck(Inspector database, ZoneId jvmZone, Properties systemProperties) {
    this.database = database;
    this.jvmZone = jvmZone;
    this.systemProperties = systemProperties;
  }

  /**
   * Returns one defect for each wrong setting, whose description says what to change.
   *
   * @param usesMessages whether the application has the inbox and outbox tables
   */
  static List<Defect> defects(
      Inspector database, ZoneId jvmZone, Properties systemProperties, boolean usesMessages) {
    DatabaseSettingsCheck check = new DatabaseSettingsCheck(database, jvmZone, systemProperties);
    switch (database.kind()) {
      case "postgresql" -> check.checkPostgres();
      case "h2" -> check.checkH2(usesMessages);
      case "derby" -> check.checkDerby();
      default -> check.checkInnoDb();
    }
    return List.copyOf(check.defects);
  }

  private void checkPostgres() {
    require(holds("current_setting('transaction_isolation') = 'read committed'"), READ_COMMITTED);
    require(
        holds("current_setting('synchronous_commit') <> 'off'"),
        "Set synchronous_commit to on for the data source's user, or a crash loses the last commits.");
  }

  private void checkH2(boolean usesMessages) {
    require(
        database.hasRows(
            """
            SELECT 1 FROM INFORMATION_SCHEMA.SESSIONS
            WHERE SESSION_ID = SESSION_ID() AND ISOLATION_LEVEL = 'READ COMMITTED'"""),
        READ_COMMITTED);
    require(
        !database.hasRows(
            """
            SELECT 1 FROM INFORMATION_SCHEMA.SETTINGS
            WHERE SETTING_NAME = 'WRITE_DELAY' AND SETTING_VALUE <> '0'
              AND DATABASE_PATH() IS NOT NULL"""),
        "Add ;WRITE_DELAY=0 to the URL of the data source, or a crash loses the last commits.");
    // Only the message tables have timestamps without a time zone.
    if (usesMessages) {
      requireJvmInUtc();
      require(
          holds(
              """
              TIMESTAMP '2026-01-01 00:00:00' = TIMESTAMP WITH TIME ZONE '2026-01-01 00:00:00Z'
              AND TIMESTAMP '2026-07-01 00:00:00' = TIMESTAMP WITH TIME ZONE '2026-07-01 00:00:00Z'"""),
          "Let H2's session use UTC: name no other TIME ZONE in the URL of the data source.");
    }
  }

  private void checkDerby() {
    require(holds("CURRENT ISOLATION = 'CS'"), READ_COMMITTED);
    requireJvmInUtc();
    require(
        !derbyDurability().strip().equalsIgnoreCase("test"),
        "Remove derby.system.durability=test, or a crash loses commits.");
  }

  /** No query shows this property, so it is read where an embedded Derby reads it. */
  private String derbyDurability() {
    Path file = Path.of(systemProperties.getProperty("derby.system.home", ""), "derby.properties");
    Properties ofFile = new Properties();
    if (Files.isRegularFile(file)) {
      try (InputStream in = Files.newInputStream(file)) {
        ofFile.load(in);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return systemProperties.getProperty(DERBY_DURABILITY, ofFile.getProperty(DERBY_DURABILITY, ""));
  }

  private void checkInnoDb() {
    String isolation =
        database.kind().equals("mariadb") ? "@@tx_isolation" : "@@transaction_isolation";
    require(holds(isolation + " = 'READ-COMMITTED'"), READ_COMMITTED);
    require(
        holds("@@sql_mode LIKE '%STRICT_%'"),
        "Add STRICT_TRANS_TABLES to sql_mode, or long ids are cut.");
    require(holds("NOT @@innodb_rollback_on_timeout"), "Switch innodb_rollback_on_timeout off.");
    // MariaDB's 3 flushes at each commit, too.
    require(
        holds("@@innodb_flush_log_at_trx_commit IN (1, 3)"),
        "Set innodb_flush_log_at_trx_commit to 1, or a crash loses the last commits.");
    require(
        holds("IF(@@time_zone = 'SYSTEM', @@system_time_zone, @@time_zone) IN ('UTC', '+00:00')"),
        "Set time_zone to '+00:00', at the server or by the driver's sessionVariables.");
    requireJvmInUtc();
  }

  private void requireJvmInUtc() {
    require(jvmZone.normalized().equals(ZoneOffset.UTC), "Start the JVM with -Duser.timezone=UTC.");
  }

  private boolean holds(String condition) {
    String oneRow = database.kind().equals("derby") ? "SYSIBM.SYSDUMMY1" : "(SELECT 1 AS n) one";
    return database.hasRows("SELECT 1 FROM " + oneRow + " WHERE " + condition);
  }

  private void require(boolean isRight, String remedy) {
    if (!isRight) {
      defects.add(new Defect(remedy, List.of()));
    }
  }
}
