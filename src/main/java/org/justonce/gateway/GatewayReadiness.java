package org.justonce.gateway;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;

/**
 * Tells whether Redis fails, or could forget keys. A node is ready without it: its own API does not
 * need it.
 */
@Readiness
@ApplicationScoped
public class GatewayReadiness implements HealthCheck {

  @Inject private Gateway gateway;

  @Override
  public HealthCheckResponse call() {
    HealthCheckResponseBuilder response = HealthCheckResponse.named("gateway").up();
    return gateway.isDegraded() ? response.withData("degraded", true).build() : response.build();
  }
}
