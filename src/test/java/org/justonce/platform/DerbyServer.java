package org.justonce.platform;

import static org.justonce.platform.DatabaseServer.execute;
import static org.justonce.platform.DatabaseServer.newName;

import java.nio.file.Path;
import javax.sql.DataSource;
import org.apache.derby.jdbc.EmbeddedDataSource;
import org.justonce.application.schema.SchemaMigration;
import org.justonce.it.rig.ServerFolder;

/** Derby in memory. JUnit closes it at the end of the run. */
final class DerbyServer implements DatabaseServer, AutoCloseable {

  private final String migrated = newName();
  private final Path backups = Path.of("target", "derby-" + migrated).toAbsolutePath();

  DerbyServer() {
    DataSource template = empty(migrated);
    SchemaMigration.migrate(template, false);
    execute(
        template,
        "CALL SYSCS_UTIL.SYSCS_BACKUP_DATABASE('" + backups.toString().replace("'", "''") + "')");
  }

  @Override
  public DataSource empty() {
    return empty(newName());
  }

  private static DataSource empty(String name) {
    EmbeddedDataSource dataSource = inMemory(name);
    dataSource.setCreateDatabase("create");
    execute(
        dataSource, "CALL SYSCS_UTIL.SYSCS_SET_DATABASE_PROPERTY('derby.locks.waitTimeout', '10')");
    return dataSource;
  }

  @Override
  public DataSource migrated() {
    String name = newName();
    EmbeddedDataSource copying = inMemory(name);
    copying.setConnectionAttributes("createFrom=" + backups.resolve(migrated));
    execute(copying, "VALUES (0)");
    return inMemory(name);
  }

  private static EmbeddedDataSource inMemory(String name) {
    EmbeddedDataSource dataSource = new EmbeddedDataSource();
    dataSource.setDatabaseName("memory:" + name);
    return dataSource;
  }

  @Override
  public void close() {
    ServerFolder.delete(backups);
  }
}
