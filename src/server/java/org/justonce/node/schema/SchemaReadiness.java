package org.justonce.node.schema;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.util.Optional;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;
import org.justonce.sql.EmptyPool;

/**
 * Ready means that the database has the schema that this build needs, or that of a later build: an
 * earlier one comes back with a restored copy of the database.
 */
@Readiness
@ApplicationScoped
public class SchemaReadiness implements HealthCheck {

  @EJB private SchemaMigration schema;
  private final EmptyPool emptyPool = new EmptyPool(System::nanoTime);
  private volatile boolean wasReady = true;

  @Override
  public HealthCheckResponse call() {
    HealthCheckResponseBuilder response =
        HealthCheckResponse.named("schema").withData("needed", schema.needed());
    try {
      Optional<String> applied = schema.applied();
      applied.ifPresent(version -> response.withData("applied", version));
      emptyPool.ended();
      wasReady = applied.filter(schema::suffices).isPresent();
      return response.status(wasReady).build();
    } catch (SQLException | RuntimeException e) {
      return response.status(wasReady && emptyPool.excuses(e)).build();
    }
  }
}
