package org.justonce.platform;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.LongConsumer;
import org.eclipse.microprofile.metrics.Metadata;
import org.eclipse.microprofile.metrics.MetricRegistry;
import org.eclipse.microprofile.metrics.Tag;

/**
 * Keeps figures in the server's MicroProfile Metrics. On a server without that, an alternative must
 * take its place.
 */
@ApplicationScoped
public class ServerMeters implements Meters {
  @Inject private Instance<MetricRegistry> registries;

  private MetricRegistry registry;

  /** Whether the server has MicroProfile Metrics for this application. */
  public boolean isAvailable() {
    return registries.isResolvable();
  }

  @Override
  public LongConsumer counter(Metadata what, Tag... tags) {
    return registry().counter(what, tags)::inc;
  }

  @Override
  public long count(Metadata what, Tag... tags) {
    return registry().counter(what, tags).getCount();
  }

  @Override
  public Consumer<Duration> timer(Metadata what, Tag... tags) {
    return registry().timer(what, tags)::update;
  }

  @Override
  public void gauge(Metadata what, DoubleSupplier figure, Tag... tags) {
    registry().gauge(what, figure, DoubleSupplier::getAsDouble, tags);
  }

  private synchronized MetricRegistry registry() {
    if (registry == null) {
      registry = registries.get();
    }
    return registry;
  }
}
