package org.justonce.node;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/**
 * Reports a stopping node as not ready, so that load balancers drain it while it still serves. The
 * launcher sets the system property.
 */
@Readiness
@ApplicationScoped
public class DrainReadiness implements HealthCheck {

  @Override
  public HealthCheckResponse call() {
    return HealthCheckResponse.named("serving")
        .status(!Boolean.getBoolean("org.justonce.draining"))
        .build();
  }
}
