package org.justonce.metrics;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.LongConsumer;
import org.eclipse.microprofile.metrics.Metadata;
import org.eclipse.microprofile.metrics.Tag;

/** This node's registry for {@code /metrics}. The same name and tags give the same meter. */
public interface Meters {

  /** A counter, exported with the suffix {@code _total}. The consumer takes the increment. */
  LongConsumer counter(Metadata metadata, Tag... tags);

  /** The current value of a counter. */
  long count(Metadata metadata, Tag... tags);

  /** A timer, exported with the suffix {@code _seconds}. The consumer records one duration. */
  Consumer<Duration> timer(Metadata metadata, Tag... tags);

  /** Registers a gauge, whose supplier is called on each scrape. */
  void gauge(Metadata metadata, DoubleSupplier value, Tag... tags);
}
