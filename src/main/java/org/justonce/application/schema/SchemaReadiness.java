package org.justonce.application.schema;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.util.Optional;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;

/**
 * Ready means that the database has the schema that this build needs, or that of a later build: an
 * earlier one comes back with a restored copy of the database.
 */
@Readiness
@ApplicationScoped
public class SchemaReadiness implements HealthCheck {

  @EJB private SchemaMigration schema;

  @Override
  public HealthCheckResponse call() {
    HealthCheckResponseBuilder response =
        HealthCheckResponse.named("schema").withData("needed", schema.needed());
    try {
      Optional<String> applied = schema.applied();
      applied.ifPresent(version -> response.withData("applied", version));
      return response.status(applied.filter(schema::suffices).isPresent()).build();
    } catch (SQLException | RuntimeException e) {
      return response.down().build();
    }
  }
}
