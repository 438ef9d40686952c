package org.justonce.outbound;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;

/** Reports "ready but degraded" while outbound calls are stopped. */
@Readiness
@ApplicationScoped
public class OutboundReadiness implements HealthCheck {
  @Inject private OutboundSwitch outbound;

  @Override
  public HealthCheckResponse call() {
    HealthCheckResponseBuilder response = HealthCheckResponse.named("outbound").up();
    if (outbound.isOff()) {
      response.withData("degraded", true).withData("reason", OutboundSwitch.REASON);
    }
    return response.build();
  }
}
