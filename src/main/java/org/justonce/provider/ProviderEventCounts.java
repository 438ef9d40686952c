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
import org.justonce.platform.Log;
import org.justonce.platform.Meters;

/**
 * Counts the events of providers that an operator should see, on this node since its start, and
 * says so in the log, at most once a minute for each provider and reason: {@code
 * justonce_provider_events_total}.
 */
@ApplicationScoped
public class ProviderEventCounts {

  private static final Log LOG = Log.of(ProviderEventCounts.class);
  private static final Duration PAUSE = Duration.ofMinutes(1);

  private static final Metadata EVENTS =
      Metadata.builder()
          .withName("justonce_provider_events")
          .withDescription("Events and callbacks of payment providers that an operator should see.")
          .build();

  private static final Set<ProviderEvents.Reason> WITH_EFFECT =
      Set.of(ProviderEvents.Reason.WEBHOOK_MISSED, ProviderEvents.Reason.REFUND_DOUBLED);

  @Inject private Meters metrics;

  private final ConcurrentMap<String, Long> told = new ConcurrentHashMap<>();

  /** Counts an event; its type is null when it is not known. */
  public void count(String provider, ProviderEvents.Reason reason, String type) {
    counter(provider, reason).accept(1);
    long now = System.nanoTime();
    Long last = told.get(provider + reason);
    if (last == null || now - last > PAUSE.toNanos()) {
      told.put(provider + reason, now);
      LOG.warn(
          "Payment provider %s %s: %s%s"
              .formatted(
                  provider,
                  WITH_EFFECT.contains(reason)
                      ? "needs attention"
                      : "sent something that does not fit",
                  reason.code(),
                  type == null ? "" : ", type " + type));
    }
  }

  /** Shows counters at 0: an alert sees no increase in a series that begins at 1. */
  public void begin(String provider) {
    WITH_EFFECT.forEach(reason -> counter(provider, reason).accept(0));
  }

  private LongConsumer counter(String provider, ProviderEvents.Reason reason) {
    return metrics.counter(EVENTS, new Tag("provider", provider), new Tag("reason", reason.code()));
  }
}
