package org.justonce.node;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import javax.sql.DataSource;
import org.justonce.sql.LayersUnit;

/** Produces the data source on which the idempotency filter reads outside a transaction. */
@Dependent
class UnitDataSource {

  @Resource(name = "jdbc/justonce")
  private DataSource dataSource;

  @Produces
  @LayersUnit // Qualifies the data source that has the idempotency and messaging tables.
  DataSource dataSource() {
    return dataSource;
  }
}
