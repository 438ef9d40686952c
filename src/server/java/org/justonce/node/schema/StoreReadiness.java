package org.justonce.node.schema;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;
import org.justonce.sql.StoreProbe;

/** Ready means that the database answers: without it no operation can keep its promise. */
@Readiness
@ApplicationScoped
public class StoreReadiness implements HealthCheck {

  @Inject private StoreProbe store;
  @Inject private ReplicationWatch replication;

  @Override
  public HealthCheckResponse call() {
    return replication.health(store.isHealthy());
  }
}
