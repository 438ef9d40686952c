package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import org.eclipse.microprofile.metrics.Metadata;
import org.justonce.application.job.JobSchedule;
import org.justonce.inquiry.Backlog;
import org.justonce.inquiry.Backlogs;
import org.justonce.platform.Meters;
import org.justonce.platform.StoredInstant;

/** Shows what waits for people as metrics: approval requests, and holds that will lapse. */
@ApplicationScoped
public class BacklogMetrics {

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  @Inject private Backlogs backlogs;
  @Inject private Meters metrics;

  private volatile Backlog waiting = new Backlog(0, null);

  private volatile long lapsing;

  void schedule(@Observes JobSchedule jobs) {
    metrics.gauge(
        named("justonce_approvals_waiting", "Requests that wait for a second person."),
        () -> (double) waiting.count());
    metrics.gauge(
        named(
            "justonce_approvals_oldest_waiting_seconds",
            "For how long the oldest request has waited for a second person."),
        () -> secondsOf(waiting));
    jobs.every(INTERVAL, "Count of approval requests", () -> waiting = backlogs.approvals());
    metrics.gauge(
        named(
            "justonce_authorizations_lapsing",
            "Holds that are not captured, and lapse within a day."),
        () -> (double) lapsing);
    jobs.every(
        INTERVAL,
        "Count of lapsing holds",
        () -> lapsing = backlogs.lapsingAuthorizations().count());
  }

  private static double secondsOf(Backlog backlog) {
    return backlog.since() == null
        ? 0
        : (double) Math.max(0, Duration.between(backlog.since(), StoredInstant.now()).toSeconds());
  }

  private static Metadata named(String name, String description) {
    return Metadata.builder().withName(name).withDescription(description).build();
  }
}
