package org.justonce.provider.inbound;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.justonce.application.job.JobSchedule;
import org.justonce.platform.MeasuredPurge;
import org.justonce.platform.PurgeRule;
import org.justonce.provider.ProviderEventCounts;
import org.justonce.provider.ProviderEvents;

/**
 * Remembers callbacks with a wrong signature until it is time to write them down: whoever sends
 * them costs the database nothing. Forgets what providers have sent long ago.
 */
@ApplicationScoped
public class RefusedCallbacks {

  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final int PURGE_BATCH = 1000;
  private static final Duration PURGE_PAUSE = Duration.ofMillis(20);
  private static final PurgeRule OLD =
      new PurgeRule("provider_event", List.of("id"), "repeated_at", Duration.ofDays(90), "1 = 1");

  @Inject private ProviderEvents events;
  @Inject private ProviderEventCounts counts;
  @Inject private MeasuredPurge purge;

  private record Refused(String provider, ProviderEvents.Reason reason) {}

  private final ConcurrentMap<Refused, Integer> waiting = new ConcurrentHashMap<>();

  void schedule(@Observes JobSchedule jobs) {
    jobs.every(INTERVAL, "Notes of refused callbacks", this::write);
    jobs.every(
        Duration.ofHours(1),
        "Purge of old provider events",
        () -> purge.run(OLD, PURGE_BATCH, PURGE_PAUSE));
  }

  /** One more of a provider that is configured. */
  public void add(String provider, ProviderEvents.Reason reason) {
    counts.count(provider, reason, null);
    waiting.merge(new Refused(provider, reason), 1, Integer::sum);
  }

  private void write() {
    for (Refused refused : waiting.keySet()) {
      Integer times = waiting.remove(refused);
      if (times != null) {
        events.noteRefused(refused.provider(), refused.reason(), times);
      }
    }
  }
}
