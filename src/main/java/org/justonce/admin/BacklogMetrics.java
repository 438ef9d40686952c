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

/** Publishes metrics of approval requests, expiring holds and unassigned refunds and disputes. */
@ApplicationScoped
public class BacklogMetrics {

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  @Inject private Backlogs backlogs;
  @Inject private Meters metrics;

  private volatile Backlog approvals = new Backlog(0, null);

  private volatile long expiringAuthorizations;
  private volatile long unassignedReversals;

  void schedule(@Observes JobSchedule jobs) {
    metrics.gauge(
        metadata("justonce_approvals_waiting", "Requests that wait for a second person."),
        () -> (double) approvals.count());
    metrics.gauge(
        metadata(
            "justonce_approvals_oldest_waiting_seconds",
            "For how long the oldest request has waited for a second person."),
        () -> ageSeconds(approvals));
    jobs.every(
        INTERVAL, "Count of approval requests", () -> approvals = backlogs.pendingApprovals());
    metrics.gauge(
        metadata(
            "justonce_authorizations_lapsing",
            "Holds that are not captured, and lapse within a day."),
        () -> (double) expiringAuthorizations);
    jobs.every(
        INTERVAL,
        "Count of lapsing holds",
        () -> expiringAuthorizations = backlogs.expiringAuthorizations().count());
    metrics.gauge(
        metadata("justonce_reversals_unassigned", "Refunds and disputes that are not assigned."),
        () -> (double) unassignedReversals);
    jobs.every(
        INTERVAL,
        "Count of unassigned reversals",
        () -> unassignedReversals = backlogs.unassignedReversals().count());
  }

  private static double ageSeconds(Backlog backlog) {
    return backlog.since() == null
        ? 0
        : (double) Math.max(0, Duration.between(backlog.since(), StoredInstant.now()).toSeconds());
  }

  private static Metadata metadata(String name, String description) {
    return Metadata.builder().withName(name).withDescription(description).build();
  }
}
