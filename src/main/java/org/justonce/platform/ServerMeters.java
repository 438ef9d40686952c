package org.justonce.platform;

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

/**
 * Keeps figures in the server's MicroProfile Metrics. On a server without that, counters are kept
 * here and nothing is shown, unless an alternative takes its place.
 */
@ApplicationScoped
public class ServerMeters implements Meters {
  @Inject private Instance<MetricRegistry> registries;

  private final ConcurrentMap<MetricID, LongAdder> unshown = new ConcurrentHashMap<>();
  private MetricRegistry registry;
  private boolean wasAsked;

  /** Whether the server has MicroProfile Metrics for this application. */
  public boolean isAvailable() {
    return registries.isResolvable() && registry() != null;
  }

  @Override
  public LongConsumer counter(Metadata what, Tag... tags) {
    return isAvailable() ? registry().counter(what, tags)::inc : unshown(what, tags)::add;
  }

  @Override
  public long count(Metadata what, Tag... tags) {
    return isAvailable() ? registry().counter(what, tags).getCount() : unshown(what, tags).sum();
  }

  @Override
  public Consumer<Duration> timer(Metadata what, Tag... tags) {
    return isAvailable() ? registry().timer(what, tags)::update : time -> {};
  }

  @Override
  public void gauge(Metadata what, DoubleSupplier figure, Tag... tags) {
    if (isAvailable()) {
      registry().gauge(what, figure, DoubleSupplier::getAsDouble, tags);
    }
  }

  private LongAdder unshown(Metadata what, Tag... tags) {
    return unshown.computeIfAbsent(new MetricID(what.getName(), tags), any -> new LongAdder());
  }

  /** Null on a Payara whose metrics are switched off: it has the bean, and fails to make it. */
  private synchronized MetricRegistry registry() {
    if (!wasAsked) {
      wasAsked = true;
      try {
        registry = registries.get();
      } catch (RuntimeException e) {
        Log.of(ServerMeters.class).info("The server has no registry for the metrics of Justonce");
      }
    }
    return registry;
  }
}
