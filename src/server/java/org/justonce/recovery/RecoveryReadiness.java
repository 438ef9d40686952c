package org.justonce.recovery;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;

/** Reports "ready but degraded" until an operator has checked each database restore or failover. */
@Readiness
@ApplicationScoped
public class RecoveryReadiness implements HealthCheck {
  @Inject private RecoveryMonitor monitor;

  @Override
  public HealthCheckResponse call() {
    HealthCheckResponseBuilder response = HealthCheckResponse.named("recovery").up();
    if (monitor.isDetectionLimited()) {
      response.withData("detection", "limited").withData("after-restore", Recovery.RESTORE_SQL);
    }
    // Never report "degraded":false here: scripts take that to mean that the broker works.
    return (monitor.uncheckedCount() > 0 ? response.withData("degraded", true) : response).build();
  }
}
