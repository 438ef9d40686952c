package org.justonce.platform;

import static org.justonce.platform.DatabaseServer.execute;
import static org.justonce.platform.DatabaseServer.newName;

import java.nio.file.Path;
import javax.sql.DataSource;
import org.apache.derby.jdbc.EmbeddedDataSource;
import org.justonce.application.schema.SchemaMigration;
import org.justonce.it.rig.ServerFolder;

/** Creates in-memory Derby databases for tests. JUnit closes the server after the test run. */
final class DerbyServer implements DatabaseServer, AutoCloseable {

  private final String templateName = newName();
  private final Path backups = Path.of("target", "derby-" + templateName).toAbsolutePath();

  DerbyServer() {
    DataSource template = create(templateName);
    SchemaMigration.migrate(template, false);
    execute(
        template,
        "CALL SYSCS_UTIL.SYSCS_BACKUP_DATABASE('" + backups.toString().replace("'", "''") + "')");
  }

  @Override
  public DataSource createEmpty() {
    return create(newName());
  }

  private static DataSource create(String name) {
    EmbeddedDataSource dataSource = inMemory(name);
    dataSource.setCreateDatabase("create");
    execute(
        dataSource, "CALL SYSCS_UTIL.SYSCS_SET_DATABASE_PROPERTY('derby.locks.waitTimeout', '10')");
    return dataSource;
  }

  @Override
  public DataSource createMigrated() {
    String name = newName();
    EmbeddedDataSource templateCopy = inMemory(name);
    templateCopy.setConnectionAttributes("createFrom=" + backups.resolve(templateName));
    execute(templateCopy, "VALUES (0)");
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
