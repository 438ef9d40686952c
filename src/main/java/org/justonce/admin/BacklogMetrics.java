package org.justonce.admin;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import java.time.Duration;
import org.eclipse.microprofile.metrics.Metadata;
import org.justonce.inquiry.Backlog;
import org.justonce.inquiry.Backlogs;
import org.justonce.platform.Meters;
import org.justonce.platform.PeriodicWork;
import org.justonce.platform.StoredInstant;

/** Shows what waits for people as metrics: approval requests, and holds that will lapse. */
@Singleton
@Startup
@DependsOn("PeriodicWork")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class BacklogMetrics {

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  @EJB private PeriodicWork work;
  @Inject private Backlogs backlogs;
  @Inject private Meters metrics;

  private volatile Backlog waiting = new Backlog(0, null);

  private volatile long lapsing;

  @PostConstruct
  void begin() {
    metrics.gauge(
        named("justonce_approvals_waiting", "Requests that wait for a second person."),
        () -> (double) waiting.count());
    metrics.gauge(
        named(
            "justonce_approvals_oldest_waiting_seconds",
            "For how long the oldest request has waited for a second person."),
        () -> secondsOf(waiting));
    work.every(INTERVAL, "Count of approval requests", () -> waiting = backlogs.approvals());
    metrics.gauge(
        named(
            "justonce_authorizations_lapsing",
            "Holds that are not captured, and lapse within a day."),
        () -> (double) lapsing);
    work.every(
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
