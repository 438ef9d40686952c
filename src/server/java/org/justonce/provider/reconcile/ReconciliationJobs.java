package org.justonce.provider.reconcile;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.microprofile.metrics.Metadata;
import org.eclipse.microprofile.metrics.Tag;
import org.justonce.background.WakeUp;
import org.justonce.metrics.Meters;
import org.justonce.node.job.JobSchedule;
import org.justonce.order.ProviderWorkDue;
import org.justonce.outbound.OutboundSwitch;
import org.justonce.platform.Log;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.ProviderAccountStore;
import org.justonce.provider.ProviderEventCounts;

/**
 * Runs the work queue ({@link Lane}) of each payment provider, and that of manual refunds, on every
 * node: every few seconds, and at once when a refund, capture or release is committed.
 */
@ApplicationScoped
public class ReconciliationJobs {

  private static final Log LOG = Log.of(ReconciliationJobs.class);
  private static final int STOP_SECONDS = 5;
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  @EJB private PaymentProviders providers;
  @Inject private Reconciliation reconciliation;
  @Inject private ProviderAccountStore accounts;
  @Inject private ProviderEventCounts eventCounts;
  @Inject private Meters metrics;
  @Inject private OutboundSwitch outbound;

  private ExecutorService threads;
  private final Map<String, WakeUp> wakeUps =
      Collections.synchronizedMap(new HashMap<>(Map.of(DueWork.MANUAL_LANE, new WakeUp())));

  void schedule(@Observes JobSchedule jobs) {
    // The container's executor has few threads, and one slow provider could occupy all of them.
    threads = Executors.newCachedThreadPool(jobs.threads());
    jobs.onStop(this::stop);
    List<PaymentProvider> allProviders = providers.all();
    allProviders.forEach(provider -> eventCounts.registerCounters(provider.name()));
    allProviders.forEach(provider -> scheduleLane(jobs, provider));
    Lane manualLane = lane(DueWork.MANUAL_LANE);
    jobs.every(
        INTERVAL,
        "Refunds for operators",
        () -> manualLane.requireWorkingWorkers(manualLane.run()),
        wakeUps.get(DueWork.MANUAL_LANE));
    jobs.every(
        INTERVAL,
        "Notes of the last webhooks",
        () -> allProviders.forEach(this::recordLastWebhook));
  }

  private void scheduleLane(JobSchedule jobs, PaymentProvider provider) {
    String name = provider.name();
    AtomicLong failingSeconds =
        gauge(
            "justonce_reconciliation_failing_seconds",
            "For how long reconciliation with a payment provider has failed.",
            name);
    AtomicLong due =
        gauge("justonce_provider_work_due", "Lookups and refunds that wait for a thread.", name);
    AtomicLong oldestWaitSeconds =
        gauge(
            "justonce_provider_work_oldest_due_seconds",
            "For how long the oldest lookup or refund has waited for a thread.",
            name);
    AtomicLong stuckItems =
        gauge(
            "justonce_provider_work_stuck",
            "Lookups and refunds whose attempts have failed for five minutes.",
            name);
    if (!provider.opensPayments() || outbound.isOff()) {
      return;
    }
    Lane lane = lane(name);
    jobs.every(
        INTERVAL,
        "Work at payment provider " + name,
        () -> {
          WorkItemStore.Backlog backlog = lane.run();
          due.set(backlog.due());
          oldestWaitSeconds.set(backlog.oldestWait().toSeconds());
          stuckItems.set(backlog.stuck());
          failingSeconds.set(accounts.findOrCreate(name).failingFor().toSeconds());
          lane.requireWorkingWorkers(backlog);
        },
        wakeUps.get(name));
  }

  private Lane lane(String name) {
    wakeUps.putIfAbsent(name, new WakeUp());
    return new Lane(name, reconciliation, threads);
  }

  private AtomicLong gauge(String metric, String description, String provider) {
    AtomicLong value = new AtomicLong();
    metrics.gauge(
        Metadata.builder().withName(metric).withDescription(description).build(),
        value::doubleValue,
        new Tag("provider", provider));
    return value;
  }

  void wakeLane(@Observes(during = TransactionPhase.AFTER_SUCCESS) ProviderWorkDue due) {
    wakeUps.getOrDefault(due.provider(), wakeUps.get(DueWork.MANUAL_LANE)).now();
  }

  private void stop() {
    threads.shutdownNow();
    try {
      if (!threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
        LOG.warn("Calls to payment providers did not stop in time; shutting down anyway");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void recordLastWebhook(PaymentProvider provider) {
    provider.takeLastWebhook().ifPresent(at -> accounts.recordWebhook(provider.name(), at));
  }
}
