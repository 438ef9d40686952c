package org.justonce.library.check;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import org.justonce.commitwatch.MixedResources;
import org.justonce.dialect.SqlQuery;
import org.justonce.platform.Database;

/**
 * Runs the queries of {@link TableCheck} in the application's database.
 *
 * <p>Transaction: a new one for each call, since a failed query aborts a PostgreSQL transaction.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.REQUIRES_NEW)
class DatabaseInspector implements TableCheck.Inspector {

  @Inject private Database database;

  /** Warns if the server lacks something that the library uses by reflection. */
  public void checkReflection() {
    database.connect();
    MixedResources.count();
  }

  @Override
  public String kind() {
    return database.kind();
  }

  @Override
  public boolean hasRows(String query) {
    return !database.read(new SqlQuery<>(query, row -> true)).isEmpty();
  }

  @Override
  public TableShape shape(String table) {
    String kind = database.kind();
    return database.inspect(connection -> TableShape.of(connection, kind, table));
  }
}
