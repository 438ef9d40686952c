package org.justonce.provider;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.LongConsumer;
import org.eclipse.microprofile.metrics.Metadata;
import org.eclipse.microprofile.metrics.Tag;
import org.justonce.metrics.Meters;
import org.justonce.platform.Log;

/**
 * Counts the provider events that need an operator's attention, in this node's metric {@code
 * justonce_provider_events_total}. Logs a warning at most once a minute per provider and reason.
 */
@ApplicationScoped
public class ProviderEventCounts {

  private static final Log LOG = Log.of(ProviderEventCounts.class);
  private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

  private static final Metadata EVENTS =
      Metadata.builder()
          .withName("justonce_provider_events")
          .withDescription("Events and callbacks of payment providers that an operator should see.")
          .build();

  private static final Set<ProviderEventStore.Reason> ALERTED_REASONS =
      Set.of(ProviderEventStore.Reason.WEBHOOK_MISSED, ProviderEventStore.Reason.REFUND_DOUBLED);

  @Inject private Meters metrics;

  private final ConcurrentMap<String, Long> lastLoggedNanos = new ConcurrentHashMap<>();

  /** Counts an event; its type is null when it is not known. */
  public void count(String provider, ProviderEventStore.Reason reason, String type) {
    counter(provider, reason).accept(1);
    long now = System.nanoTime();
    Long last = lastLoggedNanos.get(provider + reason);
    if (last == null || now - last > LOG_INTERVAL.toNanos()) {
      lastLoggedNanos.put(provider + reason, now);
      LOG.warn(
          "Payment provider %s %s: %s%s"
              .formatted(
                  provider,
                  ALERTED_REASONS.contains(reason)
                      ? "needs attention"
                      : "sent something that does not fit",
                  reason.code(),
                  type == null ? "" : ", type " + type));
    }
  }

  /** Registers counters at 0, because an alert sees no increase in a series that begins at 1. */
  public void registerCounters(String provider) {
    ALERTED_REASONS.forEach(reason -> counter(provider, reason).accept(0));
  }

  private LongConsumer counter(String provider, ProviderEventStore.Reason reason) {
    return metrics.counter(EVENTS, new Tag("provider", provider), new Tag("reason", reason.code()));
  }
}
