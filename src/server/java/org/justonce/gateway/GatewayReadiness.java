package org.justonce.gateway;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;

/**
 * A readiness check that reports "degraded" while the gateway's Redis gets no new idempotency keys.
 * The check stays up, because the node's own API does not need Redis.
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
