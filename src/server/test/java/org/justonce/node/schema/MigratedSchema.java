package org.justonce.node.schema;

import javax.sql.DataSource;
import org.justonce.fixture.TestSchema;

/** Gives the server's tests the schema of its migrations, without development data. */
public final class MigratedSchema implements TestSchema {

  @Override
  public String persistenceUnit() {
    return "justonce";
  }

  @Override
  public void create(DataSource dataSource, String kind) {
    SchemaMigration.migrate(dataSource, false);
  }
}
