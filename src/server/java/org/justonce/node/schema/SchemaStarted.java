package org.justonce.node.schema;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Startup;

/**
 * Started means that the schema has been brought to the version that this build needs. Without that
 * the application does not run at all, and its server says that it has not started.
 */
@Startup
@ApplicationScoped
public class SchemaStarted implements HealthCheck {

  @EJB private SchemaMigration schema;

  @Override
  public HealthCheckResponse call() {
    return HealthCheckResponse.named("schema").up().withData("version", schema.needed()).build();
  }
}
