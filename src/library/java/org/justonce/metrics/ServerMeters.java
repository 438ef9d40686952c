package org.justonce.metrics;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.LongConsumer;
import org.eclipse.microprofile.metrics.Metadata;
import org.eclipse.microprofile.metrics.MetricID;
import org.eclipse.microprofile.metrics.MetricRegistry;
import org.eclipse.microprofile.metrics.Tag;
import org.justonce.platform.Log;

/**
 * Meters backed by the server's MicroProfile Metrics. On a server without it, counters are kept in
 * memory and nothing is exported, unless a CDI alternative provides other {@link Meters}.
 */
@ApplicationScoped
public class ServerMeters implements Meters {
  @Inject private Instance<MetricRegistry> registries;

  private final ConcurrentMap<MetricID, LongAdder> localCounters = new ConcurrentHashMap<>();
  private MetricRegistry registry;
  private boolean isLookedUp;

  /** Whether the server has MicroProfile Metrics for this application. */
  public boolean isAvailable() {
    return registries.isResolvable() && registry() != null;
  }

  @Override
  public LongConsumer counter(Metadata metadata, Tag... tags) {
    return isAvailable()
        ? registry().counter(metadata, tags)::inc
        : localCounter(metadata, tags)::add;
  }

  @Override
  public long count(Metadata metadata, Tag... tags) {
    return isAvailable()
        ? registry().counter(metadata, tags).getCount()
        : localCounter(metadata, tags).sum();
  }

  @Override
  public Consumer<Duration> timer(Metadata metadata, Tag... tags) {
    return isAvailable() ? registry().timer(metadata, tags)::update : time -> {};
  }

  @Override
  public void gauge(Metadata metadata, DoubleSupplier value, Tag... tags) {
    if (isAvailable()) {
      registry().gauge(metadata, value, DoubleSupplier::getAsDouble, tags);
    }
  }

  private LongAdder localCounter(Metadata metadata, Tag... tags) {
    return localCounters.computeIfAbsent(
        new MetricID(metadata.getName(), tags), any -> new LongAdder());
  }

  /** Null if Payara's metrics are off: the registry bean then resolves, but cannot be created. */
  private synchronized MetricRegistry registry() {
    if (!isLookedUp) {
      isLookedUp = true;
      try {
        registry = registries.get();
      } catch (RuntimeException e) {
        Log.of(ServerMeters.class).info("The server has no registry for the metrics of Justonce");
      }
    }
    return registry;
  }
}
