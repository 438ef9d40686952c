package org.justonce.endpoint;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.ToDoubleFunction;
import org.justonce.background.MeasuredPurge;
import org.justonce.metrics.Figures;
import org.justonce.node.Configured;
import org.justonce.node.job.JobSchedule;
import org.justonce.outbound.OutboundSwitch;
import org.justonce.setting.Setting;

/** The jobs that give up overdue webhooks, update endpoint metrics and purge old deliveries. */
@ApplicationScoped
public class MaintenanceJobs {

  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final int PURGE_BATCH = 1000;
  private static final Duration PURGE_PAUSE = Duration.ofMillis(20);

  @Inject private EndpointSettings settings;
  @Inject private EndpointMaintenance maintenance;
  @Inject private Figures gauges;
  @Inject private MeasuredPurge purge;
  @Inject private OutboundSwitch outbound;

  @Inject
  @Configured(Setting.OUTBOX_RETENTION)
  private Duration retention;

  @Inject
  @Configured(Setting.MESSAGES_PURGE_INTERVAL)
  private Duration purgeInterval;

  /** The latest state of all endpoints; null before the first query and after a failed query. */
  private volatile EndpointMaintenance.Summary lastSummary;

  void schedule(@Observes JobSchedule jobs) {
    registerGauge(
        "justonce_endpoint_oldest_waiting_seconds",
        "Age of the oldest event that waits for an enabled webhook endpoint; 0 if none does.",
        EndpointMaintenance.Summary::oldestWaitingSeconds);
    registerGauge(
        "justonce_endpoints_failing",
        "Enabled webhook endpoints whose last try failed.",
        EndpointMaintenance.Summary::failingCount);
    registerGauge(
        "justonce_endpoints_switched_off",
        "Webhook endpoints that Justonce has switched off: after a 410, or days without a success.",
        EndpointMaintenance.Summary::autoDisabledCount);
    Duration giveUpAfter = settings.rules().giveUpAfter();
    jobs.every(INTERVAL, "Upkeep of webhook endpoints", () -> giveUpOverdue(giveUpAfter));
    jobs.every(
        purgeInterval,
        "Purge of old deliveries",
        () ->
            EndpointMaintenance.purgeRules(retention)
                .forEach(rule -> purge.run(rule, PURGE_BATCH, PURGE_PAUSE)));
  }

  private void registerGauge(
      String name, String description, ToDoubleFunction<EndpointMaintenance.Summary> value) {
    gauges.show(
        name,
        description,
        () -> Optional.ofNullable(lastSummary).map(value::applyAsDouble).orElse(Double.NaN));
  }

  /** Works round-robin for at most one interval, so that one huge backlog starves no endpoint. */
  private void giveUpOverdue(Duration configuredLimit) {
    Duration giveUpAfter;
    try {
      giveUpAfter = maintenance.effectiveGiveUpAfter(configuredLimit, outbound.isOff());
      lastSummary = maintenance.summarize(giveUpAfter);
    } catch (RuntimeException e) {
      lastSummary = null;
      throw e;
    }
    Queue<String> overdueIds = new ArrayDeque<>(lastSummary.overdueIds());
    long deadline = System.nanoTime() + INTERVAL.toNanos();
    while (!overdueIds.isEmpty()
        && System.nanoTime() - deadline < 0
        && !Thread.currentThread().isInterrupted()) {
      String id = overdueIds.remove();
      if (maintenance.giveUp(id, giveUpAfter)) {
        overdueIds.add(id);
      }
    }
  }
}
