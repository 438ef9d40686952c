package org.justonce.portability;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.LongConsumer;
import org.eclipse.microprofile.metrics.Metadata;
import org.eclipse.microprofile.metrics.Tag;
import org.justonce.platform.Meters;

/**
 * Keeps figures in the application, under the names and labels that MicroProfile Metrics gives
 * them.
 */
final class PrometheusMeters implements Meters {
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final TimerBuckets buckets;

  PrometheusMeters(TimerBuckets buckets) {
    this.buckets = buckets;
  }

  @Override
  public LongConsumer counter(Metadata what, Tag... tags) {
    Counter counter = registered(what, tags);
    return more -> counter.increment((double) more);
  }

  @Override
  public long count(Metadata what, Tag... tags) {
    return (long) registered(what, tags).count();
  }

  @Override
  public Consumer<Duration> timer(Metadata what, Tag... tags) {
    Timer timer =
        Timer.builder(what.getName())
            .description(what.getDescription())
            .tags(labels(tags))
            .serviceLevelObjectives(buckets.of(what.getName()))
            .register(registry);
    return timer::record;
  }

  @Override
  public void gauge(Metadata what, DoubleSupplier figure, Tag... tags) {
    Gauge.builder(what.getName(), figure::getAsDouble)
        .description(what.getDescription())
        .tags(labels(tags))
        .register(registry);
  }

  /** All figures, in version 0.0.4 of Prometheus' text format. */
  String text() {
    return registry.scrape();
  }

  private Counter registered(Metadata what, Tag... tags) {
    return Counter.builder(what.getName())
        .description(what.getDescription())
        .tags(labels(tags))
        .register(registry);
  }

  private static Tags labels(Tag... tags) {
    Tags labels = Tags.of("mp_scope", "application");
    for (Tag tag : tags) {
      labels = labels.and(tag.getTagName(), tag.getTagValue());
    }
    return labels;
  }
}
