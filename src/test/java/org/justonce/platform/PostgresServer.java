package org.justonce.platform;

import static org.justonce.platform.DatabaseServer.execute;
import static org.justonce.platform.DatabaseServer.newName;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import javax.sql.DataSource;
import org.justonce.application.schema.SchemaMigration;
import org.postgresql.ds.PGSimpleDataSource;

/** Creates test databases on an embedded PostgreSQL server, which JUnit closes after the run. */
final class PostgresServer implements DatabaseServer, AutoCloseable {

  private static final String EMPTY_TEMPLATE = "template1";
  private static final String MIGRATED_TEMPLATE = "migrated";

  private final EmbeddedPostgres server;

  PostgresServer() {
    try {
      server = EmbeddedPostgres.builder().setPGStartupWait(Duration.ofMinutes(1)).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    SchemaMigration.migrate(create(MIGRATED_TEMPLATE, EMPTY_TEMPLATE), false);
  }

  @Override
  public DataSource createEmpty() {
    return create(newName(), EMPTY_TEMPLATE);
  }

  @Override
  public DataSource createMigrated() {
    return create(newName(), MIGRATED_TEMPLATE);
  }

  private DataSource create(String name, String template) {
    execute(server.getPostgresDatabase(), "CREATE DATABASE " + name + " TEMPLATE " + template);
    PGSimpleDataSource dataSource = (PGSimpleDataSource) server.getDatabase("postgres", name);
    dataSource.setOptions("-c lock_timeout=30s -c timezone=UTC");
    return dataSource;
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
