package org.justonce.node.job;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.Map;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;
import org.justonce.background.PeriodicWork;
import org.justonce.metrics.Figures;

/**
 * Reports "ready but degraded" while a job keeps failing, and names its cause. It is never down: a
 * job usually fails on all nodes at once, and they can still take orders.
 */
@Readiness
@ApplicationScoped
public class JobReadiness implements HealthCheck {

  @EJB private PeriodicWork scheduler;

  void registerGauge(@Observes JobSchedule jobs, Figures gauges) {
    gauges.show(
        "justonce_jobs_failing",
        "Background jobs that keep failing on this node.",
        () -> scheduler.failing().size());
  }

  /** Returns the name of each job that keeps failing, with its cause. */
  public Map<String, String> failing() {
    return scheduler.failing();
  }

  @Override
  public HealthCheckResponse call() {
    HealthCheckResponseBuilder response = HealthCheckResponse.named("jobs").up();
    scheduler
        .failing()
        .forEach((job, cause) -> response.withData("degraded", true).withData(job, cause));
    return response.build();
  }
}
