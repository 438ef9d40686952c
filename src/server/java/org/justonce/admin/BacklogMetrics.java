package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import org.justonce.inquiry.Backlog;
import org.justonce.inquiry.Backlogs;
import org.justonce.metrics.Figures;
import org.justonce.node.job.JobSchedule;
import org.justonce.sql.StoredInstant;

/** Publishes metrics of approval requests, expiring holds and unassigned refunds and disputes. */
@ApplicationScoped
public class BacklogMetrics {

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  @Inject private Backlogs backlogs;
  @Inject private Figures gauges;

  private volatile Backlog approvals = new Backlog(0, null);

  private volatile long expiringAuthorizations;
  private volatile long unassignedReversals;

  void schedule(@Observes JobSchedule jobs) {
    gauges.show(
        "justonce_approvals_waiting",
        "Requests that wait for a second person.",
        () -> (double) approvals.count());
    gauges.show(
        "justonce_approvals_oldest_waiting_seconds",
        "For how long the oldest request has waited for a second person.",
        () -> ageSeconds(approvals));
    jobs.every(
        INTERVAL, "Count of approval requests", () -> approvals = backlogs.pendingApprovals());
    gauges.show(
        "justonce_authorizations_lapsing",
        "Holds that are not captured, and lapse within a day.",
        () -> (double) expiringAuthorizations);
    jobs.every(
        INTERVAL,
        "Count of lapsing holds",
        () -> expiringAuthorizations = backlogs.expiringAuthorizations().count());
    gauges.show(
        "justonce_reversals_unassigned",
        "Refunds and disputes that are not assigned.",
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
}
