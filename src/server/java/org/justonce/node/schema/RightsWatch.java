package org.justonce.node.schema;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.persistence.PersistenceException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.justonce.background.WakeUp;
import org.justonce.node.job.JobSchedule;

/** A job that fails while the database user lacks a right, before a request needs that right. */
@ApplicationScoped
public class RightsWatch {

  @Resource(name = "jdbc/justonce")
  private DataSource dataSource;

  private List<String> tables;

  void schedule(@Observes JobSchedule jobs) {
    WakeUp atStart = new WakeUp();
    atStart.now();
    jobs.every(Duration.ofMinutes(1), "Check of the database rights", this::check, atStart);
  }

  private void check() {
    if (!SchemaUpgrade.dialect(dataSource).isRemote()) {
      return; // The embedded Derby has no users.
    }
    if (tables == null) {
      Flyway flyway = SchemaMigration.schema(dataSource);
      tables =
          SchemaCheck.scripts(flyway, flyway.info().applied()).stream()
              .flatMap(MigrationScript::createdTables)
              .toList();
    }
    try {
      new Catalog(dataSource).requireRightsOfANode(tables);
    } catch (SQLException e) {
      throw new PersistenceException(e);
    }
  }
}
