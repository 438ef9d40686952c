package org.justonce.application;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/**
 * A node that was told to stop is not ready, and serves on until load balancers have seen that. The
 * launcher's {@code Tether} says when.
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
