package org.justonce.otherservers;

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
import org.justonce.metrics.Meters;

/** Meters in a Prometheus registry, with the names and labels of MicroProfile Metrics. */
final class PrometheusMeters implements Meters {
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final TimerBuckets buckets;

  PrometheusMeters(TimerBuckets buckets) {
    this.buckets = buckets;
  }

  @Override
  public LongConsumer counter(Metadata metadata, Tag... tags) {
    Counter counter = registerCounter(metadata, tags);
    return amount -> counter.increment((double) amount);
  }

  @Override
  public long count(Metadata metadata, Tag... tags) {
    return (long) registerCounter(metadata, tags).count();
  }

  @Override
  public Consumer<Duration> timer(Metadata metadata, Tag... tags) {
    Timer timer =
        Timer.builder(metadata.getName())
            .description(metadata.getDescription())
            .tags(labels(tags))
            .serviceLevelObjectives(buckets.boundsFor(metadata.getName()))
            .register(registry);
    return timer::record;
  }

  @Override
  public void gauge(Metadata metadata, DoubleSupplier value, Tag... tags) {
    Gauge.builder(metadata.getName(), value::getAsDouble)
        .description(metadata.getDescription())
        .tags(labels(tags))
        .register(registry);
  }

  /** All metrics, in version 0.0.4 of Prometheus' text format. */
  String text() {
    return registry.scrape();
  }

  private Counter registerCounter(Metadata metadata, Tag... tags) {
    return Counter.builder(metadata.getName())
        .description(metadata.getDescription())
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
