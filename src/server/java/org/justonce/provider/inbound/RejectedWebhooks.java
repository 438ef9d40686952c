package org.justonce.provider.inbound;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.justonce.background.MeasuredPurge;
import org.justonce.dialect.PurgeRule;
import org.justonce.node.job.JobSchedule;
import org.justonce.provider.ProviderEventCounts;
import org.justonce.provider.ProviderEventStore;

/**
 * Counts webhooks with an invalid signature in memory and stores the counts periodically, so that a
 * flood of them does not load the database. Also purges old provider events.
 */
@ApplicationScoped
public class RejectedWebhooks {

  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final int PURGE_BATCH = 1000;
  private static final Duration PURGE_PAUSE = Duration.ofMillis(20);
  private static final PurgeRule OLD_EVENTS =
      new PurgeRule("provider_event", List.of("id"), "repeated_at", Duration.ofDays(90), "1 = 1");

  @Inject private ProviderEventStore events;
  @Inject private ProviderEventCounts counts;
  @Inject private MeasuredPurge purge;

  private record Rejection(String provider, ProviderEventStore.Reason reason) {}

  private final ConcurrentMap<Rejection, Integer> unsavedCounts = new ConcurrentHashMap<>();

  void schedule(@Observes JobSchedule jobs) {
    jobs.every(INTERVAL, "Notes of refused callbacks", this::flush);
    jobs.every(
        Duration.ofHours(1),
        "Purge of old provider events",
        () -> purge.run(OLD_EVENTS, PURGE_BATCH, PURGE_PAUSE));
  }

  /** Counts one rejected webhook. The provider must be a configured one. */
  public void add(String provider, ProviderEventStore.Reason reason) {
    counts.count(provider, reason, null);
    unsavedCounts.merge(new Rejection(provider, reason), 1, Integer::sum);
  }

  private void flush() {
    for (Rejection rejection : unsavedCounts.keySet()) {
      Integer times = unsavedCounts.remove(rejection);
      if (times != null) {
        events.recordRejected(rejection.provider(), rejection.reason(), times);
      }
    }
  }
}
